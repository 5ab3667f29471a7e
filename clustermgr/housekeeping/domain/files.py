"""Finds disk files that no machine uses.

The state only suggests them: it does not know the base of every disk. A file is listed after the cluster has confirmed
it with the checks of a deletion, and only while the state still suggests it and the machines have the same disks: a new
one may have the file as its parent.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from clustermgr.housekeeping.domain.findings import FindingKind, Waste
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.domain.times import pauses
from clusters.domain.values.traits import Trait
from clusters.domain.values.unused_files import UnusedFile
from vms.domain import sizing
from vms.domain.items import FileType, StoredFile, UnclusteredMachine, VirtualMachine
from vms.domain.windows import windows_paths

MAX_FILES = 200  # in one check, because each costs the nodes work
EVERY = timedelta(hours=6)
AFTER_DOUBT = timedelta(minutes=30)
AFTER_CHANGE = timedelta(minutes=5)
VALID_FOR = 2 * EVERY
AT_REST = timedelta(days=1)
"""A file that was written since may be a copy in progress, or the disk of a computer that the console does not know."""


@dataclass(frozen=True, slots=True)
class CheckedFiles:
    """The result of a check. Machines of other clusters have disks that may be the files `named_elsewhere`."""

    at: datetime
    examined: tuple[str, ...] = ()
    unused: tuple[UnusedFile, ...] = ()
    doubts: tuple[Message, ...] = ()
    named_elsewhere: tuple[str, ...] = ()
    disks: str = ""  # `disks_digest` before the check


def suggested_files(state: State) -> dict[str, StoredFile]:
    return {file.id: file for file in state.all(StoredFile) if file.type is FileType.DISK}


def to_examine(state: State) -> tuple[str, ...]:
    """Return the paths of the largest suggested files."""
    largest = sorted(suggested_files(state).values(), key=lambda file: (-file.size_mb, file.id))
    return tuple(file.id for file in largest[:MAX_FILES])


def disks_digest(state: State) -> str:
    """Return a text that changes with the disks of the machines, but not with their checkpoints. "" without disks."""
    paths = sorted(windows_paths.without_checkpoint(path) for path in _disk_paths(state) if path)
    return sha256(ascii(paths).encode()).hexdigest() if paths else ""


def has_volumes(state: State) -> bool:
    return any(disk.use is DiskUse.SHARED_VOLUME for disk in state.all(Disk))


def is_due(state: State, last: CheckedFiles | None, now: datetime) -> bool:
    if last is None:
        return True
    has_changed = set(to_examine(state)) != set(last.examined) or _has_other_disks(state, last)
    if has_changed:
        pause = AFTER_CHANGE
    elif last.doubts:
        pause = AFTER_DOUBT
    else:
        pause = EVERY
    return pauses.is_over(pause, last.at, now)


def simulated_check(state: State, now: datetime) -> CheckedFiles:
    """Return the result for a simulated cluster, which consists of nothing but its state."""
    files = suggested_files(state)
    unused = tuple(UnusedFile(path, file.size_mb) for path, file in files.items())
    return CheckedFiles(now, tuple(files), unused, disks=disks_digest(state) if unused else "")


def named_elsewhere(files: Collection[UnusedFile], others: Iterable[State]) -> tuple[str, ...]:
    """Return the files that have the name of a disk in one of these clusters. Its folder can have any name there."""
    names = set[str]()
    for state in others if files else ():
        paths = _disk_paths(state)
        # A path with a drive letter never leads to another cluster.
        names.update(_name(path) for path in paths if path.startswith("/") or windows_paths.is_on_share(path))
    return tuple(file.path for file in files if _name(file.path) in names)


def file_findings(state: State, checked: CheckedFiles | None, now: datetime) -> Iterator[Waste]:
    if checked is None or _is_outdated(state, checked, now):
        return
    suggested = suggested_files(state)
    # Windows tells the parents only of disks that a machine has. Others may be in folders that were not searched.
    unattached = sum(file.type in (FileType.DISK, FileType.TEMPLATE) for file in state.all(StoredFile))
    may_be_parent = Trait.WINDOWS in state.cluster.traits and (unattached > 1 or bool(checked.doubts))
    for file in checked.unused:
        if file.path in suggested and not _is_recent(file, checked):
            yield _finding(file, suggested[file.path].name, checked, may_be_parent=may_be_parent)


def file_gaps(state: State, checked: CheckedFiles | None, now: datetime) -> Iterator[Message]:
    """Yield why unused files may be missing."""
    if not has_volumes(state):
        return
    online = sizing.shared_volumes(state)
    if offline := [disk.name for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk not in online]:
        yield say("housekeeping-volumes-offline", names=", ".join(offline))
    if checked is None or _is_outdated(state, checked, now):
        yield say("housekeeping-files-unchecked")
        return
    if checked.doubts:
        yield say("housekeeping-check-incomplete", why=to_parameter(checked.doubts))
    if count := len(suggested_files(state).keys() - set(checked.examined)):
        yield say("housekeeping-files-left", count=count)
    if count := sum(_is_recent(file, checked) for file in checked.unused):
        yield say("housekeeping-files-recent", count=count)


def _disk_paths(state: State) -> Iterator[str]:
    machines = (*state.all(VirtualMachine), *(outside.machine for outside in state.all(UnclusteredMachine)))
    return (disk.path for vm in machines for disk in vm.disks)


def _has_other_disks(state: State, checked: CheckedFiles) -> bool:
    return bool(checked.unused) and checked.disks != disks_digest(state)


def _is_outdated(state: State, checked: CheckedFiles, now: datetime) -> bool:
    return pauses.is_over(VALID_FOR, checked.at, now) or _has_other_disks(state, checked)


def _is_recent(file: UnusedFile, checked: CheckedFiles) -> bool:
    return file.written_at is not None and checked.at - file.written_at < AT_REST


def _finding(file: UnusedFile, name: str, checked: CheckedFiles, *, may_be_parent: bool) -> Waste:
    evidence = say("housekeeping-file-unwritten") if file.written_at else say("housekeeping-file-unused")
    caution = say("housekeeping-file-may-be-parent") if may_be_parent else NOTHING
    if file.is_shared:
        caution = say("housekeeping-file-shared")
    if file.path in checked.named_elsewhere:
        caution = say("housekeeping-file-named-elsewhere")
    return Waste(
        FindingKind.UNUSED_FILE, file.path, name, evidence, file.written_at, checked.at, file.used_mb, path=file.path,
        caution=caution,
    )  # fmt: skip


def _name(path: str) -> str:
    return windows_paths.name_of(windows_paths.compared(windows_paths.without_checkpoint(path)))
