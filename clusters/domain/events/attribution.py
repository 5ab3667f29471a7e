"""Finds the operations of the console behind the changes in a cluster's own log, which does not know them."""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain import commands
from clusters.domain.events.narration import MANUAL_FIELDS, operation_reason
from clusters.domain.items import Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import say
from clusters.domain.operations import Operation
from clusters.domain.requests.claims import DRAINING_COMMANDS, changed_by, drained_node, is_setting
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE, LOST
from clusters.domain.values.role_statuses import RoleStatus

BY_PEOPLE = frozenset({Cause.UNKNOWN, Cause.OUTSIDE, Cause.DRAIN})
"""Causes that an operation replaces. A failover during an operation remains a failover."""
OF_EVERYTHING = (commands.StartCluster, commands.StopCluster)
OF_MEMBERSHIP = (*DRAINING_COMMANDS, commands.StartNode)
ON_ITS_WAY = frozenset({
    RoleStatus.STOPPING, RoleStatus.SHUTTING_DOWN, RoleStatus.SAVING, RoleStatus.SAVED, RoleStatus.OFF,
    RoleStatus.OFFLINE, RoleStatus.MOVING, RoleStatus.QUICK_MIGRATING, RoleStatus.STARTING, RoleStatus.RESTORING,
})  # fmt: skip
"""Statuses of a role that is stopped to start on another node. One that is live migrated still has all to lose."""
ARRIVES_WITHIN = timedelta(minutes=15)  # after its last change


class LeavingRoles:
    """The roles that the stop of their node has interrupted in order, until they run again.

    They start on other nodes, which the operation has not claimed, and possibly after its end. Windows calls that a
    failover once the node is down.
    """

    def __init__(self) -> None:
        self._by_role: dict[Key, tuple[Operation, datetime]] = {}

    def attribute(self, transitions: Sequence[Transition], old: State, sent: Sequence[Operation]) -> list[Transition]:
        """Return the transitions of one moment as `with_operations` does, and follow the roles."""
        since = transitions[0].at - ARRIVES_WITHIN
        self._by_role = {key: found for key, found in self._by_role.items() if found[1] >= since}
        leaving = {key: operation for key, (operation, _at) in self._by_role.items()}
        attributed = with_operations(transitions, old, sent, leaving)
        stops = {one.key: one for one in (*leaving.values(), *sent) if isinstance(one.command, DRAINING_COMMANDS)}
        for change in attributed:
            if (change.key.kind, change.what) != (Role.kind, "status"):
                continue
            if change.operation in stops and change.after in ON_ITS_WAY:
                self._by_role[change.key] = stops[change.operation], change.at
            else:
                self._by_role.pop(change.key, None)
        return attributed


def with_operations(
    transitions: Iterable[Transition],
    old: State,
    sent: Sequence[Operation],
    leaving: Mapping[Key, Operation] | None = None,
) -> list[Transition]:
    """Return the transitions, with the operation as the cause where one explains them. `sent` are those that the
    cluster was carrying out at that time. `leaving` are the roles that the stop of their node has interrupted."""
    leaving = leaving or {}
    claimed = {**leaving, **{key: operation for operation in sent for key in changed_by(operation.command, old)}}
    claimed.update((commands.CLUSTER, operation) for operation in sent if isinstance(operation.command, OF_MEMBERSHIP))
    of_all = next((operation for operation in sent if isinstance(operation.command, OF_EVERYTHING)), None)
    attributed = []
    for change in transitions:
        operation = _claimant(change.key, claimed, old) or of_all
        if operation and _explains(operation.command, change, old, leaving):
            reason = operation_reason(operation, change.key)
            attributed.append(replace(change, cause=reason.cause, evidence=reason.evidence, operation=reason.operation))
        else:
            attributed.append(change)
    return attributed


def _claimant(key: Key, claimed: Mapping[Key, Operation], old: State) -> Operation | None:
    item = old.get(key)
    return claimed.get(key) or (claimed.get(Key(Role.kind, item.role)) if isinstance(item, Resource) else None)


def _explains(command: commands.Command, change: Transition, old: State, leaving: Container[Key]) -> bool:
    if not _can_cause(command, change):
        return False
    # Windows can log a node that shuts down as lost.
    is_stopped = change.key == Key(Node.kind, _stopped_node(command)) and change.after == NodeState.DOWN
    return change.cause in BY_PEOPLE or is_stopped or _is_announced_failover(command, change, old, leaving)


def _is_announced_failover(command: commands.Command, change: Transition, old: State, leaving: Container[Key]) -> bool:
    """Return whether a role seems to fail over only because it has left the node that the command stops.

    A Cluster service that stops interrupts all its roles at once, which can be over between two reads. A shutdown
    drains the node first, so a role that still ran there has really lost it.
    """
    item = old.get(change.key)
    role = old.find(Role, item.role) if isinstance(item, Resource) else item
    node = old.find(Node, drained_node(command))
    if not isinstance(role, Role) or node is None or change.evidence != say("node-lost", node=node.name):
        return False
    return key_of(role) in leaving or (isinstance(command, commands.StopNode) and node.state in IN_SERVICE)


def _stopped_node(command: commands.Command) -> str:
    return command.node if isinstance(command, commands.PatchNode) else drained_node(command)


def _can_cause(command: commands.Command, change: Transition) -> bool:
    """A failure during an operation must not look planned: it would open no incident."""
    if is_setting(command.name):
        return (change.key.kind, change.what) in MANUAL_FIELDS
    if change.after == "failed":
        return isinstance(command, commands.SimulateFailure)
    is_node_lost = change.key.kind == Node.kind and change.after in LOST
    if is_node_lost and isinstance(command, commands.PatchNode):
        return change.after == NodeState.DOWN
    if is_node_lost or (change.what, change.after) == ("has_quorum", "false"):
        return isinstance(command, (*DRAINING_COMMANDS, commands.StopCluster))
    return change.what != "has_quorum" or isinstance(command, (*OF_MEMBERSHIP, *OF_EVERYTHING))
