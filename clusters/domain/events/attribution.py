"""Finds the operations of the console behind the changes in a cluster's own log, which does not know them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from clusters.domain import commands
from clusters.domain.events.narration import MANUAL_FIELDS, operation_reason
from clusters.domain.items import Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.operations import Operation
from clusters.domain.requests.claims import DRAINING_COMMANDS, changed_by, drained_node, is_setting
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import LOST

BY_PEOPLE = frozenset({Cause.UNKNOWN, Cause.OUTSIDE, Cause.DRAIN})
"""Causes that an operation replaces. A failover during an operation remains a failover."""
OF_EVERYTHING = (commands.StartCluster, commands.StopCluster)
OF_MEMBERSHIP = (*DRAINING_COMMANDS, commands.StartNode)


def with_operations(transitions: Iterable[Transition], old: State, sent: Sequence[Operation]) -> list[Transition]:
    """Return the transitions, with the operation as the cause where one explains them. `sent` are those that the
    cluster was carrying out at that time."""
    claimed = {key: operation for operation in sent for key in changed_by(operation.command, old)}
    claimed.update((commands.CLUSTER, operation) for operation in sent if isinstance(operation.command, OF_MEMBERSHIP))
    of_all = next((operation for operation in sent if isinstance(operation.command, OF_EVERYTHING)), None)
    return [_with_operation(change, _claimant(change.key, claimed, old) or of_all) for change in transitions]


def _claimant(key: Key, claimed: Mapping[Key, Operation], old: State) -> Operation | None:
    item = old.get(key)
    return claimed.get(key) or (claimed.get(Key(Role.kind, item.role)) if isinstance(item, Resource) else None)


def _with_operation(change: Transition, operation: Operation | None) -> Transition:
    if operation is None or not _can_cause(operation.command, change):
        return change
    # Windows can log a node that shuts down as lost.
    is_stopped = change.key == Key(Node.kind, _stopped_node(operation.command)) and change.after == NodeState.DOWN
    if change.cause not in BY_PEOPLE and not is_stopped:
        return change
    reason = operation_reason(operation, change.key)
    return replace(change, cause=reason.cause, evidence=reason.evidence, operation=reason.operation)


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
