"""Keeps the ordinary commands from harming a replica or a test failover."""

from clusters.domain.actions.permits import role_of
from clusters.domain.commands import BringOnline, Command, MoveRole, RemoveRole, StartRole
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.replicas import is_waiting_replica
from clusters.domain.state import State
from clusters.domain.values.replication import RECEIVING, ReplicationMode, ReplicationState
from vms.domain import commands
from vms.domain.replicas.failover_tests import replica_under_test

STARTS = frozenset({StartRole, BringOnline})
MOVES = frozenset({MoveRole, commands.LiveMigrate, commands.QuickMigrate})
CHANGE_DISKS = frozenset({commands.CreateCheckpoint, commands.ApplyCheckpoint, commands.DeleteCheckpoint})
END_TEST = frozenset({commands.DeleteMachine, commands.RemoveMachine, RemoveRole, commands.MoveStorage})
GUARDED = frozenset[type]({*STARTS, *MOVES, *CHANGE_DISKS, *END_TEST})


def refusal(state: State, command: type, key: Key) -> Message:
    """Return why the replication of the object forbids this kind of command, or NOTHING."""
    role = role_of(state, key) if command in GUARDED else None
    if role is None or not role.replication_mode:
        return NOTHING
    if command in STARTS:
        return _to_start(role) if starts_machine(state, command, key) else NOTHING
    if command in CHANGE_DISKS:
        return say("replica-disks-stay") if is_waiting_replica(role) else NOTHING
    if replica := replica_under_test(state, role):
        return _to_move(state, replica) if command in MOVES else say("test-failover-in-progress")
    is_deleted = command is commands.DeleteMachine and role.replication_mode in RECEIVING
    return say("replica-is-not-deleted") if is_deleted else NOTHING


def starts_machine(state: State, command: type, key: Key) -> bool:
    """Return whether this kind of command starts the machine of a role, and not only another of its resources."""
    if command not in STARTS:
        return False
    resource = state.get(key)
    return not isinstance(resource, Resource) or resource.type == "virtual-machine"


def settings_refusal(state: State, command: Command) -> Message:
    """Return why a replica or test machine cannot get these devices, or NOTHING."""
    if not isinstance(command, commands.SetMachine) or (role := state.find(Role, command.role)) is None:
        return NOTHING
    if is_waiting_replica(role) and command.detached_disks:
        return say("replica-disks-stay")
    switches = (*dict(command.switches).values(), *(adapter.switch for adapter in command.new_adapters))
    if role.replication_mode is ReplicationMode.TEST_REPLICA and any(switches):
        return say("test-machine-stays-disconnected")
    return NOTHING


def _to_start(role: Role) -> Message:
    if is_waiting_replica(role):
        return say("replica-starts-after-failover")
    is_prepared = role.replication and role.replication.state is ReplicationState.PREPARED
    return say("real-failover-in-progress") if is_prepared else NOTHING


def _to_move(state: State, replica: Role) -> Message:
    """Two that are already on different nodes may move, so that they can come together again."""
    test = replica.replication.test if replica.replication else None
    role = state.find(Role, test.role) if test else None
    return NOTHING if role and role.owner != replica.owner else say("test-stays-with-replica")
