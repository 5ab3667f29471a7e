"""What is possible with primaries, replicas and test machines."""

from dataclasses import replace

import pytest

from clusters.domain.actions import admission
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import spec_of
from clusters.domain.commands import BringOnline, MoveRole, StartRole
from clusters.domain.items import Disk, Resource
from clusters.domain.protections import Protection
from clusters.domain.states import DiskUse
from clusters.domain.values.replication import IN_FAILOVER
from tests.support.small_cluster import refusal
from tests.vms.replicas.roles import OFF, TEST, TEST_ROLE, TEST_VM, UNDER_TEST, having, side
from vms.domain import balancing, commands
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import Power
from vms.domain.replicas.rules import GOAL_STATES
from vms.domain.storage_plans import evacuation_plan

OF_REPLICATION = (*GOAL_STATES, commands.StartTestFailover, commands.StopTestFailover)


def refused(command, state):
    return admission.refusal(command, ActionContext(state)).code


@pytest.mark.parametrize(
    ("role", "possible"),
    [
        (side("primary"), "pause"),
        (side("primary", "paused"), "resume"),
        (side("primary", "error"), "resume"),
        (side("primary", "needs-resync"), "resynchronize"),
        (side(), "pause start"),
        (side(test=TEST), "pause stop"),
        (side(state="initial"), "pause"),
        (side(state="needs-resync"), "start"),
        (side(interval_s=None, test=TEST), "pause"),
        (side("test-replica"), ""),
        *((side(state=state, test=TEST), "") for state in (*IN_FAILOVER, "unknown")),
    ],
)
def test_the_state_decides_which_commands_are_accepted(role, possible):
    accepted = [kind.name.split("-")[0] for kind in OF_REPLICATION if not refused(kind("web"), having(role))]
    assert accepted == possible.split()


def test_an_unread_test_is_not_a_stopped_one():
    roles = side(), side(interval_s=None), side(state="unknown"), side(test=TEST)
    reached = [
        spec_of(commands.StopTestFailover).is_reached(having(role), commands.StopTestFailover("web")) for role in roles
    ]
    assert reached == [True, False, False, False]


def test_test_machines_must_fit_alone_and_together():
    tests = [commands.StartTestFailover(role) for role in ("web", "db")]
    assert refused(tests[0], having(side(), replace(OFF, memory_mb=70_000))) == "test-does-not-fit"
    assert refused(tests[0], having(side(), replace(OFF, memory_mb=None))) == "test-memory-unknown"
    large = replace(OFF, memory_mb=40_000)
    state = having(side(), large, replace(side(), id="db"), replace(large, id="db", role="db"))
    assert [refused(test, state) for test in tests] == ["", ""]
    assert [reason.code for reason in Assessment(tests, state).refusals_together()] == ["test-does-not-fit"]


@pytest.mark.parametrize(
    ("role", "code"),
    [
        (side(), "replica-starts-after-failover"),
        (side(state="failover-waits"), ""),
        (side("primary"), ""),
        (side("primary", "prepared"), "real-failover-in-progress"),
    ],
)
def test_only_the_side_in_charge_starts(role, code):
    state = having(role, Resource("vm", "vm", "web", "virtual-machine"), Resource("files", "files", "web"))
    assert refused(StartRole("web"), state) == refused(BringOnline("vm"), state) == code
    assert refusal("start-role", state, "role", "web").code == code
    assert not refused(BringOnline("files"), state)


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (commands.DeleteMachine("web"), "replica-is-not-deleted"),
        (commands.CreateCheckpoint("web"), "replica-disks-stay"),
        (commands.SetMachine("web", detached_disks=("a",)), "replica-disks-stay"),
        (MoveRole("web", "N2"), ""),
    ],
)
def test_a_replica_moves_but_keeps_its_disks(command, code):
    assert refused(command, having(side())) == code


@pytest.mark.parametrize("role", ["web", "test"])
def test_nothing_parts_a_test_machine_from_its_replica(role):
    moves = MoveRole(role), commands.LiveMigrate(role), commands.QuickMigrate(role)
    assert {refused(move, UNDER_TEST) for move in moves} == {"test-stays-with-replica"}
    others = commands.DeleteMachine(role), commands.RemoveMachine(role), commands.MoveStorage(role, "b")
    assert {refused(command, UNDER_TEST) for command in others} == {"test-failover-in-progress"}


def test_balancing_and_evacuations_leave_a_test_alone():
    states = UNDER_TEST, having(side(), TEST_ROLE, TEST_VM)
    assert [balancing.movable(ActionContext(state))(TEST_ROLE) for state in states] == [False, True]
    volumes = (Disk(name, name, use=DiskUse.SHARED_VOLUME, capacity_mb=9_000) for name in "ab")
    (move,) = evacuation_plan(having(side(test=TEST), replace(OFF, disk="a"), *volumes), "a")
    assert (move.target, move.refusal.code) == ("", "test-failover-in-progress")


def test_a_parted_test_machine_can_return_and_an_orphan_can_be_deleted():
    parted = having(side(test=TEST), replace(TEST_ROLE, owner="N2"), TEST_VM)
    assert not refused(commands.LiveMigrate("test", "N1"), parted)
    orphan = replace(side("test-replica"), id="test", replication=None)
    assert not refused(commands.DeleteMachine("test"), having(side(), orphan, replace(TEST_VM, power=Power.OFF)))


def test_a_test_machine_gets_no_network():
    for fields in ({"switches": (("nic", "LAN"),)}, {"new_adapters": (NetworkAdapter("new", "LAN"),)}):
        assert refused(commands.SetMachine("test", **fields), UNDER_TEST) == "test-machine-stays-disconnected"


@pytest.mark.parametrize(("role", "is_refused"), [("test", True), ("web", False)])
def test_only_the_protection_of_the_test_machine_keeps_it(role, is_refused):
    state = having(*UNDER_TEST.values(), Protection(f"role/{role}", role))
    assert bool(refused(commands.StopTestFailover("web"), state)) == is_refused
