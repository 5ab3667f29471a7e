"""Reads the machine that is cloned, and proves that nothing has written to its disks during the copy."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from clustermgr.backends.windows.acting.calls import Call, step
from clustermgr.backends.windows.acting.endings import Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, read_once
from clustermgr.backends.windows.hyperv.procedures.placed_machines import exact
from clustermgr.backends.windows.hyperv.procedures.registration import register
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.records import MB, NO_RECORD, Record, safe_text
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from vms.domain.cloning.refusals import power_refusal
from vms.domain.items import Power, VirtualMachine
from vms.domain.windows import windows_paths as paths
from vms.domain.windows.windows_clones import clone_refusals

TABLES = ("drives", "adapters", "checkpoints", "services", "options", "boot", "files")
BUSY = "WsfcFileBusy"
STAMP = re.compile(r"[0-9]{1,20}( [0-9]{1,20})+")
IDE = 0
WITHOUT_PARENT = (2, 3)  # the types of fixed and of dynamically expanding disks
CHANGED = say("clone-original-changed")
UNREAD = say("machine-read-incomplete")


class CloneSource(NamedTuple):
    """A disk of the original. `files` are the file of its drive, and then the parents. Each has one of `stamps`."""

    files: tuple[str, ...]
    stamps: tuple[str, ...]
    size_mb: int
    controller: str

    @property
    def length(self) -> int:
        """The bytes of all its files."""
        return sum(int(stamp.partition(" ")[0]) for stamp in self.stamps)

    @property
    def has_parents(self) -> bool:
        return len(self.files) > 1

    @property
    def needed_mb(self) -> int:
        """A merged disk has larger blocks than its parts, so it can be larger than all of them together."""
        return self.size_mb if self.has_parents else -(-self.length // MB)


async def read_original(run: Run, role: str) -> Found:
    """Return the machine as it was before the copy. Raises Failed."""
    await register(run, role)
    return await read_once(run, "original", role, *TABLES, refuse=_refuse)


async def read_sources(run: Run, original: Found) -> list[CloneSource]:
    """Return the disks in the order of the machine. Raises Failed."""
    drives = {row.text("Id"): row for row in original.tables["drives"]}
    if drives.keys() != {disk.id for disk in original.machine.disks}:
        raise Failed(UNREAD)
    return [await _source(run, original, drives[disk.id]) for disk in original.machine.disks]


async def prove_unchanged(run: Run, role: str, sources: Sequence[CloneSource]) -> None:
    """Raise Failed unless the machine is off, and has the same files with the same stamps."""
    now = await read_once(run, "original afterwards", role, "drives")
    if now.machine.power is Power.UNKNOWN:
        raise Failed(say("state-unknown"))
    drives = {exact(row, "Path") for row in now.tables["drives"]}
    if now.machine.power is not Power.OFF or drives != {source.files[0] for source in sources}:
        raise Failed(CHANGED)
    for source in sources:
        if [await _stamp(run, role, path) for path in source.files] != list(source.stamps):
            raise Failed(CHANGED)


def is_started(state: State, role: str) -> bool:
    """Return whether the console has noticed a start. Only `prove_unchanged` proves that there was none."""
    machine = state.find(VirtualMachine, role)
    return machine is not None and machine.power not in (Power.OFF, Power.UNKNOWN)


def _refuse(original: Found, state: State) -> None:
    for reason in filter(None, _refusals(original)):
        raise Failed(reason)


def _refusals(original: Found) -> Iterator[Message]:
    machine = original.machine
    yield power_refusal(machine)
    if not (machine.firmware and machine.secure_boot and machine.cpus and machine.memory_mb):
        yield UNREAD
    if not original.tables["options"]:
        yield UNREAD
    if original.first("options").is_on("Shielded"):
        yield say("hyperv-clone-shielded")
    yield from clone_refusals(machine)


async def _source(run: Run, original: Found, drive: Record) -> CloneSource:
    rows = {paths.compared(exact(row, "Path")): row for row in original.tables["files"]}
    stamps: dict[str, str] = {}
    first = exact(drive, "Path")
    path = first
    while path and path not in stamps:
        stamps[path] = await _stamp(run, original.machine.id, path)
        if (row := rows.get(paths.compared(path))) is None:
            raise Failed(UNREAD)
        path = exact(row, "ParentPath")
        if not path and row.code("VhdType") not in WITHOUT_PARENT:  # its copy would need the original's parent
            raise Failed(UNREAD)
    if not (size_mb := rows.get(paths.compared(first), NO_RECORD).megabytes("Size", MAX_DISK_MB)):
        raise Failed(UNREAD)
    controller = "IDE" if drive.number("ControllerType") == IDE else "SCSI"
    return CloneSource(tuple(stamps), tuple(stamps.values()), size_mb, controller)


async def _stamp(run: Run, role: str, path: str) -> str:
    try:
        outputs = await run.query(Call((step("Get-WsfcDiskStamp", Path=path),), owner_of=role))
    except Declined as declined:
        if declined.error_id == BUSY:
            raise Failed(say("hyperv-clone-file-open", file=safe_text(path))) from declined
        if declined.error_id == "WsfcPathRefused":
            raise Failed(say("hyperv-clone-file-elsewhere", file=safe_text(path))) from declined
        raise
    stamp = "".join(str(output.get("Value")) for output in outputs)
    if not STAMP.fullmatch(stamp):
        raise Failed(UNREAD)
    return stamp
