"""The fields of storage pools, their virtual and physical disks, and their repairs."""

from datetime import datetime
from typing import Annotated, cast

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import Lookups, References
from clusters.api.schemas import MessageOut
from clusters.domain.items import Disk, Node
from clusters.domain.pools.copies import current_copies
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.layouts import layout_name
from clusters.domain.pools.states import DriveMedia, DriveUsage, FaultDomain, Resiliency, StorageHealth, StorageJobState
from clusters.domain.states import ResourceState

Health = Annotated[StorageHealth, Field(description="Also unknown while it cannot be read. The pool says why.")]
Statuses = Annotated[list[str], Field(description="Such as ok, degraded or lost-communication. Empty if unknown.")]


class PoolData(Identity):
    """A storage pool. `state`, `owner` and `information` are those of its cluster resource."""

    state: ResourceState
    owner: str | None
    owner_name: str | None
    information: MessageOut | None
    health: Health
    operational_status: Statuses
    size_mb: int | None
    allocated_mb: int | None
    is_read_only: bool
    faults: list[MessageOut]
    unread: Annotated[MessageOut | None, Field(description="Why its health, virtual disks and jobs are unknown.")]
    physical_disks_unread: MessageOut | None
    unread_since: datetime | None


def describe_pool(pool: StoragePool, others: References) -> PoolData:
    return {
        "id": pool.id,
        "name": pool.name,
        "state": pool.state,
        "owner": pool.owner or None,
        "owner_name": others.name(Node, pool.owner),
        "information": others.message(pool.information),
        "health": StorageHealth.UNKNOWN if pool.unread else pool.health,
        "operational_status": [] if pool.unread else list(pool.status),
        "size_mb": pool.size_mb,
        "allocated_mb": pool.allocated_mb,
        "is_read_only": pool.is_read_only,
        "faults": others.messages(pool.faults),
        "unread": others.message(pool.unread),
        "physical_disks_unread": others.message(pool.drives_unread),
        "unread_since": pool.unread_since,
    }


class PoolVirtualDiskData(Identity):
    """A virtual disk of a storage pool, which holds one volume."""

    pool: str
    pool_name: str | None
    disk: Annotated[str | None, Field(description="The id of its cluster disk.")]
    disk_name: str | None
    health: Health
    operational_status: Statuses
    layout: Annotated[str | None, Field(description="Such as three-way-mirror.")]
    resiliency: Resiliency
    fault_domain: FaultDomain
    redundancy: Annotated[int | None, Field(description="PhysicalDiskRedundancy of its weakest tier.")]
    copies: int | None
    current_copies: Annotated[int | None, Field(description="Only for a mirror, and only if the number is certain.")]
    is_detached_on_purpose: bool
    size_mb: int | None
    footprint_mb: int | None


def _current_copies(lookups: Lookups, volume: PoolVirtualDisk) -> int | None:
    return current_copies(lookups.state, volume)


def describe_virtual_disk(volume: PoolVirtualDisk, others: References) -> PoolVirtualDiskData:
    pool = others.item(StoragePool, volume.pool)
    is_read = pool is not None and not pool.unread
    return {
        "id": volume.id,
        "name": volume.name,
        "pool": volume.pool,
        "pool_name": pool.name if pool else None,
        "disk": volume.disk or None,
        "disk_name": others.name(Disk, volume.disk),
        "health": volume.health if is_read else StorageHealth.UNKNOWN,
        "operational_status": list(volume.status) if is_read else [],
        "layout": layout_name(volume) or None,
        "resiliency": volume.resiliency,
        "fault_domain": volume.fault_domain,
        "redundancy": volume.redundancy,
        "copies": volume.copies,
        "current_copies": cast("int | None", others.ask(_current_copies, volume)),
        "is_detached_on_purpose": volume.is_detached_on_purpose,
        "size_mb": volume.size_mb,
        "footprint_mb": volume.footprint_mb,
    }


class PhysicalDiskData(Identity):
    """A drive of a storage pool."""

    pool: str
    pool_name: str | None
    node: str | None
    node_name: str | None
    health: Health
    operational_status: Statuses
    serial: str | None
    location: str | None
    media: DriveMedia
    usage: DriveUsage
    size_mb: int | None


def describe_physical_disk(drive: PhysicalDisk, others: References) -> PhysicalDiskData:
    pool = others.item(StoragePool, drive.pool)
    is_read = pool is not None and not pool.drives_unread
    return {
        "id": drive.id,
        "name": drive.name,
        "pool": drive.pool,
        "pool_name": pool.name if pool else None,
        "node": drive.node or None,
        "node_name": others.name(Node, drive.node),
        "health": drive.health if is_read else StorageHealth.UNKNOWN,
        "operational_status": list(drive.status) if is_read else [],
        "serial": drive.serial or None,
        "location": drive.location or None,
        "media": drive.media,
        "usage": drive.usage,
        "size_mb": drive.size_mb,
    }


class StorageJobData(Identity):
    """A repair, or other work that moves the data of a pool. A job that has succeeded is no longer listed."""

    pool: str
    pool_name: str | None
    virtual_disk: str | None
    virtual_disk_name: str | None
    state: StorageJobState
    bytes_done: int | None
    bytes_total: int | None
    bytes_left: int | None


def describe_job(job: StorageJob, others: References) -> StorageJobData:
    pool = others.item(StoragePool, job.pool)
    return {
        "id": job.id,
        "name": job.name,
        "pool": job.pool,
        "pool_name": pool.name if pool else None,
        "virtual_disk": job.virtual_disk or None,
        "virtual_disk_name": others.name(PoolVirtualDisk, job.virtual_disk),
        "state": job.state if pool and not pool.unread else StorageJobState.UNKNOWN,
        "bytes_done": job.bytes_done,
        "bytes_total": job.bytes_total,
        "bytes_left": job.bytes_left,
    }


POOLS = ObjectKind(StoragePool, "pools", "pool", PoolData, describe_pool, ("state", "node"), set(ResourceState))
VIRTUAL_DISKS = ObjectKind(PoolVirtualDisk, "virtual-disks", "virtual disk", PoolVirtualDiskData, describe_virtual_disk)
PHYSICAL_DISKS = ObjectKind(
    PhysicalDisk, "physical-disks", "physical disk", PhysicalDiskData, describe_physical_disk, ("node",)
)
STORAGE_JOBS = ObjectKind(
    StorageJob, "storage-jobs", "storage job", StorageJobData, describe_job, ("state",), set(StorageJobState)
)
