"""When the commands for a replication are possible. Menus, requests and backends all ask here."""

from clusters.domain.commands import Command
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.replication import IN_FAILOVER, RECEIVING, Replication, ReplicationMode, ReplicationState
from vms.domain.commands.replication import (
    PauseReplication,
    ResumeReplication,
    Resynchronize,
    StartTestFailover,
    StopTestFailover,
)

SIDES = (ReplicationMode.PRIMARY, *RECEIVING)
SENDING = (ReplicationState.INITIAL, ReplicationState.REPLICATING, ReplicationState.RESYNCING)
PAUSED = (ReplicationState.PAUSED, ReplicationState.RESYNC_PAUSED)
OUT_OF_SYNC = (ReplicationState.NEEDS_RESYNC, ReplicationState.RESYNC_PAUSED)
INCOMPLETE = (ReplicationState.READY_FOR_INITIAL, ReplicationState.INITIAL)
GOAL_STATES: dict[type[Command], tuple[ReplicationState, ...]] = {
    PauseReplication: PAUSED,
    ResumeReplication: SENDING,
    Resynchronize: (ReplicationState.RESYNCING, ReplicationState.REPLICATING),
}


def refusal(command: type[Command], role: Role) -> Message:
    """Return why this kind of command is not possible for the role now, or NOTHING."""
    replication = role.replication
    if role.replication_mode is ReplicationMode.TEST_REPLICA:
        return say("not-on-test-machine")
    if role.replication_mode not in SIDES:
        return say("not-replicated")
    if replication is None or replication.state is ReplicationState.UNKNOWN:
        return say("replication-not-read")
    if replication.state in IN_FAILOVER:
        return say("real-failover-in-progress")
    if command in (StartTestFailover, StopTestFailover):
        if role.replication_mode not in RECEIVING:
            return say("only-on-replica")
        return _test_refusal(command, replication)
    if command is Resynchronize and role.replication_mode is not ReplicationMode.PRIMARY:
        return say("only-on-primary")
    return _change_refusal(command, replication.state)


def is_reached(command: type[Command], role: Role) -> bool:
    """Return whether the role is already as this kind of command would leave it."""
    replication = role.replication
    if replication is None:
        return False
    if command in GOAL_STATES:
        return replication.state in GOAL_STATES[command]
    return refusal(command, role).code in ("test-failover-in-progress", "no-test-failover")


def _change_refusal(command: type[Command], state: ReplicationState) -> Message:
    if command is PauseReplication:
        if state in PAUSED:
            return say("replication-is-paused")
        return NOTHING if state in SENDING else say("replication-sends-nothing")
    if command is Resynchronize:
        return NOTHING if state in OUT_OF_SYNC else say("no-resynchronization-needed")
    if state in OUT_OF_SYNC:
        return say("resynchronization-needed")
    return NOTHING if state in (ReplicationState.PAUSED, ReplicationState.ERROR) else say("replication-is-not-paused")


def _test_refusal(command: type[Command], replication: Replication) -> Message:
    if replication.interval_s is None:
        return say("replication-not-read")
    if command is StopTestFailover:
        return NOTHING if replication.test else say("no-test-failover")
    if replication.test:
        return say("test-failover-in-progress")
    return say("replica-is-incomplete") if replication.state in INCOMPLETE else NOTHING
