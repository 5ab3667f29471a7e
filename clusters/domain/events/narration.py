"""Derives events and causes from changes, for clusters that keep no log of their own.

A cause needs evidence: an operation of the console, a failed node or resource, or a setting that only people change.
Otherwise it is UNKNOWN.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import PauseNode, SetResource, SetRole, role_settings
from clusters.domain.incidents.lost_quorum import runs_only_corosync
from clusters.domain.incidents.orderly_stops import NODE_REMOVED, SERVICE_STOPPED
from clusters.domain.items import ClusterInfo, Item, Network, Node, Resource, Role, VolumeAccess, Witness
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason, Level, LogEntry, Transition, field_text
from clusters.domain.messages import Message, say
from clusters.domain.observing.changes import ItemChange
from clusters.domain.operations import Operation
from clusters.domain.requests.claims import changed_by
from clusters.domain.state import State
from clusters.domain.states import (
    NODE_OUT_OF_SERVICE,
    REDIRECTED_ACCESS,
    REDIRECTED_BY_DESIGN,
    AccessState,
    DrainState,
    NetworkState,
    NodeState,
    ResourceState,
    RoleState,
    WitnessState,
)
from clusters.domain.values.node_states import IN_SERVICE, LOST
from clusters.domain.values.registries import Registry
from clusters.domain.values.role_statuses import RoleStatus

RECORDED_FIELDS: Registry[str, tuple[str, ...]] = Registry(
    {
        "cluster": ("has_quorum", "forced", "current_host"),
        "node": ("state", "paused", "drain"),
        "network": ("state",),
        "disk": ("state", "owner", "use"),
        "access": ("state",),
        "witness": ("state",),
        "role": ("owner", "status", *role_settings.RECORDED),
        "resource": ("state",),
    }
)
"""The fields whose changes are recorded, by kind. `vms` adds its own."""

MANUAL_FIELDS = frozenset({("node", "paused"), ("role", "priority"), ("disk", "use")})
"""Fields that only administrators change. Without an operation of the console, they were changed outside it."""


UNKNOWN = ChangeReason(Cause.UNKNOWN, say("no-evidence"))
SETTING_COMMANDS = (SetRole, SetResource)
"""Commands that can move a role, but never stop it."""


def transitions(
    old: State, changes: Sequence[ItemChange], operations: Iterable[Operation], at: datetime
) -> tuple[Transition, ...]:
    """Return the transitions with causes. `operations` are open, or ended since the last observation."""
    # Of several operations on an object, the latest one caused the present change.
    claimed = {key: operation for operation in operations for key in changed_by(operation.command, old)}
    info = next((change.after for change in changes if isinstance(change.after, ClusterInfo)), None)
    info = info or old.find(ClusterInfo, "self")
    failures = replace(_failures(changes), quorum=info is None or info.has_quorum is not False)
    return tuple(transition for change in changes for transition in _transitions(change, failures, claimed, at))


@dataclass(frozen=True, slots=True)
class Failures:
    """Failures that can explain changes: names of lost nodes by id, names of failed resources by role, and quorum."""

    lost: dict[str, str]
    failed: dict[str, str]
    quorum: bool = True


def _failures(changes: Sequence[ItemChange]) -> Failures:
    """Return the failures among these changes. Computed once for all roles."""
    lost: dict[str, str] = {}
    failed: dict[str, str] = {}
    for change in changes:
        before = change.before
        after = change.after
        if isinstance(after, Node) and isinstance(before, Node) and after.state is not before.state:
            if after.state in LOST:
                lost[after.id] = after.name
        elif isinstance(after, Resource):
            states = [item.state for item in (before, after) if isinstance(item, Resource)]
            if ResourceState.FAILED in states:
                failed.setdefault(after.role, after.name)
    return Failures(lost, failed)


def _transitions(
    change: ItemChange, failures: Failures, claimed: dict[Key, Operation], at: datetime
) -> Iterator[Transition]:
    # A new or deleted object has no changed fields.
    if change.before is None or change.after is None:
        return
    for what in RECORDED_FIELDS.get(change.key.kind, ()):
        old = getattr(change.before, what)
        new = getattr(change.after, what)
        if old != new and (before := field_text(old)) != (after := field_text(new)):
            reason = _reason(change, what, failures, claimed)
            yield Transition(at, change.key, what, before, after, reason.cause, reason.evidence, reason.operation)


def _reason(change: ItemChange, what: str, failures: Failures, claimed: dict[Key, Operation]) -> ChangeReason:
    """Return the first cause with evidence: an operation, a person, a lost node, a failed resource."""
    operation = claimed.get(change.key) or claimed.get(Key("role", getattr(change.after, "role", "")))
    if operation is not None and not (_stops(change, what) and isinstance(operation.command, SETTING_COMMANDS)):
        return operation_reason(operation, change.key)
    # Before the failures: the loss of a node moves roles, but changes no settings.
    if (change.key.kind, what) in MANUAL_FIELDS:
        return ChangeReason(Cause.OUTSIDE, say("not-requested-in-console"))
    if isinstance(change.before, Role) and isinstance(change.after, Role):
        return _role_reason(change.before, change.after, failures)
    return UNKNOWN


def _stops(change: ItemChange, what: str) -> bool:
    """Return whether this change of a field belongs to a role that has just stopped or failed."""
    before = change.before
    after = change.after
    if not isinstance(before, Role) or not isinstance(after, Role) or (Role.kind, what) in MANUAL_FIELDS:
        return False
    return after.state in INACTIVE and after.state is not before.state


def operation_reason(operation: Operation, key: Key) -> ChangeReason:
    """Return the operation as the reason. Roles that move during a drain have the cause DRAIN, not USER."""
    drained = isinstance(operation.command, PauseNode) and key.kind == Role.kind
    evidence = say("requested-in-console", action=operation.command.name)
    return ChangeReason(Cause.DRAIN if drained else Cause.USER, evidence, operation.key)


def _role_reason(before: Role, after: Role, failures: Failures) -> ChangeReason:
    if _is_manual(before, after):
        return ChangeReason(Cause.OUTSIDE, say("not-requested-in-console"))
    if not failures.quorum and after.state in INACTIVE:
        return ChangeReason(Cause.CLUSTER, say("quorum-lost"))
    # The node comes first, because its resources fail with it.
    lost = failures.lost.get(before.owner)
    if lost:
        return ChangeReason(Cause.FAILOVER, say("node-lost", node=lost))
    failed = failures.failed.get(before.id, "")
    if failed and before.owner != after.owner:
        return ChangeReason(Cause.FAILOVER, say("resource-failed", resource=failed))
    # A role that stays on its node was restarted. A successful restart is only visible as the end of the failure.
    if failed or (before.state is RoleState.FAILED and after.state is not RoleState.FAILED):
        return ChangeReason(Cause.RESTART, say("resource-failed", resource=failed))
    return UNKNOWN


def _is_manual(before: Role, after: Role) -> bool:
    """Return whether only an administrator can have caused the change: started, stopped or paused the role."""
    requested = before.persistent_online is not after.persistent_online
    unwanted = not after.persistent_online and after.state in (RoleState.OFFLINE, RoleState.PENDING)
    return requested or unwanted or RoleStatus.PAUSED in (before.status, after.status)


RECOVERY_TIME = timedelta(minutes=15)
"""A role that gets an owner within this time after a failure gets it because of that failure."""


def is_unexplained_return(transition: Transition) -> bool:
    """Return whether a role without an owner has one again, for an unknown cause."""
    return transition.what == "owner" and not transition.before and transition.cause is Cause.UNKNOWN


def explained_by_loss(transition: Transition, after: str, cause: Cause, evidence: Message) -> Transition:
    """Return the transition with the cause of the role's previous one, if a failure left the role without an owner."""
    is_loss = not after and cause in (Cause.FAILOVER, Cause.RESTART)
    return replace(transition, cause=cause, evidence=evidence) if is_loss else transition


