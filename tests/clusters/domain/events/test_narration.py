"""The causes of changes: from evidence, or unknown."""

from dataclasses import replace
from datetime import UTC, datetime
from itertools import product

import pytest

from clusters.domain.commands import MoveRole, PauseNode, ResumeNode, SetRole
from clusters.domain.events.narration import RECORDED_FIELDS, entries, not_logged, transitions
from clusters.domain.items import ClusterInfo, Disk, Item, Network, Node, Resource, Role, VolumeAccess, Witness
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Level, LogEntry, Transition
from clusters.domain.messages import say
from clusters.domain.observing.changes import diff
from clusters.domain.operations import Operation
from clusters.domain.state import State
from clusters.domain.states import (
    AccessState,
    DrainState,
    NetworkState,
    NodeState,
    ResourceState,
    RoleState,
    WitnessKind,
    WitnessState,
)
from tests.support.random_values import ITEMS
from vms.domain.items import VirtualMachine

NOW = datetime(2026, 3, 4, tzinfo=UTC)
N1, N2 = Node("N1", "HV01"), Node("N2", "HV02")
WEB = Role("web", "WEB-01", state=RoleState.ONLINE, status="running", owner="N1")
MOVED = replace(WEB, owner="N2")
BASE: tuple[Item, ...] = (
    ClusterInfo("self", "C"),
    N1,
    N2,
    WEB,
    Resource("r", "VM web", "web", state=ResourceState.ONLINE),
)


def transitions_after(
    *after: Item, operations: tuple[Operation, ...] = (), before: tuple[Item, ...] = ()
) -> list[Transition]:
    old = State.of([*BASE, *before])
    new = State.of([*BASE, *before, *after])
    return list(transitions(old, diff(old, new), operations, NOW))


@pytest.mark.parametrize("after", [
    replace(WEB, persistent_online=False, state=RoleState.PENDING, status="stopping"),
    replace(WEB, status="paused"),
])  # fmt: skip
def test_a_manual_change_without_an_operation_was_made_outside_the_console(after: Role) -> None:
    (transition,) = [transition for transition in transitions_after(after) if transition.what == "status"]
    assert (transition.cause, transition.evidence) == (Cause.OUTSIDE, say("not-requested-in-console"))


def test_a_stop_outside_the_console_keeps_its_cause_until_the_end() -> None:
    stopping = replace(WEB, persistent_online=False, state=RoleState.PENDING, status="stopping")
    off = replace(stopping, state=RoleState.OFFLINE, status="off", owner="")
    assert {transition.cause for transition in transitions_after(off, before=(stopping,))} == {Cause.OUTSIDE}


def owner_change(*after: Item, operations: tuple[Operation, ...] = ()) -> Transition:
    return next(
        transition for transition in transitions_after(*after, operations=operations) if transition.what == "owner"
    )


def test_a_requested_move_names_its_operation() -> None:
    transition = owner_change(MOVED, operations=(Operation("op1", MoveRole("web", "N2")),))
    assert (transition.before, transition.after, transition.cause, transition.operation) == (
        "N1",
        "N2",
        Cause.USER,
        "op1",
    )
    assert transition.evidence == say("requested-in-console", action="move-role")


def test_a_move_from_a_drained_node_is_caused_by_the_drain() -> None:
    transition = owner_change(MOVED, operations=(Operation("op1", PauseNode("N1", drain=True)),))
    assert (transition.cause, transition.operation) == (Cause.DRAIN, "op1")


def test_a_pause_without_a_drain_is_not_the_cause_of_a_move() -> None:
    assert owner_change(MOVED, operations=(Operation("op1", PauseNode("N1", drain=False)),)).cause is Cause.UNKNOWN


def test_resuming_another_node_is_not_the_cause_of_a_move() -> None:
    assert owner_change(MOVED, operations=(Operation("op1", ResumeNode("N2")),)).cause is Cause.UNKNOWN


@pytest.mark.parametrize("state", [NodeState.DOWN, NodeState.ISOLATED, NodeState.QUARANTINED])
def test_a_move_away_from_a_lost_node_is_a_failover(state: NodeState) -> None:
    transition = owner_change(MOVED, replace(N1, state=state))
    assert (transition.cause, transition.evidence) == (Cause.FAILOVER, say("node-lost", node="HV01"))


