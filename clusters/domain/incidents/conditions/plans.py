"""Nodes and roles that are stopped on purpose: how long that is planned, and which problem it is then."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain.incidents.circumstances import SAME_MOMENT, Circumstances, Departure, Failure
from clusters.domain.incidents.conditions.problems import NOT_RUNNING, is_down, is_failed
from clusters.domain.incidents.incident import ObjectProblem, Standing, problem_of
from clusters.domain.incidents.maintenance import is_missing_since_shutdown, is_planned
from clusters.domain.incidents.orderly_stops import STOP_UNREAD
from clusters.domain.incidents.rules import IncidentLevel, RuleCode, family, is_node_failure
from clusters.domain.items import Item, Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, RoleState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import WAITING_STATUSES
from clusters.domain.values.traits import Trait

REQUESTED = timedelta(hours=24)
"""For work that was requested in the console."""
FROM_OUTSIDE = timedelta(minutes=30)
"""For any other, such as the restart of a drained node by its updates."""
PAUSE = timedelta(days=7)
RESTART = timedelta(minutes=30)
"""For a node that the console restarts. Its operation waits much longer."""
JOINING = timedelta(minutes=10)
"""For a node that is missing after the cluster has started."""
ROLE_STOPPED = timedelta(minutes=30)
"""For a role that should run, but is off because of other work."""
STOPS_WITHIN = timedelta(minutes=2)
"""Windows takes its roles offline before anything shows that somebody shuts the cluster down."""
LOG_READ_WITHIN = timedelta(seconds=30)
"""For the log of a Windows node that has gone down without interrupting a role."""

NODE_OFF = "incident-node-left-off"
NODE_PAUSED = "incident-left-paused"
NODE_JOINING = "incident-node-joining"
NOT_RESTARTED = "incident-node-not-restarted"
NOT_JOINED = "incident-node-not-joined"
DOWN_AFTER_FAILURE = "incident-down-after-failure"
NODE_MAINTENANCE = "node-maintenance"
FAILED_PLANS = frozenset({NOT_RESTARTED, NOT_JOINED, DOWN_AFTER_FAILURE})


def planned(item: Item, summary: Message, departure: Departure | None, limit: timedelta | None = None) -> ObjectProblem:
    """Return that the object is out of service. Without a departure, the time counts from when this is first seen."""
    operation = departure.operation if departure else ""
    return replace(
        problem_of(RuleCode.OUT_OF_SERVICE, item, summary),
        standing=Standing.PLANNED,
        since=departure.at if departure else None,
        wait=limit or (REQUESTED if operation else FROM_OUTSIDE),
        operation=operation,
    )


def departure_of(change: Transition | None) -> Departure | None:
    return Departure(change.at, change.operation) if change else None


def failure_since(key: Key, departure: Departure, known: Circumstances) -> Failure | None:
    """Return the last operation of the object, if it has failed after the object went out of service."""
    failure = known.records.failures([key]).get(key)
    return failure if failure and _follows(failure, departure) else None


def of_nodes(
    state: State, known: Circumstances, failures: Sequence[ObjectProblem], now: datetime
) -> Iterator[ObjectProblem]:
    """Yield a problem for each node that is not at work. `failures` are the problems that no plan explains."""
    failed = {problem.subject for problem in failures if is_node_failure(problem.rule)}
    for node in state.nodes():
        if key_of(node) in failed or _has_failed(node, known):
            continue
        if node.state is NodeState.JOINING:
            change = known.records.latest([key_of(node)]).get(key_of(node))
            yield planned(node, say(NODE_JOINING), departure_of(change), FROM_OUTSIDE)
        elif node.state in (NodeState.DOWN, NodeState.ISOLATED) or is_missing_since_shutdown(node, known):
            yield _of_node_that_is_down(node, known, now)
        elif is_in_maintenance_mode(node):
            request = known.records.mode_requests([key_of(node)]).get(key_of(node))
            yield planned(node, say(NODE_MAINTENANCE, node=node.id), request)
        elif node.paused or node.state is NodeState.PAUSED or node.drain is DrainState.DRAINING:
            yield planned(node, say(NODE_PAUSED, days=PAUSE.days), known.records.past.pauses.get(node.id), PAUSE)


def is_in_maintenance_mode(node: Node) -> bool:
    return any(note.code == NODE_MAINTENANCE for note in (node.information, *node.remarks))


def _has_failed(node: Node, known: Circumstances) -> bool:
    """Return whether the node is still away after a failure."""
    return node.state not in IN_SERVICE and (family(RuleCode.NODE_DOWN), key_of(node)) in known.open


def with_failed_plan(problem: ObjectProblem, known: Circumstances) -> ObjectProblem:
    """Return the problem of a node with the summary of its incident, if that says how its plan has ended."""
    incident = known.open.get(problem.identity)
    if incident and problem.rule == RuleCode.NODE_DOWN and incident.summary.code in FAILED_PLANS:
        return replace(problem, summary=incident.summary)
    return problem


def _of_node_that_is_down(node: Node, known: Circumstances, now: datetime) -> ObjectProblem:
    """A patching run reports itself that its node has not returned."""
    records, key = known.records, key_of(node)
    departure = records.past.departures.get(key)
    if departure is None or departure.at > now:  # the state is earlier than the records
        departure = departure_of(records.latest([key]).get(key))
    is_patched = node.id in records.patched
    failure = records.failures([key]).get(key)
    if departure and failure and _follows(failure, departure) and failure.at <= now + SAME_MOMENT and not is_patched:
        why = to_parameter([failure.reason or say("outcome-unknown")])
        return problem_of(RuleCode.NODE_DOWN, node, say(DOWN_AFTER_FAILURE, action=failure.action, why=why))
    if departure and records.past.left_with_cluster(departure):
        missing = problem_of(RuleCode.NODE_DOWN, node, say(NOT_JOINED))
        return replace(missing, standing=Standing.PLANNED, since=records.past.formed_at, wait=JOINING)
    if departure and departure.is_restart and not is_patched:
        restart = planned(node, say(NOT_RESTARTED), departure, RESTART)
        return replace(restart, rule=RuleCode.NODE_DOWN.value, level=IncidentLevel.CRITICAL)
    if node.information.code == STOP_UNREAD and not is_patched and not (departure and departure.operation):
        down = problem_of(RuleCode.NODE_DOWN, node, say("incident-node-down"))
        return replace(down, standing=Standing.USUAL, since=departure.at if departure else None, wait=LOG_READ_WITHIN)
    return planned(node, say(NODE_OFF), departure, REQUESTED if is_patched else None)


def _follows(failure: Failure, departure: Departure) -> bool:
    return failure.at >= departure.at - SAME_MOMENT


def of_stopped_roles(
    state: State, roles: Sequence[Role], failures: Sequence[ObjectProblem], known: Circumstances
) -> Iterator[ObjectProblem]:
    """Yield the `failures` of these roles, as planned where a user's work keeps the role off.

    That includes the roles that wait for others: those have a problem of their own, or are off on purpose.
    """
    off = {key_of(role): role for role in roles if role.state is RoleState.OFFLINE and is_down(role)}
    new = {key: role for key, role in off.items() if (RuleCode.ROLE_FAILED.value, key) not in known.open}
    explained = _explained_stops(new, known)
    for problem in failures:
        if problem.rule != RuleCode.ROLE_FAILED:
            yield problem
        elif problem.subject not in explained:
            may_be_shutdown = Trait.WINDOWS in state.cluster.traits and problem.summary.code == NOT_RUNNING
            yield replace(problem, standing=Standing.EARLY, wait=STOPS_WITHIN) if may_be_shutdown else problem
    for key, role in off.items():
        if key in explained or not is_failed(role):
            problem = problem_of(RuleCode.ROLE_FAILED, role, role.information or say(NOT_RUNNING))
            yield replace(problem, standing=Standing.PLANNED, wait=ROLE_STOPPED, operation=explained.get(key, ""))


def _explained_stops(off: dict[Key, Role], known: Circumstances) -> dict[Key, str]:
    """Return the operation, or "", for each role that a user has stopped or is about to start.

    Before a start, Pacemaker ends its running actions. An operation that fails explains nothing.
    """
    stopped = [key for key, role in off.items() if role.status not in WAITING_STATUSES]
    if not stopped:
        return {}
    last = known.records.latest(stopped)
    by_user = [key for key in stopped if is_planned(last.get(key))]
    failures = known.records.failures(by_user)
    explained = {key: "" for key in stopped if key.id in known.records.starting}
    for key in by_user:
        if key not in failures or not _follows(failures[key], Departure(last[key].at)):
            explained[key] = last[key].operation
    return explained
