"""Why a virtual machine cannot get a new disk or network adapter with that name."""

import ntpath  # it also reads the paths of Linux

from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from vms.domain.commands import SetMachine
from vms.domain.hardware import NewDisk
from vms.domain.items import FileType, StoredFile, VirtualMachine


def disk_name_refusal(state: State, machine: VirtualMachine, new: NewDisk) -> Message:
    """An empty disk gives its name to its file. So the name of a detached disk is not free while its file exists."""
    if new.path:
        return NOTHING
    name = new.name.casefold()
    for disk in machine.disks:
        if name in (disk.name.casefold(), _stem(disk.path)):
            return say("disk-name-in-use", disk=disk.name)
    folders = {_folder(disk.path) for disk in machine.disks if disk.path}
    folders |= {machine.id.casefold(), machine.name.casefold()}
    for stored in state.all(StoredFile):
        is_on_volume = stored.type is FileType.DISK and stored.volume == (new.volume or machine.disk)
        if is_on_volume and _stem(stored.id) == name and _folder(stored.id) in folders:
            return say("file-exists", file=stored.id)
    return NOTHING


def names_refusal(state: State, machine: VirtualMachine, command: SetMachine) -> Message:
    """Return that one of the new devices has the name of a present one, or of another new one."""
    names = set()
    for disk in command.new_disks:
        if reason := disk_name_refusal(state, machine, disk):
            return reason
        name = disk.path or disk.name.casefold()
        if name in names:
            return say("disk-name-in-use", disk=disk.name)
        names.add(name)
    adapters = {adapter.id for adapter in machine.adapters}
    for adapter in command.new_adapters:
        if adapter.id in adapters:
            return say("adapter-name-in-use", adapter=adapter.id)
        adapters.add(adapter.id)
    return NOTHING


def _stem(path: str) -> str:
    return ntpath.splitext(ntpath.basename(path))[0].casefold()


def _folder(path: str) -> str:
    return ntpath.basename(ntpath.dirname(path)).casefold()
