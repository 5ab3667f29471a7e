"""After random changes of a cluster, its incidents agree with its state."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clusters.domain.incidents.conditions.problems import find_problems, is_healthy
from clusters.domain.incidents.evaluation import continue_incidents
from clusters.domain.incidents.incident import SETTLED, Identity, Incident
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.incidents.outcomes import is_running
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import ClusterInfo, Disk, Item, Node, Role, Witness, key_of
from clusters.domain.observing.lifecycle import ROLE_STATUSES
from clusters.domain.state import State
from clusters.domain.states import DiskState, NodeState, RoleState, WitnessKind, WitnessState

NIGHT = datetime(2026, 12, 18, 3, 12, tzinfo=UTC)
NODES, ROLES = ("n1", "n2", "n3"), ("a", "b", "c", "d")


def role_in(identity: str, state: RoleState, status: str, owner: str, wanted: bool, priority: int) -> Role:
    status = status or ROLE_STATUSES[state]
    return Role(
        identity, identity, state=state, status=status, owner=owner, persistent_online=wanted, priority=priority
    )


CHANGES: st.SearchStrategy[Item | str] = st.one_of(
    st.builds(
        role_in, st.sampled_from(ROLES), st.sampled_from(RoleState), st.sampled_from(["", "waiting", "unmonitored"]),
        st.sampled_from(NODES), st.sampled_from([True, True, False]), st.sampled_from([2000, 2000, 0]),
    ),
    st.builds(
        lambda identity, state, paused: Node(identity, identity, state=state, paused=paused),
        st.sampled_from(NODES), st.sampled_from(NodeState), st.booleans(),
    ),
    st.builds(
        lambda quorum, survives: ClusterInfo("self", "C", has_quorum=quorum, survives=survives),
        st.sampled_from([True, True, False, None]), st.integers(0, 1),
    ),
    st.builds(lambda state: Witness("witness", "W", WitnessKind.DISK, state), st.sampled_from(WitnessState)),
    st.builds(lambda state: Disk("d", "d", state, role="a"), st.sampled_from(DiskState)),
    st.sampled_from([f"role/{role}" for role in ROLES]),  # removed
)  # fmt: skip
STEPS = st.lists(st.lists(CHANGES, min_size=1, max_size=3), min_size=1, max_size=12)


def stories(
    steps: list[list[Item | str]], clock: Sequence[int] = range(100)
) -> Iterator[tuple[State, dict[Identity, Incident]]]:
    """Return the state and the incidents after each step. `clock` has the minute of each."""
    start = [ClusterInfo("self", "C", survives=1), *(Node(name, name) for name in NODES)]
    state = State.of([*start, *(role_in(name, RoleState.ONLINE, "", "n1", True, 2000) for name in ROLES)])
    known: dict[Identity, Incident] = {}
    for number, changes in enumerate(steps):
        items = {key_of(item): item for item in changes if not isinstance(item, str)}
        gone = {key: None for key in state if str(key) in changes and key not in items}
        before, state = state, state.with_changes([*items.items(), *gone.items()])
        step = ObservedStep(before, state, NIGHT + timedelta(minutes=clock[number]))
        known |= {
            incident.identity: incident for incident in continue_incidents(known.values(), step, {}, lambda keys: {})
        }
        yield state, known


@settings(max_examples=50)
@given(STEPS)
def test_an_open_incident_has_a_problem_or_waits_for_roles(steps: list[list[Item | str]]) -> None:
    for state, known in stories(steps):
        problems = {problem.identity for problem in find_problems(state)}
        for identity, incident in known.items():
            is_waiting = any(role.state not in SETTLED for role in incident.roles)
            is_certain = is_healthy(incident.rule, state.get(incident.subject), state)
            assert not incident.is_open or identity in problems or is_waiting or not is_certain, (incident, state)


@pytest.mark.slow
@settings(max_examples=50)
@given(STEPS)
def test_every_problem_has_an_open_incident(steps: list[list[Item | str]]) -> None:
    for state, known in stories(steps):
        for problem in find_problems(state):
            node = state.get(problem.subject)
            if not (isinstance(node, Node) and node.paused) and problem.rule != RuleCode.ROLE_FAILED:
                assert known[problem.identity].is_open, (problem, state)


@pytest.mark.slow
@settings(max_examples=50)
@given(STEPS)
def test_a_role_that_does_not_run_belongs_to_one_incident(steps: list[list[Item | str]]) -> None:
    for state, known in stories(steps):
        waiting = Counter(
            role.id
            for incident in known.values()
            if incident.is_open
            for role in incident.roles
            if role.state not in SETTLED
        )
        assert set(waiting.values()) <= {1}
        assert not [role for role in state.all(Role) if waiting[role.id] and is_running(role)]
        failed = {problem.subject.id for problem in find_problems(state) if problem.rule == RuleCode.ROLE_FAILED}
        assert failed <= waiting.keys()


@pytest.mark.slow
@settings(max_examples=50)
@given(STEPS, st.lists(st.integers(-90, 90), min_size=12, max_size=12))
def test_no_duration_is_negative_even_if_the_clock_goes_back(steps: list[list[Item | str]], clock: list[int]) -> None:
    for _, known in stories(steps, clock):
        for incident in known.values():
            spans = [
                incident.lasted,
                *(failure.lasted for failure in incident.earlier),
                *map(incident.restarted_after, incident.roles),
            ]
            assert all(span is None or span >= timedelta(0) for span in spans), incident
            assert incident.ended_at is None or incident.ended_at >= incident.began_at, incident


@pytest.mark.slow
@settings(max_examples=50)
@given(STEPS)
def test_a_role_that_runs_is_not_reported_as_down(steps: list[list[Item | str]]) -> None:
    for state, known in stories(steps):
        running = {role.id for role in state.all(Role) if is_running(role)}
        down = [incident for incident in known.values() if incident.is_open and incident.rule == RuleCode.ROLE_FAILED]
        assert not [incident for incident in down if incident.subject.id in running and not _waits(incident)], state


def _waits(incident: Incident) -> bool:
    """Return whether the incident is open because of other roles, or is only a warning about a role that runs."""
    return incident.level < IncidentLevel.CRITICAL or any(role.state not in SETTLED for role in incident.roles)
