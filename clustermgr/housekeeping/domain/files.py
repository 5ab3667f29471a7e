"""Finds disk files that no machine uses.

The state only suggests them: it does not know the base of every disk. A file is listed after the cluster has confirmed
it with the checks of a deletion, and only while the state still suggests it.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta

from clustermgr.housekeeping.domain.findings import FindingKind, Waste
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.domain.times import pauses
from clusters.domain.values.unused_files import UnusedFile
from vms.domain import sizing, windows_paths
from vms.domain.items import FileType, StoredFile, UnclusteredMachine, VirtualMachine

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


def suggested_files(state: State) -> dict[str, StoredFile]:
    return {file.id: file for file in state.all(StoredFile) if file.type is FileType.DISK}


def to_examine(state: State) -> tuple[str, ...]:
    """Return the paths of the largest suggested files."""
    largest = sorted(suggested_files(state).values(), key=lambda file: (-file.size_mb, file.id))
    return tuple(file.id for file in largest[:MAX_FILES])


def has_volumes(state: State) -> bool:
    return any(disk.use is DiskUse.SHARED_VOLUME for disk in state.all(Disk))


def is_due(state: State, last: CheckedFiles | None, now: datetime) -> bool:
    if last is None:
        return True
    has_changed = set(to_examine(state)) != set(last.examined)
    return pauses.is_over(AFTER_CHANGE if has_changed else AFTER_DOUBT if last.doubts else EVERY, last.at, now)


def simulated_check(state: State, now: datetime) -> CheckedFiles:
    """Return the result for a simulated cluster, which consists of nothing but its state."""
    files = suggested_files(state)
    return CheckedFiles(now, tuple(files), tuple(UnusedFile(path, file.size_mb) for path, file in files.items()))


def named_elsewhere(files: Collection[UnusedFile], others: Iterable[State]) -> tuple[str, ...]:
    """Return the files that have the name of a disk in one of these clusters. Its folder can have any name there."""
    names = set[str]()
    for state in others if files else ():
        machines = (*state.all(VirtualMachine), *(outside.machine for outside in state.all(UnclusteredMachine)))
        paths = (disk.path for vm in machines for disk in vm.disks)
        # A path with a drive letter never leads to another cluster.
        names.update(_name(path) for path in paths if path.startswith("/") or windows_paths.is_on_share(path))
    return tuple(file.path for file in files if _name(file.path) in names)


def file_findings(state: State, checked: CheckedFiles | None, now: datetime) -> Iterator[Waste]:
    if checked is None or pauses.is_over(VALID_FOR, checked.at, now):
        return
    suggested = suggested_files(state)
    for file in checked.unused:
        if file.path in suggested and not _is_recent(file, checked):
            yield _finding(file, suggested[file.path].name, checked)


def file_gaps(state: State, checked: CheckedFiles | None, now: datetime) -> Iterator[Message]:
    """Yield why unused files may be missing."""
    if not has_volumes(state):
        return
    online = sizing.shared_volumes(state)
    if offline := [disk.name for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk not in online]:
        yield say("housekeeping-volumes-offline", names=", ".join(offline))
    if checked is None or pauses.is_over(VALID_FOR, checked.at, now):
        yield say("housekeeping-files-unchecked")
        return
    if checked.doubts:
        yield say("housekeeping-check-incomplete", why=to_parameter(checked.doubts))
    if count := len(suggested_files(state).keys() - set(checked.examined)):
        yield say("housekeeping-files-left", count=count)
    if count := sum(_is_recent(file, checked) for file in checked.unused):
        yield say("housekeeping-files-recent", count=count)


def _is_recent(file: UnusedFile, checked: CheckedFiles) -> bool:
    return file.written_at is not None and checked.at - file.written_at < AT_REST


def _finding(file: UnusedFile, name: str, checked: CheckedFiles) -> Waste:
    evidence = say("housekeeping-file-unwritten") if file.written_at else say("housekeeping-file-unused")
    caution = say("housekeeping-file-shared") if file.is_shared else NOTHING
    if file.path in checked.named_elsewhere:
        caution = say("housekeeping-file-named-elsewhere")
    return Waste(
        FindingKind.UNUSED_FILE, file.path, name, evidence, file.written_at, checked.at, file.used_mb, path=file.path,
        caution=caution,
    )  # fmt: skip


def _name(path: str) -> str:
    return windows_paths.name_of(windows_paths.compared(windows_paths.without_checkpoint(path)))
