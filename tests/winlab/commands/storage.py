"""Cmdlets for the disks and shared volumes of the cluster."""

from dataclasses import replace

from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.editing.dependencies import depends_on
from clusters.domain.editing.disk_changes import WORKING
from clusters.domain.items import Disk
from clusters.domain.states import DiskState, DiskUse
from tests.winlab import ids
from tests.winlab.commands.call import Call, translates
from tests.winlab.commands.refusals import not_in_lab, win32_error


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
    """As in MS-CMRP, ApiChangeResourceGroup. Windows would take along what the disk depends on, and its dependents."""
    is_released = [key for key, _ in call.lab.database.named([group])] == [ids.AVAILABLE_STORAGE]
    disk, role = _disk(call), "" if is_released else call.role_id(group)
    if role == disk.role and disk.use is not DiskUse.WITNESS:
        raise win32_error(call.cmdlet, 183, call.lab.is_german)
    owner = call.lab.database.named([group])[0][1].row.OwnerNode
    if disk.state in WORKING and call.lab.view.node_name(disk.owner) != owner:
        raise win32_error(call.cmdlet, 5019, call.lab.is_german)
    if call.item.depends_on or call.item.depends_on_any:
        raise not_in_lab("Move-ClusterResource for a disk that depends on other resources")
    if disk.role and not any(depends_on(other, disk.id) for other in call.facts.resources_of(disk.role)):
        former = call.facts.role(disk.role)
        call.put(replace(former, shares=tuple(share for share in former.shares if share.disk != disk.id)))
    return commands.AssignDisk(disk.id, role)


def _disk(call: Call) -> Disk:
    disk = call.facts.find(Disk, call.item.id)
    if disk is None:
        raise not_in_lab(f"{call.cmdlet} for a resource that is not a disk")
    return disk
