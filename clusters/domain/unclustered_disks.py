"""Disks that are connected to the nodes of a cluster, but do not belong to it."""

from dataclasses import dataclass
from typing import ClassVar

from clusters.domain.items import Disk
from clusters.domain.values.legible import Named


@dataclass(frozen=True, slots=True)
class UnclusteredDisk(Named):
    """A disk that the nodes can reach, but that is not a disk of the cluster."""

    kind: ClassVar[str] = "unclustered-disk"
    id: str
    name: str
    number: int = 0
    capacity_mb: int = 0
    used_mb: int = 0
    file_system: str = ""
    unreachable_from: tuple[str, ...] = ()  # nodes without a path to it


def unclustered(disk: Disk, identity: str, name: str) -> UnclusteredDisk:
    """Return a disk after it has left the cluster."""
    return UnclusteredDisk(identity, name, disk.number, disk.capacity_mb or 0, disk.used_mb or 0, disk.file_system)