def test_an_earlier_node_failure_is_not_the_cause_of_a_move() -> None:
    down = replace(N1, state=NodeState.DOWN)
    drained = replace(down, drain=DrainState.DRAINED)
    assert (
        next(t for t in transitions_after(MOVED, drained, before=(down,)) if t.what == "owner").cause is Cause.UNKNOWN
    )


def test_a_move_from_a_node_that_was_isolated_too_long_is_a_failover() -> None:  # R03
    isolated = replace(N1, state=NodeState.ISOLATED)
    transitions = transitions_after(MOVED, replace(N1, state=NodeState.DOWN), before=(isolated,))
    assert next(t for t in transitions if t.what == "owner").cause is Cause.FAILOVER


def test_a_move_after_a_failed_resource_is_a_failover() -> None:
    transition = owner_change(MOVED, Resource("r", "VM web", "web", state=ResourceState.FAILED))
    assert (transition.cause, transition.evidence) == (Cause.FAILOVER, say("resource-failed", resource="VM web"))


def test_a_role_that_recovers_on_its_node_was_restarted() -> None:
    failed = replace(WEB, state=RoleState.FAILED, status="failed")
    transitions = transitions_after(WEB, before=(failed,))
    assert [(t.what, t.after, t.cause) for t in transitions] == [("status", "running", Cause.RESTART)]


def test_without_evidence_the_cause_is_unknown() -> None:
    transition = owner_change(MOVED)
    assert (transition.cause, transition.evidence) == (Cause.UNKNOWN, say("no-evidence"))


def test_a_changed_setting_is_not_the_cause_of_a_stop() -> None:
    """The operation was still open when the cluster lost its quorum and stopped the role."""
    operation = Operation("k", SetRole("web", (("preferred_owners", "N1"),)))
    stopped = replace(WEB, state=RoleState.OFFLINE, status="off", owner="")
    lost = ClusterInfo("self", "C", has_quorum=False)
    transitions = transitions_after(stopped, lost, operations=(operation,))
    of_roles = (transition for transition in transitions if transition.key.kind == "role")
    assert {(transition.cause, transition.evidence.code) for transition in of_roles} == {(Cause.CLUSTER, "quorum-lost")}
    (moved,) = transitions_after(MOVED, operations=(operation,))
    assert (moved.cause, moved.operation) == (Cause.USER, "k")


def test_a_pause_without_an_operation_was_made_outside_the_console() -> None:
    causes = {t.what: t.cause for t in transitions_after(replace(N1, paused=True, state=NodeState.PAUSED))}
    assert causes["paused"] is Cause.OUTSIDE


def test_a_changed_priority_and_a_failover_have_separate_causes() -> None:
    causes = {
        t.what: t.cause for t in transitions_after(replace(MOVED, priority=3000), replace(N1, state=NodeState.DOWN))
    }
    assert (causes["owner"], causes["priority"]) == (Cause.FAILOVER, Cause.OUTSIDE)
    earlier_causes = {t.what: t.cause for t in transitions_after(replace(MOVED, priority=3000))}
    assert (earlier_causes["owner"], earlier_causes["priority"]) == (Cause.UNKNOWN, Cause.OUTSIDE)


def test_new_and_removed_objects_have_no_transitions() -> None:
    assert transitions_after(Role("new", "new", owner="N1")) == []


def test_every_recorded_field_exists() -> None:
    by_kind = {cls.kind: cls for cls in (*ITEMS, VirtualMachine)}
    assert all(hasattr(by_kind[kind], what) for kind, fields in RECORDED_FIELDS.items() for what in fields)


# --- events ---


def events(before: Item, after: Item) -> list[tuple[int, Level]]:
    old, new = State.of([before]), State.of([after])
    return [(entry.code, entry.level) for entry in entries(diff(old, new), NOW)]


