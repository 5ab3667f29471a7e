"""The effects of a command on roles and nodes: the predicted state, compared with the observed one.

Every backend predicts a State. This module derives the effects, so that forecasts look the same for all clusters.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum

from clusters.domain.bookings import INACTIVE, memory_in_use
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.observing.changes import between
from clusters.domain.observing.move_methods import MOVE_STATUSES, Method
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.quorum import survives_without
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleState
from clusters.domain.text.name_lists import listed
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import MOVING_STATUSES, RoleStatus

NOTHING_TO_PLAN = "nothing-to-plan"
"""The code with which a planner says that the command happens inside one role. That is no error."""
MAX_OUTCOMES = 300
"""Maximum number of roles in the list, the most affected first. `counts` includes all."""


class RoleEffect(StrEnum):
    """The effect on one role, worst first."""

    STOPS = "stops"
    UNWATCHED = "unwatched"  # possibly still running, but not monitored
    STAYS = "stays"  # should leave its node, but cannot
    WAITS = "waits"  # should leave its node, and is still waiting when the forecast ends
    RESTARTS = "restarts"  # interrupted, and started again on the same node
    MOVES = "moves"
    STARTS = "starts"


MAX_NODES_NAMED = 5
MAX_REASONS = 4
MAX_MEMORY_ROWS = 16
"""In clusters with more nodes, the forecast shows only the nodes whose memory use changes."""
LAST_FINDINGS = (
    "forecast-next-failure", "forecast-next-failure-fits", "forecast-next-failure-pending", "forecast-takes",
    "forecast-takes-longer", "forecast-in-progress",
)  # fmt: skip
"""Codes of the messages that come last, after all possible problems."""
ASSUMPTION = "forecast-assumes-"
"""The beginning of the codes of assumptions, which follow all other messages."""


@dataclass(frozen=True, slots=True)
class ForecastOutcome:
    """The effect on one role. `status` is its status afterwards; `reason` says why it cannot leave its node."""

    role: str
    name: str
    effect: RoleEffect
    method: Method
    source: str
    target: str
    status: str
    severity: int
    priority: int
    memory_mb: int | None
    reason: Message = NOTHING
    seconds: int | None = None  # duration of the change without waiting; None if unknown


@dataclass(frozen=True, slots=True)
class NodeMemory:
    """Memory of a node that roles use, before and after. `out`: the node is not in the cluster afterwards."""

    node: str
    name: str
    memory_mb: int
    before_mb: int
    after_mb: int
    out: bool = False
    host_mb: int = 0  # what machines cannot have


@dataclass(frozen=True, slots=True)
class RemainingCluster:
    """The cluster after a node was drained, or has left (`gone`).

    `away` is how many more nodes may fail while that node is stopped; None if the cluster stops without it. `fullest`
    is the name of the node with the highest memory use, or "" if memory is unknown.
    """

    votes: int
    needed: int
    survives: int
    away: int | None
    fullest: str = ""
    fullest_used_mb: int = 0
    fullest_memory_mb: int = 0
    gone: bool = False
    is_upper_limit: bool = False  # facts are missing, so fewer nodes may be able to fail
    restart_loses: Message = NOTHING


@dataclass(frozen=True, slots=True)
class FencedNode:
    """A node before it is fenced: whether it is in service, and its roles."""

    node: str
    in_service: bool
    roles: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Forecast:
    """The effects of a command.

    `counts` is the number of roles by effect, and `interrupted` the number of those whose clients lose their
    connection. `afterwards` is only set if one node is drained or leaves, and the cluster keeps quorum. `fenced` are
    the nodes that the command fences, as they were at the time of the forecast.
    """

    findings: tuple[Message, ...]
    outcomes: tuple[ForecastOutcome, ...] = ()
    counts: tuple[tuple[str, int], ...] = ()
    interrupted: int = 0
    spaces: tuple[NodeMemory, ...] = ()
    afterwards: RemainingCluster | None = None
    fenced: tuple[FencedNode, ...] = ()
    # The ids of all roles that are harmed, also beyond `MAX_OUTCOMES`.
    stopping: tuple[str, ...] = ()
    restarting: tuple[str, ...] = ()
    pausing: tuple[str, ...] = ()
    terminated: tuple[str, ...] = ()  # turned off, because they do not stop in time
    failures: tuple[Message, ...] = ()  # why commands would fail
    limits: tuple[str, ...] = ()  # of the verdict, as far as the findings and outcomes show them

    def count(self, effect: RoleEffect) -> int:
        """Return the number of roles with that effect."""
        return dict(self.counts).get(effect.value, 0)


def compare(
    before: State,
    after: State,
    methods: Mapping[str, Method] | None = None,
    leaving: Collection[str] = frozenset(),
    findings: Iterable[Message] = (),
    seconds: Mapping[str, int] | None = None,
    baseline: State | None = None,
) -> Forecast:
    """Return the forecast from the states before and after a command.

    `methods` and `seconds` are by role (see `methods_of`, `seconds_of`). `leaving` are the nodes that the command
    drains. `findings` are messages of the backend. `baseline` is the later state without the command: changes that it
    contains are not effects of the command.
    """
    methods = methods or {}
    without_command = baseline or before
    # Only needed for the reasons why roles stay on a drained node. Computed once for all roles.
    capacity = Capacity(after) if leaving else None
    gone = _in_service(without_command) - _in_service(after)
    in_progress = _in_progress(before, after, baseline, gone | set(leaving))
    changed = {change.key.id for change in between(before.kinds.get(Role.kind, {}), after, Role.kind)}
    outcomes = [
        outcome
        for role in before.all(Role)
        # A command has no effect on most roles of a large cluster.
        if role.id in changed or role.id in methods or role.owner in leaving
        if role.type not in INTERNAL_ROLES and role.id not in in_progress
        if role.owner in gone or role.owner in leaving or not _was_moving_already(role, after, methods)
        if (outcome := _outcome(role, after, methods.get(role.id, Method.UNKNOWN), leaving, capacity)) is not None
    ]
    # Another primary of a mirror interrupts only the roles on it, which have their own outcomes.
    storage = {role.id for role in before.all(Role) if role.is_storage}
    outcomes = [one for one in outcomes if one.role not in storage or one.effect is not RoleEffect.RESTARTS]
    outcomes = [replace(outcome, seconds=(seconds or {}).get(outcome.role)) for outcome in outcomes]
    outcomes.sort(key=lambda outcome: (_RANK[outcome.effect], -outcome.priority, outcome.name))
    counts = Counter(outcome.effect for outcome in outcomes)
    interrupted = sum(_interrupts(outcome) for outcome in outcomes)
    used = memory_in_use(after)
    messages = [*findings, *_findings(without_command, after, counts, interrupted)]
    if in_progress:
        messages.append(say("forecast-in-progress", count=len(in_progress)))
    if all(message.code.startswith(ASSUMPTION) for message in messages):
        messages.append(say("forecast-nothing"))
    messages.sort(key=lambda message: (message.code.startswith(ASSUMPTION), message.code in LAST_FINDINGS))
    return Forecast(
        tuple(messages),
        tuple(outcomes[:MAX_OUTCOMES]),
        tuple((effect.value, counts[effect]) for effect in RoleEffect if counts[effect]),
        interrupted,
        tuple(_node_memory(before, after, leaving, used)),
        _afterwards(without_command, after, leaving, used),
        stopping=tuple(one.role for one in outcomes if one.effect is RoleEffect.STOPS),
        restarting=tuple(one.role for one in outcomes if _interrupts(one) and one.method is not Method.QUICK),
        pausing=tuple(one.role for one in outcomes if one.method is Method.QUICK),
    )


def fences_the_same(forecast: Forecast, now: State) -> bool:
    """Return whether the nodes to fence are as the forecast has shown them. Other commands have their impact."""
    return all(fenced_node(node.node, now) == node for node in forecast.fenced)


def fenced_node(node: str, state: State) -> FencedNode:
    """Return the node as it is before it is fenced."""
    member = state.find(Node, node)
    roles = (role.id for role in state.all(Role) if role.owner == node and role.type not in INTERNAL_ROLES)
    return FencedNode(node, member is not None and member.state in IN_SERVICE, tuple(sorted(roles)))


_RANK = {effect: place for place, effect in enumerate(RoleEffect)}


def _outcome(
    role: Role, after: State, method: Method, leaving: Collection[str], capacity: Capacity | None
) -> ForecastOutcome | None:
    later = after.find(Role, role.id)
    if later is None:
        return None
    effect = _effect(role, later, method, role.owner in leaving)
    if effect is None:
        return None
    stays = effect is RoleEffect.STAYS
    stops = effect is RoleEffect.STOPS and role.owner in leaving
    stop_reason = _why_it_stops(later, leaving, after) if stops else NOTHING
    return ForecastOutcome(
        role.id, role.name, effect, _method(role, later, effect, method), role.owner, later.owner, later.status,
        later.severity, role.priority, role.memory_mb, _why_it_stays(later, after, capacity) if stays else stop_reason,
    )  # fmt: skip


def _why_it_stays(role: Role, after: State, capacity: Capacity | None) -> Message:
    """Return why the role cannot leave its node."""
    return placement.rank(after, role.id, {role.owner}, capacity).reason or role.information


def _why_it_stops(role: Role, leaving: Collection[str], after: State) -> Message:
    """Return why the role would stop instead of moving."""
    # Leave out that the drained node accepts no roles: the user requested that.
    own = {node.name for node in after.nodes() if node.id in leaving}
    why = [message for message in role.placement_reasons if dict(message.params).get("node") not in own]
    return say("no-other-node-can-run", why=to_parameter(why[:MAX_REASONS])) if why else role.information


def _effect(role: Role, later: Role, method: Method, leaves: bool) -> RoleEffect | None:
    """Return the effect on a role; None if there is none."""
    was_running = role.state not in INACTIVE
    is_running = later.state not in INACTIVE
    if was_running and not is_running:
        return RoleEffect.UNWATCHED if later.state is RoleState.UNKNOWN else RoleEffect.STOPS
    is_paused = later.status == RoleStatus.PAUSED_CRITICAL  # until its storage is back
    if was_running and is_paused and role.status != later.status:
        return RoleEffect.STOPS
    if is_running and not was_running:
        return RoleEffect.STARTS
    if later.owner != role.owner:
        return RoleEffect.MOVES
    if leaves:
        return RoleEffect.WAITS if later.status in MOVING_STATUSES else RoleEffect.STAYS
    return RoleEffect.RESTARTS if is_running and method not in (Method.UNKNOWN, Method.LIVE) else None


def _in_progress(before: State, after: State, baseline: State | None, concerned: Collection[str]) -> frozenset[str]:
    """Return the roles that are changing already, with the same result as without the command."""
    if baseline is None:
        return frozenset()
    return frozenset(
        role.id
        for role in before.all(Role)
        if role.type not in INTERNAL_ROLES and role.owner not in concerned
        if (expected := baseline.find(Role, role.id)) and (later := after.find(Role, role.id))
        if (expected.owner, expected.state in INACTIVE) != (role.owner, role.state in INACTIVE)
        if (expected.state in INACTIVE) == (later.state in INACTIVE)
    )


def _was_moving_already(role: Role, after: State, methods: Mapping[str, Method]) -> bool:
    """Return whether the role was moving to that node already, so that the move is not an effect of the command."""
    if not role.target:
        return False
    later = after.find(Role, role.id)
    # Quick migrations and moves always start the role on its target. A live migration does that only if it failed.
    starts_on_target = MOVE_STATUSES.get(role.status) in (Method.QUICK, Method.MOVE)
    as_planned = methods.get(role.id) is not Method.RESTART or starts_on_target
    if later is None or (role.state in INACTIVE) != (later.state in INACTIVE):
        return False
    return role.owner != later.owner == role.target and as_planned


def _method(role: Role, later: Role, effect: RoleEffect, method: Method) -> Method:
    if effect is not RoleEffect.MOVES:
        return Method.UNKNOWN
    # The plan does not contain the beginning of a move that is in progress, but the present status shows its method.
    return Method.OWNER if role.state in INACTIVE else method or MOVE_STATUSES.get(role.status, Method.UNKNOWN)


def _interrupts(outcome: ForecastOutcome) -> bool:
    broken = outcome.method in (Method.QUICK, Method.MOVE, Method.RESTART)
    return outcome.effect is RoleEffect.RESTARTS or (outcome.effect is RoleEffect.MOVES and broken)


def _findings(before: State, after: State, counts: Counter[RoleEffect], interrupted: int) -> Iterator[Message]:
    """Return the messages, worst first."""
    if before.cluster.has_quorum and not after.cluster.has_quorum:
        yield say("forecast-quorum-lost")
    if removed := sorted(before.kinds.get(Role.kind, {}).keys() - after.kinds.get(Role.kind, {}).keys()):
        yield say("forecast-roles-removed", count=len(removed))
    lost = sorted(_in_service(before) - _in_service(after))
    if len(lost) > MAX_NODES_NAMED:
        yield say("forecast-many-nodes-leave", count=len(lost))
    elif lost:
        yield say("forecast-nodes-leave", nodes=",".join(lost))
    messages = (
        (counts[RoleEffect.STOPS], say("forecast-roles-stop", count=counts[RoleEffect.STOPS])),
        (counts[RoleEffect.UNWATCHED], say("forecast-roles-unmonitored", count=counts[RoleEffect.UNWATCHED])),
        (counts[RoleEffect.STAYS], say("forecast-roles-stay", count=counts[RoleEffect.STAYS])),
        (counts[RoleEffect.WAITS], say("forecast-roles-wait", count=counts[RoleEffect.WAITS])),
        (interrupted, say("forecast-roles-interrupted", count=interrupted)),
        (counts[RoleEffect.MOVES], say("forecast-roles-move", count=counts[RoleEffect.MOVES])),
        (counts[RoleEffect.STARTS], say("forecast-roles-start", count=counts[RoleEffect.STARTS])),
    )
    yield from (message for count, message in messages if count)
    if counts and (unread := _with_unknown_memory(before)):
        yield say("forecast-memory-unknown", nodes=listed(unread))
    if after.cluster.has_quorum and after.cluster.survives != before.cluster.survives:
        yield say("forecast-survives", count=after.cluster.survives)


def _afterwards(
    before: State, after: State, leaving: Collection[str], used: Mapping[str, int]
) -> RemainingCluster | None:
    gone = _in_service(before) - _in_service(after)
    concerned = gone | set(leaving)
    if len(concerned) != 1 or not after.cluster.has_quorum:
        return None
    (node,) = concerned
    info = after.cluster
    remaining = (member for member in after.nodes() if member.id != node and member.state in IN_SERVICE)
    sizes = {member: member.memory_mb for member in remaining if member.memory_mb}
    fullest = max(sizes, key=lambda member: used[member.id] / sizes[member], default=None)
    away = info.survives if gone else survives_without(after, node)
    figures = RemainingCluster(info.votes, info.votes_needed, info.survives, away, gone=bool(gone))
    if fullest is None or _with_unknown_memory(before):
        return figures
    return replace(figures, fullest=fullest.name, fullest_used_mb=used[fullest.id], fullest_memory_mb=sizes[fullest])


def _in_service(state: State) -> set[str]:
    return {node.id for node in state.all(Node) if node.state in IN_SERVICE}


def _with_unknown_memory(state: State) -> list[Node]:
    return [node for node in state.nodes() if node.state in IN_SERVICE and node.is_memory_unknown]


def _node_memory(
    before: State, after: State, leaving: Collection[str], later: Mapping[str, int]
) -> Iterator[NodeMemory]:
    if _with_unknown_memory(before):
        return
    now = memory_in_use(before)
    served = _in_service(before)
    serving = _in_service(after)
    show_all = bool(leaving or served - serving) and len(served) <= MAX_MEMORY_ROWS
    for node in before.nodes():
        if node.memory_mb and after.find(Node, node.id):
            out = node.id in served - serving
            if out or later[node.id] != now[node.id] or (show_all and node.id in serving):
                yield NodeMemory(
                    node.id,
                    node.name,
                    node.memory_mb,
                    now[node.id],
                    0 if out else later[node.id],
                    out,
                    node.host_memory_mb,
                )
