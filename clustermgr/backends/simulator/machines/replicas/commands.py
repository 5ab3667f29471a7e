"""Pauses, resumes and resynchronizes replications, and begins and ends test failovers."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.machines.lookup import refusal
from clustermgr.backends.simulator.machines.replicas import failover_tests, states
from clustermgr.backends.simulator.machines.replicas.readiness import Readiness
from clustermgr.backends.simulator.roles import role_commands
from clustermgr.backends.simulator.roles.companions import machine_under_test
from clustermgr.backends.simulator.roles.role_commands import by_user
from clusters.domain.actions import conditions as when
from clusters.domain.commands import Command, StartRole
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.replication import ReplicationMode, ReplicationState
from vms.domain.commands.replication import (
    PauseReplication,
    ResumeReplication,
    Resynchronize,
    StartTestFailover,
    StopTestFailover,
)
from vms.domain.replicas import rules


@handles(PauseReplication, ResumeReplication, Resynchronize)
def change_state(engine: Engine, key: str, command: PauseReplication | ResumeReplication | Resynchronize) -> None:
    reason = _refusal(engine, command)
    role = engine.facts.role(command.role)
    if reason or role.replication is None or rules.is_reached(type(command), role):
        engine.finish(key, reason)
        return
    is_primary = role.replication_mode is ReplicationMode.PRIMARY
    if not role.replication.interval_s:
        reason = say("replication-not-read")
    elif isinstance(command, PauseReplication):
        is_resyncing = role.replication.state is ReplicationState.RESYNCING
        states.force(engine, role.id, ReplicationState.RESYNC_PAUSED if is_resyncing else ReplicationState.PAUSED)
    elif is_primary and not states.is_connected(engine, role, Readiness(engine.facts)):
        reason = say("replica-server-unreachable", server=role.replication.replica_server)
    elif isinstance(command, Resynchronize):
        states.force(engine, role.id, ReplicationState.RESYNCING)
    else:
        states.force(engine, role.id, states.sending_state(engine, role.id))
    engine.finish(key, reason)


@handles(StartTestFailover)
def start_test(engine: Engine, key: str, command: StartTestFailover) -> None:
    """Create the test machine unless it exists. The task ends when it is running."""
    reason = _refusal(engine, command)
    if not reason and not rules.is_reached(StartTestFailover, engine.facts.role(command.role)):
        with engine.caused_by(by_user(key)):
            reason = failover_tests.start_refusal(engine, command.role) or failover_tests.create(engine, command.role)
    test = machine_under_test(engine.facts, engine.facts.role(command.role))
    if reason or test is None:
        engine.finish(key, reason)
    else:
        role_commands.start(engine, key, StartRole(test.id))


@handles(StopTestFailover)
def stop_test(engine: Engine, key: str, command: StopTestFailover) -> None:
    test = machine_under_test(engine.facts, engine.facts.role(command.role))
    reason = _refusal(engine, command) or (refusal(engine, test.id) if test else NOTHING)
    if not reason:
        with engine.caused_by(by_user(key)):
            failover_tests.delete(engine, command.role)
    engine.finish(key, reason)


def _refusal(engine: Engine, command: Command) -> Message:
    role = engine.facts.role(command.subject.id)
    reason = refusal(engine, role.id, when.owner_in_service)
    return reason or (NOTHING if rules.is_reached(type(command), role) else rules.refusal(type(command), role))