@pytest.mark.parametrize(
    ("before", "after", "code"),
    [
        (NodeState.UP, NodeState.DOWN, 1135), (NodeState.ISOLATED, NodeState.DOWN, 1135),
        (NodeState.UP, NodeState.ISOLATED, 1673), (NodeState.ISOLATED, NodeState.UP, 1680),
        (NodeState.UP, NodeState.QUARANTINED, 1672), (NodeState.JOINING, NodeState.UP, 1062),
        (NodeState.DOWN, NodeState.PAUSED, 1062),
    ],
)  # fmt: skip
def test_state_changes_of_a_node_are_events(before: NodeState, after: NodeState, code: int) -> None:
    assert [found for found, _ in events(replace(N1, state=before), replace(N1, state=after))] == [code]


def test_a_pause_is_not_an_event() -> None:
    assert events(N1, replace(N1, state=NodeState.PAUSED)) == []


def test_a_failed_drain_is_an_event() -> None:
    assert events(replace(N1, drain=DrainState.DRAINING), replace(N1, drain=DrainState.FAILED)) == [(1677, Level.ERROR)]


def test_lost_quorum_is_critical() -> None:
    assert events(ClusterInfo("self", "C"), ClusterInfo("self", "C", has_quorum=False)) == [(1177, Level.CRITICAL)]


def test_losing_quorum_after_an_unknown_state_is_an_event() -> None:
    unknown = ClusterInfo("self", "C", has_quorum=None)
    assert events(unknown, replace(unknown, has_quorum=False)) == [(1177, Level.CRITICAL)]


def test_an_unknown_quorum_is_not_an_event() -> None:
    assert events(ClusterInfo("self", "C"), ClusterInfo("self", "C", has_quorum=None)) == []


def test_a_failed_resource_and_a_failed_witness_are_events() -> None:
    resource = Resource("r", "r", "web", state=ResourceState.ONLINE)
    assert events(resource, replace(resource, state=ResourceState.FAILED)) == [(1069, Level.ERROR)]
    witness = Witness("witness", "Q", WitnessKind.DISK)
    assert events(witness, replace(witness, state=WitnessState.FAILED)) == [(1558, Level.WARNING)]


def test_redirected_access_to_a_shared_volume_is_an_event() -> None:  # C01
    access = VolumeAccess("d@N1", "d", "d", "N1")
    assert events(access, replace(access, state=AccessState.BLOCK_REDIRECTED)) == [(5121, Level.INFORMATION)]


def test_events_name_their_subject_and_node() -> None:
    old, new = State.of([WEB]), State.of([replace(WEB, state=RoleState.FAILED)])
    (entry,) = entries(diff(old, new), NOW)
    assert (entry.subject, entry.node, dict(entry.params)["role"]) == (Key("role", "web"), "N1", "WEB-01")


def test_every_change_of_a_network_is_an_event() -> None:
    network = Network("n", "Cluster Network 1")
    for before, after in product(NetworkState, NetworkState):
        found = events(replace(network, state=before), replace(network, state=after))
        assert len(found) == (before is not after and after not in (NetworkState.UNAVAILABLE, NetworkState.UNKNOWN))


def test_a_disk_with_a_new_owner_is_recorded_without_an_event() -> None:
    disk = Disk("d", "d", owner="N1")
    assert events(disk, replace(disk, owner="N2")) == []
    assert [t.what for t in transitions_after(replace(disk, owner="N2"), before=(disk,))] == ["owner"]


def test_an_orderly_stop_of_all_nodes_is_no_removal_and_no_lost_quorum():
    at = datetime(2027, 1, 4, tzinfo=UTC)
    info = ClusterInfo("self", "lab", has_quorum=True, votes=2, votes_present=2)
    nodes = [Node("1", "node1"), Node("2", "node2")]
    stopped = [replace(info, has_quorum=False, votes_present=0), *(replace(one, state=NodeState.DOWN) for one in nodes)]
    derived = entries(diff(State.of([info, *nodes]), State.of(stopped)), at)
    log = [LogEntry(at, Level.INFORMATION, 1063, Key("node", "1"))]
    assert [(entry.code, entry.subject.id) for entry in not_logged(derived, log)] == [(1135, "2")]
