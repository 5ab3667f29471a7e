"""How long planned work excuses a node or a cluster that is out of service, and which problem it is afterwards."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.problems import lost_quorum
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.items import Item, Node, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import NodeState

REQUESTED = timedelta(hours=24)
"""For a stop that was requested in the console."""
FROM_OUTSIDE = timedelta(minutes=30)
"""For any other, such as the restart of a drained node by its updates."""
PAUSE = timedelta(days=7)
JOINING = timedelta(minutes=10)
"""For a node that is missing after the cluster has started."""
LEFT_PAUSED = "incident-left-paused"
SAME_MOMENT = timedelta(minutes=1)
"""The effects of one event are observed within this time, in any order."""


@dataclass(frozen=True, slots=True)
class Departure:
    """When a node or the cluster went out of service. `is_requested`: an operation of the console did that."""

    at: datetime
    is_requested: bool = False


@dataclass(frozen=True, slots=True)
class Failure:
    """The last operation of an object, which has failed or whose result is unknown."""

    at: datetime
    action: str
    reason: Message


@dataclass(frozen=True, slots=True)
class Past:
    """What the history says about the objects that are out of service. Times are in cluster time.

    `departures` has each node that is down, and the last stop of the cluster. `formed_at` is when the cluster got its
    quorum after that stop. `pauses` has each paused node, by id.
    """

    departures: Mapping[Key, Departure] = field(default_factory=dict)
    formed_at: datetime | None = None
    pauses: Mapping[str, datetime] = field(default_factory=dict)
    failures: Mapping[Key, Failure] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Plan:
    """An object may be out of service `until` then. After that, it has this problem."""

    until: datetime
    problem: ObjectProblem


def plans(state: State, past: Past, patched: Collection[str] = ()) -> Iterator[Plan]:
    """Yield a plan for each object that is out of service. One that has failed has its incident long before."""
    if state.cluster.has_quorum is False and CLUSTER in past.departures:
        yield _of_stopped_cluster(state, past.departures[CLUSTER], past)
    if not state.cluster.has_quorum:
        return
    for node in state.nodes():
        if node.state is NodeState.DOWN and (departure := past.departures.get(key_of(node))):
            yield _of_node_that_is_down(node, departure, past, is_patched=node.id in patched)
        elif node.paused and (since := past.pauses.get(node.id)):
            yield _limited(node, since, PAUSE, say("incident-left-paused", days=PAUSE.days))


def holds_in(problem: ObjectProblem, state: State) -> bool:
    """Return whether the object of a plan's problem is out of service in this state, which may be an earlier one."""
    item = state.get(problem.subject)
    if not isinstance(item, Node):
        return state.cluster.has_quorum is False
    return item.state is NodeState.DOWN or (item.paused and problem.summary.code == LEFT_PAUSED)


def _of_stopped_cluster(state: State, stop: Departure, past: Past) -> Plan:
    if failure := _failure_since(stop, CLUSTER, past):
        return Plan(failure.at, lost_quorum(state))
    limit = REQUESTED if stop.is_requested else FROM_OUTSIDE
    return _limited(state.cluster, stop.at, limit, say("incident-cluster-left-off"))


def _of_node_that_is_down(node: Node, departure: Departure, past: Past, *, is_patched: bool) -> Plan:
    """A patching run reports itself that its node has not returned."""
    failure = _failure_since(departure, key_of(node), past)
    if failure and not is_patched:
        why = to_parameter([failure.reason or say("outcome-unknown")])
        return Plan(failure.at, _node_down(node, say("incident-down-after-failure", action=failure.action, why=why)))
    stop = past.departures.get(CLUSTER)
    if stop and past.formed_at and departure.at <= min(stop.at + SAME_MOMENT, past.formed_at):
        return Plan(past.formed_at + JOINING, _node_down(node, say("incident-node-not-joined")))
    limit = REQUESTED if departure.is_requested or is_patched else FROM_OUTSIDE
    return _limited(node, departure.at, limit, say("incident-node-left-off"))


def _failure_since(departure: Departure, subject: Key, past: Past) -> Failure | None:
    failure = past.failures.get(subject)
    return failure if failure and failure.at >= departure.at - SAME_MOMENT else None


def _node_down(node: Node, summary: Message) -> ObjectProblem:
    rule = RULES[RuleCode.NODE_DOWN]
    return ObjectProblem(rule.code.value, key_of(node), node.name, rule.level, summary)


def _limited(item: Item, since: datetime, limit: timedelta, summary: Message) -> Plan:
    rule = RULES[RuleCode.OUT_OF_SERVICE]
    return Plan(since + limit, ObjectProblem(rule.code.value, key_of(item), item.name, rule.level, summary, since))
