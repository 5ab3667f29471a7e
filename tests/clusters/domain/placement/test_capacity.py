"""Whether everything still runs with more virtual machines and without some nodes."""

from dataclasses import replace

import pytest

from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from tests.support.small_cluster import N1, N2, N3, WEB, cluster
from vms.domain.capacity import is_new, plan, unknown

NODES = tuple(replace(node, memory_mb=64_000) for node in (N1, N2, N3))
SIMULATED = {"has_quorum": True, "votes_present": 3, "votes_needed": 2, "votes": 3}


def large(name, owner):
    """Return a running machine that fits once on a node."""
    return Role(name, name, RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner=owner, memory_mb=40_000)


def test_without_changes_everything_keeps_running():
    found = plan(cluster(**SIMULATED), 0, 8_000, ())
    assert (found.votes.quorum, found.stopped, found.next_losses) == (True, (), ())


def test_new_machines_are_added_until_memory_is_full():
    found = plan(cluster(**SIMULATED), 10, 30_000, ())
    assert (found.added, found.refusal.code) == (6, "not-enough-memory-anywhere")


def test_roles_of_lost_nodes_restart_on_the_others():
    found = plan(cluster(**SIMULATED), 0, 8_000, ["N1"])
    assert not found.stopped
    assert [(memory.planned_mb, memory.is_lost) for memory in found.memory] == [(0, True), (0, False), (4_000, False)]


def test_a_role_without_room_is_named_with_the_reason():
    state = cluster(*(large(f"L{number}", f"N{number}") for number in (1, 2, 3)), **SIMULATED)
    found = plan(state, 0, 8_000, ["N1"])
    assert [(role.role.id, role.reason.code) for role in found.stopped] == [("L1", "not-enough-memory-anywhere")]


def test_new_machines_need_room_after_the_loss_of_a_node():
    found = plan(cluster(**SIMULATED), 3, 40_000, ["N3"])
    assert found.added == 3
    assert [is_new(role.role) for role in found.stopped] == [True]


def test_one_more_failure_is_tried_for_each_remaining_node():
    state = cluster(large("L1", "N1"), large("L2", "N2"), **SIMULATED)
    assert not plan(state, 0, 8_000, ()).next_losses
    after = plan(state, 0, 8_000, ["N1"]).next_losses
    assert {loss.node.id: [role.id for role in loss.stranded] for loss in after} == {"N2": ["L2"], "N3": ["L1"]}


@pytest.mark.parametrize(("lost", "quorum"), [(["N1"], True), (["N1", "N2"], False)])
def test_without_quorum_nothing_runs(lost, quorum):
    found = plan(cluster(**SIMULATED), 0, 8_000, lost)
    assert found.votes.quorum is quorum


def test_machines_that_are_off_need_no_other_node():
    off = replace(WEB, state=RoleState.OFFLINE, memory_mb=63_000)
    full = [replace(large(f"L{number}", f"N{number}"), memory_mb=30_000) for number in (2, 3)]
    assert not plan(cluster(off, *full, **SIMULATED), 0, 8_000, ["N1"]).stopped


def test_without_data_the_answer_is_unknown():
    assert not unknown(cluster(**SIMULATED), 1)
    assert unknown(State(), 0).code == "found-never-observed"
    assert unknown(cluster(**{**SIMULATED, "has_quorum": None}), 0).code == "found-quorum-unknown"
    silent = unknown(cluster(replace(N2, memory_mb=0), **SIMULATED), 0)
    assert (silent.code, dict(silent.params)) == ("memory-not-reported", {"nodes": N2.name})
