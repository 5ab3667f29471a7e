"""Disks that are connected to the nodes of a simulated cluster, but do not belong to the cluster."""

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.items import Disk
from clusters.domain.unclustered_disks import UnclusteredDisk

GB = 1024
SIZES_GB = (500, 2000)


def add_spare_disks(engine: Engine) -> None:
    """Add some disks. The last one is as large as the largest disk of the cluster, so that it can replace any."""
    disks = engine.facts.all(Disk)
    largest = max((disk.capacity_mb or 0 for disk in disks), default=0)
    first = max((disk.number for disk in disks), default=0) + 1
    for number, size_mb in enumerate((*(size * GB for size in SIZES_GB), max(largest, 4000 * GB)), start=first):
        name = f"Cluster Disk {number}"  # as Windows names new disks
        engine.put(UnclusteredDisk(name, name, number, size_mb, file_system="NTFS"))


def number_disks(engine: Engine) -> None:
    """Give a number to the disks of the cluster that have none."""
    disks = engine.facts.all(Disk)
    used = [disk.number for disk in disks] + [disk.number for disk in engine.facts.all(UnclusteredDisk)]
    for number, disk in enumerate((disk for disk in disks if not disk.number), start=max(used, default=0) + 1):
        engine.change(disk, number=number)
