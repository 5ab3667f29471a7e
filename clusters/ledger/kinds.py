"""The table in which each kind of item of the core is stored."""

from clusters import models
from clusters.domain import affinity, items, protections, unclustered_disks
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.ledger.mapping import kind_plus

STORED_KINDS = (
    kind_plus(items.ClusterInfo, models.ClusterInfo, volatile=("updating",)),
    kind_plus(items.Node, models.Node, volatile=("memory_used_mb",)),
    kind_plus(items.Network, models.Network),
    kind_plus(items.Interface, models.Interface),
    kind_plus(items.Disk, models.Disk),
    kind_plus(unclustered_disks.UnclusteredDisk, models.UnclusteredDisk),
    kind_plus(StoragePool, models.StoragePool, volatile=("allocated_mb",)),
    kind_plus(PoolVirtualDisk, models.PoolVirtualDisk),
    kind_plus(PhysicalDisk, models.PhysicalDisk),
    kind_plus(StorageJob, models.StorageJob),  # the history of its progress gives the estimated end
    kind_plus(items.VolumeAccess, models.VolumeAccess),
    kind_plus(items.Witness, models.Witness),
    kind_plus(items.Role, models.Role, volatile=("progress",)),
    kind_plus(items.Resource, models.Resource),
    kind_plus(items.GroupSet, models.GroupSet),
    kind_plus(affinity.AffinityRule, models.AffinityRule),
    kind_plus(protections.Protection, models.Protection, has_history=False),
    kind_plus(items.ActiveFault, models.ActiveFault),
    kind_plus(items.Limits, models.Limits, volatile=("refuses",), has_history=False),
)