# --- events ---

Event = tuple[int, Level, dict[str, str]]

NODE_EVENTS: dict[NodeState, tuple[int, Level]] = {
    NodeState.DOWN: (1135, Level.CRITICAL),
    NodeState.QUARANTINED: (1672, Level.CRITICAL),
    NodeState.ISOLATED: (1673, Level.WARNING),
}
NETWORK_EVENTS: dict[NetworkState, tuple[int, Level]] = {
    NetworkState.DOWN: (1130, Level.ERROR),
    NetworkState.FAILED: (1130, Level.ERROR),
    NetworkState.PARTITIONED: (1129, Level.ERROR),
    NetworkState.UNREACHABLE: (1126, Level.WARNING),
    NetworkState.UP: (1131, Level.INFORMATION),
}
ACCESS_EVENTS: dict[AccessState, tuple[int, Level]] = {
    AccessState.PAUSED: (5120, Level.WARNING),
    AccessState.BLOCK_REDIRECTED: (5121, Level.INFORMATION),
    AccessState.FILE_SYSTEM_REDIRECTED: (5136, Level.WARNING),
    AccessState.UNAVAILABLE: (5142, Level.ERROR),
}
ROLE_EVENTS: dict[RoleState, tuple[int, Level]] = {
    RoleState.ONLINE: (1201, Level.INFORMATION),
    RoleState.OFFLINE: (1204, Level.INFORMATION),
    RoleState.PARTIAL: (1205, Level.ERROR),
    RoleState.FAILED: (1205, Level.ERROR),
}


