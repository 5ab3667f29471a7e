"""The table in which each kind of item of the core is stored."""

from clusters import models
from clusters.domain import affinity, items, protections, unclustered_disks
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.ledger.mapping import register_kind

STORED_KINDS = (
    register_kind(items.ClusterInfo, models.ClusterInfo, volatile=("updating",)),
    register_kind(items.Node, models.Node, volatile=("memory_used_mb",)),
    register_kind(items.Network, models.Network),
    register_kind(items.Interface, models.Interface),
    register_kind(items.Disk, models.Disk),
    register_kind(unclustered_disks.UnclusteredDisk, models.UnclusteredDisk),
    register_kind(StoragePool, models.StoragePool, volatile=("allocated_mb",)),
    register_kind(PoolVirtualDisk, models.PoolVirtualDisk),
    register_kind(PhysicalDisk, models.PhysicalDisk),
    register_kind(StorageJob, models.StorageJob),  # the history of its progress gives the estimated end
    register_kind(items.VolumeAccess, models.VolumeAccess),
    register_kind(items.Witness, models.Witness),
    register_kind(items.Role, models.Role, volatile=("progress",)),
    register_kind(items.Resource, models.Resource),
    register_kind(items.GroupSet, models.GroupSet),
    register_kind(affinity.AffinityRule, models.AffinityRule),
    register_kind(protections.Protection, models.Protection, has_history=False),
    register_kind(items.ActiveFault, models.ActiveFault),
    register_kind(items.Limits, models.Limits, volatile=("refuses",), has_history=False),
)
