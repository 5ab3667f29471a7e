"""Adds, enlarges and detaches the disks of a machine, and changes its DVD. No file of another machine changes."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, step
from clustermgr.backends.windows.acting.checks import Check, View, existing, read_on
from clustermgr.backends.windows.acting.endings import Failed, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, machine_check
from clustermgr.backends.windows.hyperv.procedures.setting_calls import (
    Calls,
    Wanted,
    on_device,
    on_machine,
    send_change,
)
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import MB, Record, safe_text
from clustermgr.backends.windows.state.shares import MAX_PATH
from clusters.domain.items import Disk
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from vms.domain.commands import SetMachine
from vms.domain.hardware import Firmware, NewDisk
from vms.domain.items import Power, VirtualMachine
from vms.domain.windows import windows_paths as paths
from vms.domain.windows.windows_settings import all_machines

SCSI = 1
LONG_SECONDS = 3600.0  # a fixed disk is filled with zeros as it grows


def drive_refusals(now: Found, state: State, command: SetMachine, wanted: Wanted) -> Iterator[Message]:
    """Yield what only the tables of the machine show."""
    machine = now.machine
    sizes = dict(command.sizes_mb)
    is_off = machine.power is Power.OFF
    for disk in machine.disks:
        is_live = _drive(now, disk.id).code("ControllerType") == SCSI
        kind = disk.path.rpartition(".")[2].casefold()
        if disk.id in command.detached_disks and not (is_off or is_live):
            yield say("disk-only-while-off", name=disk.name)
        if disk.id not in sizes or int(sizes[disk.id]) == disk.size_mb:
            continue
        if kind not in ("vhd", "vhdx") or not disk.size_mb:
            yield say("disk-cannot-grow", name=disk.name)
        if not (is_off or (is_live and kind == "vhdx")):
            yield say("disk-only-while-off", name=disk.name)
        if paths.FORBIDDEN.search(disk.path[2:].replace("\\", "")):  # as a pattern, it could match other files
            yield say("disk-cannot-grow", name=disk.name)
        yield from _used_by_others(state, machine, disk.path)
    if wanted.get("dvd") and not now.tables["dvds"] and not is_off and machine.firmware is Firmware.BIOS:
        yield say("only-while-off", setting="dvd")


def drive_calls(now: Found, command: SetMachine, wanted: Wanted) -> Calls:
    """Yield the calls for the drives that the machine has."""
    machine = now.machine
    sizes = dict(command.sizes_mb)
    for disk in machine.disks:
        if disk.id in command.detached_disks:
            # The next disk in this place of the controller gets the same id, so this must come before new disks.
            yield f"detach {disk.id}", on_device(machine, disk.id, "Remove-VMHardDiskDrive")
        elif (size_mb := int(sizes.get(disk.id, 0))) > disk.size_mb:
            resize = step("Resize-VHD", Path=_drive(now, disk.id).raw("Path"), SizeBytes=size_mb * MB, Confirm=False)
            yield f"enlarge {disk.id}", Call((resize, NO_OUTPUT), owner_of=machine.id, limit_s=LONG_SECONDS)
    drives = sorted(now.tables["dvds"], key=lambda row: not row.text("Path"))  # the machine shows the first with a file
    if drives and "dvd" in wanted and safe_text(wanted["dvd"], MAX_PATH).casefold() != (machine.dvd or "").casefold():
        for row in drives[:1] if wanted["dvd"] else [row for row in drives if row.text("Path")]:
            device = row.text("Id")
            yield f"DVD {device}", on_device(machine, device, "Set-VMDvdDrive", Path=wanted["dvd"] or None)


async def add_dvd_drive(run: Run, machine: VirtualMachine, path: str) -> None:
    call = on_machine(machine, "Add-VMDvdDrive", Path=path)
    await _add(run, "DVD drive", call, lambda now: bool(now.tables["dvds"]), "dvds")


async def plan_disks(run: Run, before: Found, command: SetMachine) -> tuple[tuple[str, int], ...]:
    """Return the path of each disk that the machine lacks, with its size if the file is new. Raises Failed."""
    machine = before.machine
    sizes = {}
    for new in command.new_disks:
        if new.path:
            sizes[new.path] = 0
        else:
            sizes[_new_path(before, run.state, new)] = new.size_mb
    planned = tuple((path, size_mb) for path, size_mb in sizes.items() if not has_disk(machine, path))
    for path, size_mb in planned:
        for reason in _used_by_others(run.state, machine, path):
            raise Failed(reason)
        if not size_mb:  # the node also knows machines that the console has not read, and parents of disks
            await run.query(Call((step("Get-WsfcFile", Unused=path),), owner_of=machine.id))
        elif _is_listed(path, await run.read(*_listing(machine.id, path, run.state))):
            raise Failed(say("file-exists", file=path))
    return planned


async def add_disk(run: Run, machine: VirtualMachine, path: str, size_mb: int) -> None:
    if size_mb:  # Hyper-V creates the folder too, and refuses a file that exists
        steps = step("New-VHD", Path=path, SizeBytes=size_mb * MB, Dynamic=True, Confirm=False), NO_OUTPUT
        exists = Check(partial(_is_listed, path), (machine.id,), partial(_listing, machine.id, path))
        await run.send(f"create {path}", Call(steps, owner_of=machine.id), exists)
    call = on_machine(machine, "Add-VMHardDiskDrive", ControllerType="SCSI", Path=path)
    try:
        await _add(run, f"attach {path}", call, lambda now: has_disk(now.machine, path), "drives")
    except Failed as failed:
        if not size_mb:
            raise
        raise Failed(say("new-disk-not-attached", file=path, why=to_parameter([failed.message]))) from failed


def has_disk(machine: VirtualMachine, path: str) -> bool:
    """Return whether the machine uses the file, also through the files of its checkpoints."""
    file = paths.compared(safe_text(path, MAX_PATH))
    return any(file == paths.compared(paths.without_checkpoint(disk.path)) for disk in machine.disks)


async def _add(run: Run, name: str, call: Call, exists: Callable[[Found], bool], table: str) -> None:
    begun = machine_check(call.owner_of, lambda now, view: exists(now), table)
    await send_change(run, name, replace(call, once=True), begun, exists, table)


def _listing(role: str, path: str, state: State) -> list[Read]:
    """Only its owner node reaches a disk that is not shared."""
    read = read_on(state, existing(state, VirtualMachine, role).owner, Part.FILES)
    return [replace(read, folders=(paths.folder_of(path),))]


def _is_listed(path: str, view: View) -> bool:
    if not any(answer.is_complete("stored") for answer in view.answers):
        raise Unread(say("folder-of-disk-not-read", file=path))
    return any(paths.compared(str(row.raw("FullName"))) == paths.compared(path) for row in view.records("stored"))


def _new_path(now: Found, state: State, new: NewDisk) -> str:
    """Return the place of a new disk: beside the machine's own files on that volume, or in a folder with its name."""
    machine = now.machine
    volume = existing(state, Disk, new.volume or machine.disk)
    if not volume.path:
        raise Failed(say("volume-has-no-path", disk=volume.id))
    own = (paths.folder_of(str(_drive(now, disk.id).raw("Path"))) for disk in machine.disks if disk.volume == volume.id)
    return paths.joined(next(own, paths.joined(volume.path, paths.folder_name(machine.name))), f"{new.name}.vhdx")


def _used_by_others(state: State, machine: VirtualMachine, path: str) -> Iterator[Message]:
    for other in all_machines(state):
        if other.uuid != machine.uuid and has_disk(other, path):
            yield say("disk-of-another-machine", file=path, name=other.name)


def _drive(now: Found, disk: str) -> Record:
    """Raises Failed if the disk is not in the table."""
    for row in now.tables["drives"]:
        if row.text("Id") == disk:
            return row
    raise Failed(say("machine-read-incomplete"))
