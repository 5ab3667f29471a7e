"""Storage pools of Windows clusters, with their disks and jobs. The console does not create or change them."""

from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar

from clusters.domain.messages import NOTHING, Message
from clusters.domain.pools.states import (
    DriveMedia,
    DriveUsage,
    FaultDomain,
    Resiliency,
    StorageHealth,
    StorageJobState,
    StorageStatus,
)
from clusters.domain.states import ResourceState
from clusters.domain.values.legible import Named

MAINTENANCE = frozenset(
    {StorageStatus.IN_MAINTENANCE, StorageStatus.STARTING_MAINTENANCE, StorageStatus.STOPPING_MAINTENANCE}
)
LOST = frozenset({StorageStatus.LOST_COMMUNICATION, StorageStatus.FAILED_MEDIA})
STILL_SERVING = frozenset(
    {
        StorageStatus.PREDICTIVE_FAILURE,
        StorageStatus.ABNORMAL_LATENCY,
        StorageStatus.IO_ERROR,
        StorageStatus.TRANSIENT_ERROR,
        StorageStatus.THRESHOLD_EXCEEDED,
    }
)
"""Warnings with which a drive is still read and written."""


@dataclass(frozen=True, slots=True)
class StoragePool(Named):
    """A pool. `state`, `owner` and `information` are those of its cluster resource, and say nothing about health."""

    kind: ClassVar[str] = "pool"
    id: str
    name: str
    state: ResourceState = ResourceState.ONLINE
    owner: str = ""
    information: Message = NOTHING
    health: StorageHealth = StorageHealth.UNKNOWN
    status: tuple[str, ...] = ()  # see `StorageStatus`
    size_mb: int | None = None
    allocated_mb: int | None = None
    is_read_only: bool = False
    faults: tuple[Message, ...] = ()  # of the Health Service. They come and go late, so no verdict uses them
    unread: Message = NOTHING  # why its health, virtual disks or jobs are missing or old
    drives_unread: Message = NOTHING  # why its physical disks are
    unread_since: datetime | None = None


@dataclass(frozen=True, slots=True)
class PoolVirtualDisk(Named):
    """A virtual disk of a pool, which holds one volume. With tiers, it has the figures of the weakest."""

    kind: ClassVar[str] = "virtual-disk"
    id: str
    name: str
    pool: str = ""
    disk: str = ""  # its cluster disk; "" if it has none, or if that is unknown
    resiliency: Resiliency = Resiliency.UNKNOWN
    copies: int | None = None
    redundancy: int | None = None  # PhysicalDiskRedundancy
    is_nested: bool = False
    fault_domain: FaultDomain = FaultDomain.UNKNOWN
    health: StorageHealth = StorageHealth.UNKNOWN
    status: tuple[str, ...] = ()
    is_detached_on_purpose: bool = False
    size_mb: int | None = None
    footprint_mb: int | None = None
    outdated_on: tuple[str, ...] | None = None  # nodes whose copies need a repair; None: the cluster does not say

    @property
    def is_healthy(self) -> bool:
        """Whether it is healthy and OK, as Microsoft demands before a node leaves."""
        return self.health is StorageHealth.HEALTHY and self.status == (StorageStatus.OK,)

    @property
    def is_offline(self) -> bool:
        return StorageStatus.DETACHED in self.status


@dataclass(frozen=True, slots=True)
class PhysicalDisk(Named):
    """A drive of a pool."""

    kind: ClassVar[str] = "physical-disk"
    id: str
    name: str
    pool: str = ""
    node: str = ""  # for a lost drive the last one; "" if that is unknown
    serial: str = ""
    location: str = ""  # such as its slot
    media: DriveMedia = DriveMedia.UNKNOWN
    usage: DriveUsage = DriveUsage.DATA
    health: StorageHealth = StorageHealth.UNKNOWN
    status: tuple[str, ...] = ()
    size_mb: int | None = None

    @property
    def is_in_maintenance(self) -> bool:
        return not MAINTENANCE.isdisjoint(self.status)

    @property
    def is_lost(self) -> bool:
        """Whether it has failed, or cannot be reached. That includes the drives of a node that is down."""
        return self.health is StorageHealth.UNHEALTHY or not LOST.isdisjoint(self.status)

    @property
    def is_working(self) -> bool:
        """Whether it is known to serve its data. One with a warning does."""
        if self.is_lost or self.is_in_maintenance:
            return False
        troubles = {*self.status} - {StorageStatus.OK}
        return self.health is StorageHealth.HEALTHY or (bool(troubles) and troubles <= STILL_SERVING)

    @property
    def has_warning(self) -> bool:
        """Whether it works, but reports more than OK. Windows may call such a drive healthy."""
        return self.is_working and not {*self.status} <= {StorageStatus.OK, StorageStatus.IN_SERVICE}

    @property
    def shown_health(self) -> StorageHealth:
        return StorageHealth.WARNING if self.has_warning else self.health


@dataclass(frozen=True, slots=True)
class StorageJob(Named):
    """A repair, or other work that moves the data of a pool."""

    kind: ClassVar[str] = "storage-job"
    id: str
    name: str
    pool: str = ""
    virtual_disk: str = ""  # "" if it has none, or if that is unknown
    state: StorageJobState = StorageJobState.UNKNOWN
    bytes_done: int | None = None
    bytes_total: int | None = None

    @property
    def bytes_left(self) -> int | None:
        if self.bytes_done is None or self.bytes_total is None:
            return None
        return max(self.bytes_total - self.bytes_done, 0)
