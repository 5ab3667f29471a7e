"""What is listed, and what is named as unknown instead."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.housekeeping.domain import checkpoints, files, machines
from clusters.domain.items import ClusterInfo, Disk
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse
from clusters.domain.values.highest_use import HighestUse, MeasuredWeek
from clusters.domain.values.traits import Trait
from clusters.domain.values.unused_files import UnusedFile
from vms.domain.hardware import Checkpoint, CheckpointType, VirtualDisk
from vms.domain.items import FileType, Power, StoredFile, VirtualMachine

NOW = datetime(2026, 3, 8, tzinfo=UTC)
DAY = timedelta(days=1)
WINDOWS = ClusterInfo("self", "c", traits=(Trait.WINDOWS,))
VM = VirtualMachine("a", "A", "a", "uuid-1", Power.RUNNING, memory_mb=16384)
VOLUME = Disk("v", "V", use=DiskUse.SHARED_VOLUME, state=DiskState.ONLINE)
PATH = "C:\\ClusterStorage\\V\\old.vhdx"
WITH_FILE = State.of([WINDOWS, VOLUME, StoredFile(PATH, "old.vhdx", FileType.DISK, "v", 900)])
CHECKED = files.CheckedFiles(NOW, (PATH,), (UnusedFile(PATH, 500, NOW - 30 * DAY),))


def codes(messages):
    return " ".join(message.code.removeprefix("housekeeping-") for message in messages)


def judge(use, days=7, **changes):
    vm = replace(VM, **changes)
    week = MeasuredWeek(NOW - days * DAY, NOW, {"a": HighestUse(*use)})
    found = machines.machine_findings(State.of([WINDOWS, vm]), [vm], week, NOW)
    return next(found, None), [*machines.machine_gaps([vm], week, NOW), *machines.idleness_gaps([vm], week, NOW)]


@pytest.mark.parametrize(
    ("use", "changes", "finding", "gaps"),
    [
        ((1, 3000, 3000, 672, 672), {}, ("idle", 16384, None), ""),
        ((1, 9000, 9000, 672, 672, 33), {}, ("idle", 16384, None), ""),
        ((1, 9000, 9000, 672, 672, 34), {}, None, "processor-use-coarse"),
        ((0, 3000, 3000, 672, 672, 672), {}, ("oversized", 12288, 4096), "processor-use-coarse"),
        ((2, 9000, 9000, 672, 672, 672), {}, None, ""),
        ((2, 3000, 3000, 672, 672), {}, ("oversized", 12288, 4096), ""),
        ((2, 8192, 1000, 672, 672), {}, None, ""),
        ((2, 300, 300, 672, 672), {"memory_mb": 1024}, None, ""),
        ((2, 0, 0, 672, 0), {}, None, "demand-unknown"),
        ((0, 100, 100, 600, 600), {}, None, "readings-missing"),
        ((0, 100, 100, 672, 672), {"created_at": NOW - DAY}, None, "readings-missing"),
        ((0, 100, 100, 672, 672), {"power": Power.OFF}, None, ""),
        ((0, 100, 100, 672, 672), {"power": Power.UNKNOWN}, None, "states-unknown"),
        ((9, 20000, 19000, 8, 8), {}, ("undersized", 0, 25600), "readings-missing"),
        ((9, 30000, 16000, 672, 672), {}, None, ""),
        ((9, 20000, 19000, 672, 672), {"memory_max_mb": 32768}, None, ""),
    ],
)
def test_a_machine_is_judged_only_by_what_was_measured(use, changes, finding, gaps):
    found, missing = judge(use, **changes)
    assert (found and (found.kind, found.frees_mb, found.suggested_mb), codes(missing)) == (finding, gaps)


def test_the_first_week_says_how_long_is_left():
    assert judge((0, 1, 1, 192, 192), days=2) == (None, [say("housekeeping-week-incomplete", days=5)])


def test_another_machine_with_the_same_name_has_another_finding():
    assert len({judge((1, 1, 1, 672, 672), uuid=uuid)[0].id for uuid in ("1", "2")}) == 2


def test_recovery_points_of_replicas_and_young_checkpoints_are_not_listed():
    types = CheckpointType.STANDARD, CheckpointType.RECOVERY, CheckpointType.REPLICA
    old = (Checkpoint(kind.name, "x", "", NOW - 8 * DAY, size_mb=1, type=kind) for kind in types)
    vm = replace(VM, checkpoints=(*old, Checkpoint("young", "x", "", NOW - 7 * DAY), Checkpoint("undated", "x")))
    found = list(checkpoints.old_checkpoints(State.of([WINDOWS, vm]), [vm], NOW))
    assert codes(one.evidence for one in found) == "old-checkpoint left-by-backup"
    assert {one.frees_mb for one in found} == {None}
    unread = replace(VM, is_hardware_known=False)
    assert codes(checkpoints.checkpoint_gaps([vm, unread])) == "hardware-unread checkpoints-undated"


@pytest.mark.parametrize(
    ("checked", "sizes", "gaps", "is_due"),
    [
        (CHECKED, [500], "", False),
        (None, [], "files-unchecked", True),
        (replace(CHECKED, at=NOW - DAY), [], "files-unchecked", True),
        (replace(CHECKED, unused=()), [], "", False),
        (replace(CHECKED, unused=(), doubts=(say("backend-failed"),)), [], "check-incomplete", True),
        (files.CheckedFiles(NOW), [], "files-left", True),
        (replace(CHECKED, unused=(UnusedFile(PATH, 500, NOW),)), [], "files-recent", False),
    ],
)
def test_a_file_needs_a_recent_confirmation(checked, sizes, gaps, is_due):
    later = NOW + timedelta(hours=1)
    assert [one.frees_mb for one in files.file_findings(WITH_FILE, checked, later)] == sizes
    assert (codes(files.file_gaps(WITH_FILE, checked, later)), files.is_due(WITH_FILE, checked, later)) == (
        gaps,
        is_due,
    )


@pytest.mark.parametrize(
    ("names", "is_valid"),
    [(["a.vhdx"], True), (["a_0A1B2C3D-0000-4000-8000-000000000001.avhdx"], True), (["a.vhdx", "child.vhdx"], False)],
)
def test_a_new_disk_needs_a_new_check_because_the_file_may_be_its_parent(names, is_valid):
    def with_disks(*names):
        disks = tuple(VirtualDisk(name, name, path=PATH.replace("old.vhdx", name)) for name in names)
        return State.of([WINDOWS, VOLUME, *WITH_FILE.all(StoredFile), replace(VM, disks=disks)])

    checked = replace(CHECKED, disks=files.disks_digest(with_disks("a.vhdx")))
    asked = with_disks(*names), checked, NOW + timedelta(minutes=6)
    found = len(list(files.file_findings(*asked))), codes(files.file_gaps(*asked)), files.is_due(*asked)
    assert found == ((1, "", False) if is_valid else (0, "files-unchecked", True))


def test_on_windows_the_line_says_that_an_unattached_disk_may_need_the_file():
    child = StoredFile(PATH.replace("old", "child"), "child.vhdx", FileType.DISK, "v", 1)
    state = State.of([WINDOWS, VOLUME, *WITH_FILE.all(StoredFile), child])
    assert codes(one.caution for one in files.file_findings(state, CHECKED, NOW)) == "file-may-be-parent"


def test_on_windows_a_file_may_be_the_parent_of_a_disk_in_a_folder_that_was_not_searched():
    state = State.of([WINDOWS, VOLUME, *WITH_FILE.all(StoredFile)])
    checks = (CHECKED, replace(CHECKED, doubts=(say("hyperv-deep-folders-unknown"),)))
    cautions = [codes(one.caution for one in files.file_findings(state, checked, NOW)) for checked in checks]
    assert cautions == ["", "file-may-be-parent"]


def test_a_file_that_was_attached_after_the_check_is_not_listed():
    assert not list(files.file_findings(State.of([WINDOWS, VOLUME]), CHECKED, NOW))


@pytest.mark.parametrize(("path", "caution"), [(PATH, ""), (r"\\files\share\OLD.vhdx", "file-named-elsewhere")])
def test_the_line_says_that_another_cluster_may_use_the_file(path, caution):
    other = State.of([replace(VM, disks=(VirtualDisk("1", "d", path=path),))])
    checked = replace(CHECKED, named_elsewhere=files.named_elsewhere(CHECKED.unused, [other]))
    assert codes(one.caution for one in files.file_findings(WITH_FILE, checked, NOW)) == caution
