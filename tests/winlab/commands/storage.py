"""Cmdlets for the disks and shared volumes of the cluster."""

from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.items import Disk
from clusters.domain.states import DiskState, DiskUse
from tests.winlab import ids
from tests.winlab.commands.call import Call, translates
from tests.winlab.commands.refusals import not_in_lab


@translates("Volume", "Move-ClusterSharedVolume")
def move_volume(call: Call, node: str = "") -> Command:
    return commands.MoveDisk(call.item.id, call.node_id(node))


@translates("StorageGroup", "Move-ClusterGroup")
def move_available_storage(call: Call, node: str = "") -> None:
    """All its disks move together."""
    target = call.node_id(node)
    for disk in (disk for disk in call.facts.all(Disk) if disk.use is DiskUse.AVAILABLE):
        call.submit(commands.MoveDisk(disk.id, target))
        target = call.facts.find(Disk, disk.id).owner


@translates("Volume Resource", "Suspend-ClusterResource")
def suspend(call: Call, force: bool, redirected_access: bool = False) -> Command:
    return commands.SetDisk(_disk(call).id, (("redirected" if redirected_access else "maintenance", "on"),))


@translates("Volume Resource", "Resume-ClusterResource")
def resume(call: Call) -> Command:
    mode = "redirected" if _disk(call).state is DiskState.REDIRECTED else "maintenance"
    return commands.SetDisk(call.item.id, ((mode, "off"),))


@translates("Resource", "Add-ClusterSharedVolume")
@translates("Volume", "Remove-ClusterSharedVolume")
def share(call: Call) -> Command:
    return commands.SetDisk(_disk(call).id, (("shared", "on" if call.found.kind == "Resource" else "off"),))


@translates("AvailableDisk", "Add-ClusterDisk")
def add(call: Call) -> Command:
    return commands.AddDisk(call.item.id)


@translates("Resource", "Move-ClusterResource")
def assign(call: Call, group: str) -> Command:
    is_released = [key for key, _ in call.lab.database.named([group])] == [ids.AVAILABLE_STORAGE]
    return commands.AssignDisk(_disk(call).id, "" if is_released else call.role_id(group))


def _disk(call: Call) -> Disk:
    disk = call.facts.find(Disk, call.item.id)
    if disk is None:
        raise not_in_lab(f"{call.cmdlet} for a resource that is not a disk")
    return disk