def entries(changes: Iterable[ItemChange], at: datetime) -> tuple[LogEntry, ...]:
    """Return the cluster events for these changes, with the event ids of Windows."""
    return tuple(
        LogEntry(at, level, code, change.key, tuple(sorted(params.items())), params.get("node", ""))
        for change in changes
        if change.before is not None and change.after is not None
        for code, level, params in _events(change.before, change.after)
    )


def not_logged(derived: Iterable[LogEntry], log: Iterable[LogEntry]) -> Iterator[LogEntry]:
    """Return the derived events that the backend's log lacks. A node that has left in order was not removed."""
    logged = {(entry.code, entry.subject) for entry in log}
    logged |= {(NODE_REMOVED, subject) for code, subject in logged if code == SERVICE_STOPPED}
    return (entry for entry in derived if (entry.code, entry.subject) not in logged)


def _events(before: Item, after: Item) -> Iterator[Event]:
    match before, after:
        case Node(), Node():
            yield from _node_events(before, after)
        # Also if quorum was unknown (None): it is often lost together with the coordinator.
        case ClusterInfo(), ClusterInfo() if before.has_quorum is not False and after.has_quorum is False:
            has_members = (after.votes_present or not after.votes) and not runs_only_corosync(after)
            if has_members:  # otherwise no node runs that could have lost it
                yield 1177, Level.CRITICAL, {"cluster": after.name}
        case ClusterInfo(), ClusterInfo() if after.has_quorum and before.has_quorum is False:
            yield 1061, Level.INFORMATION, {"cluster": after.name}
        case Resource(), Resource() if _became(before.state, after.state, ResourceState.FAILED):
            yield 1069, Level.ERROR, {"resource": after.name, "role": after.role}
        case Role(), Role() if before.state is not after.state and after.state in ROLE_EVENTS:
            code, level = ROLE_EVENTS[after.state]
            yield code, level, {"role": after.name, "node": after.owner}
        case Network(), Network() if before.state is not after.state and after.state in NETWORK_EVENTS:
            code, level = NETWORK_EVENTS[after.state]
            yield code, level, {"network": after.name}
        case VolumeAccess(), VolumeAccess() if _is_new_trouble(before, after):
            code, level = ACCESS_EVENTS[after.state]
            yield code, level, {"disk": after.disk, "node": after.node}
        case Witness(), Witness() if _became(before.state, after.state, WitnessState.FAILED):
            yield 1558, Level.WARNING, {"witness": after.name}
        case _:
            return


def _node_events(before: Node, after: Node) -> Iterator[Event]:
    params = {"node": after.name}
    if before.state is not after.state:
        if after.state in NODE_EVENTS:
            yield (*NODE_EVENTS[after.state], params)
        # A node that returns from isolation becomes a member again without joining (R02).
        elif before.state is NodeState.ISOLATED and after.state in IN_SERVICE:
            yield 1680, Level.INFORMATION, params
        elif before.state not in IN_SERVICE and after.state in IN_SERVICE:
            yield 1062, Level.INFORMATION, params
    if _became(before.drain, after.drain, DrainState.FAILED):
        yield 1677, Level.ERROR, params


def _became(before: object, after: object, what: object) -> bool:
    return after is what and before is not what


def _is_new_trouble(before: VolumeAccess, after: VolumeAccess) -> bool:
    if after.reason == NODE_OUT_OF_SERVICE:
        return False
    is_by_design = after.state in REDIRECTED_ACCESS and after.reason in REDIRECTED_BY_DESIGN
    return before.state is not after.state and after.state in ACCESS_EVENTS and not is_by_design
