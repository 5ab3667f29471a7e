"""What a clone inherits, the limits of its request, and when the console forgets that it was never connected."""

from dataclasses import replace

import pytest

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import StartRole
from clusters.domain.items import ClusterInfo
from clusters.domain.messages import say
from clusters.domain.operations import Operation, Status
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import N1, N2, N3
from tests.vms.domain.test_cloning import CLONE, DISK, OFF, VOLUME, state
from vms.domain.cloning import plan, refusals, series, unconnected
from vms.domain.commands import CloneMachine, CreateMachine, DeleteMachine, SetMachine
from vms.domain.hardware import BootDevice, Firmware, SecureBoot
from vms.domain.items import OfflineAction, UnconnectedClone, VirtualMachine

WINDOWS = ClusterInfo("self", "C", traits=(Trait.WINDOWS,))
FULL = [replace(node, memory_mb=1_000) for node in (N1, N2, N3)]
NO_PATH = replace(DISK, path="")


def test_a_clone_has_the_hardware_and_the_startup_memory_of_its_original():
    settings = {
        "cpus": 6, "dirty_mb_s": 9, "offline_action": OfflineAction.TURN_OFF, "guest_shutdown": False,
        "guest_os": "Debian", "memory_min_mb": 512, "memory_max_mb": 65_536, "firmware": Firmware.UEFI,
        "boot_order": (BootDevice.DVD,), "secure_boot": SecureBoot.ON, "has_tpm": True, "processor_compatibility": True,
    }  # fmt: skip
    clone = plan.clone_of(replace(OFF, startup_mb=2_048, **settings), CLONE)
    assert ({name: getattr(clone, name) for name in settings}, clone.memory_mb) == (settings, 2_048)
    assert [plan.as_creation(state(replace(OFF, cpus=cpus)), CLONE).cpus for cpus in (6, None)] == [6, 1]


@pytest.mark.parametrize(
    ("items", "command", "code"),
    [
        ([], StartRole("web"), ""),
        ([], replace(CLONE, role="gone"), refusals.GONE.code),
        ([], replace(CLONE, machine="x" * refusals.MAX_NAME), ""),
        ([], replace(CLONE, machine="a:b"), ""),
        ([], replace(CLONE, volume="gone"), "no-shared-volume"),
        ([], replace(CLONE, node="gone"), "no-such-node"),
        ([replace(OFF, memory_mb=None)], CLONE, "machine-not-read"),
        ([replace(OFF, cpus=None)], CLONE, "machine-not-read"),
        ([replace(OFF, disks=(replace(DISK, size_mb=0),))], CLONE, ""),
        ([replace(OFF, disks=(NO_PATH,)), replace(OFF, id="other", disks=(NO_PATH,))], CLONE, ""),
        (FULL, CLONE, ""),
        ([WINDOWS, replace(OFF, is_hardware_known=False, disks=())], CLONE, ""),
    ],
)
def test_a_clone_is_refused_only_for_what_it_needs(items, command, code):
    assert refusals.refusal(state(*items), command).code == code


def test_windows_has_its_own_limits():
    assert refusals.name_refusal(state(WINDOWS), "a:b")
    assert refusals.original_refusal(state(WINDOWS, replace(OFF, has_tpm=True)), "web")


def test_the_first_of_several_clones_is_refused_in_its_own_words_and_stopped_ones_need_no_memory():
    assert series.refusal(state(), [replace(CLONE, node="gone")]).code == "no-such-node"
    large = state(replace(VOLUME, capacity_mb=10**6, used_mb=0))
    assert not series.refusal(large, [*(replace(CLONE, machine=name) for name in "abc"), replace(CLONE, start=True)])


KNOWN = UnconnectedClone("cloning", "twin", "WEB-01")
TWIN = VirtualMachine("guid", "twin", "guid", "AB-1")
READ = replace(KNOWN, role="guid", identity="ab-1")
CLONING = CloneMachine("web", "twin")


def remembered(items, command, status, key="other", code=""):
    return unconnected.remembered(state(*items), [], [Operation(key, command, status, message=say(code))])


@pytest.mark.parametrize(
    ("items", "status", "code", "expected"),
    [
        ([], Status.QUEUED, "", []),
        ([], Status.RUNNING, "", [KNOWN]),
        ([], Status.FAILED, "timed-out", []),
        ([KNOWN], Status.FAILED, "created-not-started", [KNOWN]),
        ([KNOWN], Status.FAILED, "hyperv-created-incompletely", [KNOWN]),
        ([KNOWN, TWIN], Status.FAILED, "timed-out", [READ]),
        (
            [READ, replace(KNOWN, id="later", name="b"), TWIN],
            Status.SUCCEEDED,
            "",
            [READ, replace(KNOWN, id="later", name="b")],
        ),
    ],
)
def test_a_clone_is_remembered_while_it_may_exist(items, status, code, expected):
    assert remembered(items, CLONING, status, "cloning", code) == expected


@pytest.mark.parametrize(
    ("items", "command", "status", "is_kept"),
    [
        ([KNOWN], CreateMachine("twin"), Status.RUNNING, False),
        ([KNOWN], replace(CLONING, connect=True), Status.RUNNING, False),
        ([KNOWN], CreateMachine("twin"), Status.FAILED, True),
        ([KNOWN], CreateMachine("another"), Status.RUNNING, True),
        ([READ], CreateMachine("twin"), Status.RUNNING, True),
        ([KNOWN, TWIN], CreateMachine("twin"), Status.RUNNING, True),
        ([READ, TWIN], SetMachine("web", switches=(("a", "LAN"),)), Status.SUCCEEDED, True),
        ([READ], DeleteMachine("guid"), Status.SUCCEEDED, False),
        ([READ], DeleteMachine("web"), Status.SUCCEEDED, True),
        ([READ, TWIN], DeleteMachine("guid"), Status.SUCCEEDED, True),
    ],
)
def test_only_an_operation_on_the_clone_or_its_free_name_ends_the_warning(items, command, status, is_kept):
    assert bool(remembered(items, command, status)) is is_kept


@pytest.mark.parametrize(
    "fields", [{"id": "guid", "name": "renamed"}, {"id": "twin", "name": "renamed"}, {"id": "other"}]
)
def test_without_its_identity_a_clone_is_known_by_its_role_or_its_name(fields):
    clone, machine = replace(KNOWN, role="guid"), replace(TWIN, uuid="", **fields)
    assert unconnected.find(state(clone, machine), machine.id) == clone
    assert unconnected.find(state(clone), "gone") is None


@pytest.mark.parametrize(("connect", "codes"), [(False, []), (True, ["clone-is-connected"])])
def test_only_a_connected_clone_can_disturb_its_original(connect, codes):
    assert [one.message.code for one in Assessment([replace(CLONE, connect=connect)], state()).side_effects] == codes
