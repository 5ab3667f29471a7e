"""Which commands a replication forbids, and the nearest case that it allows."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clusters.domain.commands import RemoveRole, StartRole, StopRole
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.values.replication import FailoverTest, LastCopy
from tests.support.small_cluster import N1, WEB
from tests.vms.replicas.roles import AT, TEST, TEST_ROLE, TEST_VM, UNDER_TEST, having, side
from vms.domain import commands
from vms.domain.commands import PauseReplication, ResumeReplication, Resynchronize, SetMachine, StartTestFailover
from vms.domain.hardware import NetworkAdapter
from vms.domain.replicas import age, failover_tests, guards, rules

KEY = Key("role", "web")
UNREAD = replace(side("primary"), replication=None)


@pytest.mark.parametrize(
    ("state", "command", "code"),
    [
        (having(side()), commands.ApplyCheckpoint, "replica-disks-stay"),
        (having(side()), commands.DeleteCheckpoint, "replica-disks-stay"),
        (having(side("primary")), commands.ApplyCheckpoint, ""),
        (having(side()), StartRole, "replica-starts-after-failover"),
        (having(UNREAD), StartRole, ""),
        (having(UNREAD), commands.LiveMigrate, ""),
        (UNDER_TEST, RemoveRole, "test-failover-in-progress"),
        (having(side(test=FailoverTest("no role"))), commands.LiveMigrate, "test-stays-with-replica"),
    ],
)
def test_an_ordinary_command_must_not_harm_a_replica(state, command, code):
    assert guards.refusal(state, command, KEY).code == code


def test_only_a_start_starts_the_machine():
    assert not guards.starts_machine(having(), StopRole, KEY)


@pytest.mark.parametrize(
    ("state", "command", "code"),
    [
        (having(side()), SetMachine("web", detached_disks=("d",)), "replica-disks-stay"),
        (having(side("primary")), SetMachine("web", detached_disks=("d",)), ""),
        (having(side()), SetMachine("web", switches=(("a", "LAN"),)), ""),
        (having(side()), StartRole("web"), ""),
        (UNDER_TEST, SetMachine("test", switches=(("a", ""),)), ""),
        (
            UNDER_TEST,
            SetMachine("test", switches=(("a", ""),), new_adapters=(NetworkAdapter("b", "LAN"),)),
            "test-machine-stays-disconnected",
        ),
    ],
)
def test_a_replica_keeps_its_disks_and_a_test_machine_gets_no_network(state, command, code):
    assert guards.settings_refusal(state, command).code == code


@pytest.mark.parametrize(
    ("role", "command", "code"),
    [
        (TEST_ROLE, PauseReplication, "not-on-test-machine"),
        (WEB, PauseReplication, "not-replicated"),
        (UNREAD, PauseReplication, "replication-not-read"),
        (side(state="resyncing"), PauseReplication, ""),
        (side(state="paused"), PauseReplication, "replication-is-paused"),
        (side(state="resync-paused"), PauseReplication, "replication-is-paused"),
        (side(state="resync-paused"), ResumeReplication, "resynchronization-needed"),
        (side("primary", "resync-paused"), Resynchronize, ""),
        (side(state="ready-for-initial"), StartTestFailover, "replica-is-incomplete"),
    ],
)
def test_a_command_for_a_replication_needs_its_state(role, command, code):
    assert rules.refusal(command, role).code == code


def test_a_goal_is_reached_only_in_a_state_that_was_read():
    assert rules.is_reached(PauseReplication, side(state="paused"))
    assert not rules.is_reached(PauseReplication, UNREAD)


@pytest.mark.parametrize(
    ("items", "replica", "expected"),
    [
        ([replace(N1, memory_mb=4_000)], side(), ""),
        ([replace(N1, memory_mb=3_999)], side(), say("test-does-not-fit", node="N1", needed_mb=4_000, free_mb=3_999)),
        ([replace(N1, paused=True)], side(), say("node-paused")),
        ([replace(N1, memory_mb=None)], side(), say("test-memory-unknown")),
        ([], replace(side(), owner="gone"), say("test-memory-unknown")),
        ([], replace(side(), id="unread"), say("test-memory-unknown")),
    ],
)
def test_a_test_machine_needs_proven_room_on_the_node_of_its_replica(items, replica, expected):
    assert (failover_tests.start_refusal(Capacity(having(side(), *items)), replica) or "") == expected


def test_a_test_machine_belongs_only_to_the_replica_that_names_it():
    assert failover_tests.replica_under_test(UNDER_TEST, replace(TEST_ROLE, id="other")) is None


@pytest.mark.parametrize(
    ("items", "is_forgotten"),
    [
        ([side(test=replace(TEST, started_at=AT + timedelta(days=2))), TEST_VM], False),
        ([TEST_VM], True),
        ([replace(TEST_VM, is_hardware_known=False)], True),
        ([replace(TEST_VM, created_at=None)], True),
        ([replace(TEST_VM, created_at=None, is_hardware_known=False)], False),
        ([], False),
    ],
)
def test_a_test_machine_without_its_replica_is_forgotten_once_it_was_read(items, is_forgotten):
    assert bool([*failover_tests.forgotten_tests(having(TEST_ROLE, *items), AT + timedelta(days=2))]) is is_forgotten


def test_a_replica_that_never_got_a_copy_has_no_age():
    never = LastCopy(None, AT)
    assert (age.stuck_at(never, 30), age.age(never, AT)) == (None, None)
    assert not age.is_unread(never, AT + age.UNREAD_AFTER)
