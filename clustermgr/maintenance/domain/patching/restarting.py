"""Follows the shutdowns of a run, and starts each machine again as soon as its node is in service."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching.requests import (
    ACCEPTED_WITHIN,
    NEVER_SENT,
    RequestResult,
    Results,
    shutdown_token,
)
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.shutdown import UNSEEN, Shutdown, ShutdownPhase
from clustermgr.maintenance.domain.patching.stages import ENDED, OUT_OF_SERVICE, PatchingStage
from clustermgr.maintenance.domain.patching.tied_machines import not_shut_down
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, say
from clusters.domain.observing.identities import identity_of
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.domain.values.traits import Trait

RUNS_WITHIN = timedelta(minutes=5)
"""After a start that has failed, the cluster may still start the machine on another node."""
SLOW_GUEST = timedelta(minutes=20)
"""A guest that has not shut down in time is watched for so long. If it stops after all, the run starts it."""


def follow_shutdowns(run: Run, state: State, results: Results, now: datetime) -> Run:
    for number, work in enumerate(run.nodes):
        if any(one.may_be_off for one in work.shutdowns):
            found = (results.get(shutdown_token(number, place, one)) for place, one in enumerate(work.shutdowns))
            followed = (
                _follow(run, work, one, state, result, now) for one, result in zip(work.shutdowns, found, strict=True)
            )
            run = run.with_node(_skipped_if_refused(work, tuple(followed), now))
    return run


def with_unreachable_machines(run: Run) -> Run:
    """Return the run of a cluster that does not respond. A user can then end it although a machine is off."""
    gives_up = any(decided.decision == "end" for decided in run.decisions)
    for work in run.nodes:
        if run.stopping and work.stage in ENDED:
            unseen = (replace(one, problem=UNSEEN) if one.is_open else one for one in work.shutdowns)
            run = run.with_node(replace(work, shutdowns=tuple(one.given_up() if gives_up else one for one in unseen)))
    return run


def left_off(run: Run) -> Iterator[Shutdown]:
    """Yield the machines that may be off, and that the run does not start unless a person helps."""
    waits = run.has_ended or run.is_held or (run.paused and bool(run.message))
    for work in run.nodes:
        yield from (one for one in work.shutdowns if one.may_be_off and (waits or work.needs_person or one.problem))


def _skipped_if_refused(work: NodeWork, shutdowns: tuple[Shutdown, ...], now: datetime) -> NodeWork:
    """A guest is never turned off, so its node cannot be patched."""
    pairs = zip(work.shutdowns, shutdowns, strict=True)
    refused = [new for old, new in pairs if old.phase is ShutdownPhase.STOPPING and _keeps_running(new)]
    work = replace(work, shutdowns=shutdowns)
    if not refused or work.stage is not PatchingStage.DRAINING:
        return work
    why = not_shut_down(refused[0].machine.name, refused[0].problem)
    return replace(work.at(PatchingStage.SKIPPED, now), message=why)


def _keeps_running(shutdown: Shutdown) -> bool:
    was_never_asked = shutdown.phase is ShutdownPhase.DROPPED and bool(shutdown.problem)
    return was_never_asked or shutdown.phase is ShutdownPhase.NOT_STOPPED


def _follow(
    run: Run, work: NodeWork, shutdown: Shutdown, state: State, result: RequestResult | None, now: datetime
) -> Shutdown:
    role = state.find(Role, shutdown.machine.role)
    if not shutdown.may_be_off or (result and result.is_open):
        return shutdown
    if role is None:
        return _missing(shutdown, result, now)
    if identity_of(state, role.id) not in ("", shutdown.machine.identity):
        return shutdown.at(ShutdownPhase.DROPPED, now)
    if shutdown.problem == UNSEEN:
        shutdown = replace(shutdown, problem=NOTHING)
    return _follow_role(run, work, shutdown, role, state, result, now)


def _missing(shutdown: Shutdown, result: RequestResult | None, now: datetime) -> Shutdown:
    """A role can be missing from one observation. If it returns, the run still starts it."""
    if shutdown.phase is ShutdownPhase.STOPPING and result is None:
        return shutdown.at(ShutdownPhase.DROPPED, now)
    if shutdown.phase is ShutdownPhase.STOPPING and result and not result.succeeded:
        return shutdown.at(ShutdownPhase.NOT_STOPPED, now, result.message)
    if shutdown.phase is ShutdownPhase.NOT_STOPPED and now - shutdown.since < SLOW_GUEST:
        return shutdown
    if shutdown.phase is ShutdownPhase.OFF:
        return replace(shutdown, problem=UNSEEN)
    return shutdown.at(ShutdownPhase.OFF, now, UNSEEN)


def _follow_role(
    run: Run, work: NodeWork, shutdown: Shutdown, role: Role, state: State, result: RequestResult | None, now: datetime
) -> Shutdown:
    if result and result.message.code == NEVER_SENT:
        return shutdown.at(shutdown.phase, now)
    if shutdown.phase is ShutdownPhase.STOPPING:
        return _stopping(work, shutdown, role, result, now)
    if shutdown.phase is ShutdownPhase.NOT_STOPPED:
        return _not_stopped(shutdown, role, now)
    if role.state is RoleState.ONLINE:
        return shutdown.at(ShutdownPhase.RUNNING, now)
    if shutdown.phase is ShutdownPhase.OFF:
        return _off(run, work, shutdown, role, state, now)
    return _returning(shutdown, result, now)


def _stopping(work: NodeWork, shutdown: Shutdown, role: Role, result: RequestResult | None, now: datetime) -> Shutdown:
    if result:
        is_off = role.state is RoleState.OFFLINE or (result.succeeded and role.state is not RoleState.ONLINE)
        return (
            shutdown.at(ShutdownPhase.OFF, now)
            if is_off
            else shutdown.at(ShutdownPhase.NOT_STOPPED, now, result.message)
        )
    if work.stage is not PatchingStage.DRAINING or role.state is RoleState.OFFLINE:
        return shutdown.at(ShutdownPhase.DROPPED, now)  # whoever has stopped it decides about its start
    return shutdown.at(ShutdownPhase.DROPPED, now, shutdown.problem) if _is_refused(shutdown, now) else shutdown


def _not_stopped(shutdown: Shutdown, role: Role, now: datetime) -> Shutdown:
    if role.state is RoleState.OFFLINE:
        return shutdown.at(ShutdownPhase.OFF, now)
    return shutdown.at(ShutdownPhase.DROPPED, now, shutdown.problem) if now - shutdown.since >= SLOW_GUEST else shutdown


def _off(run: Run, work: NodeWork, shutdown: Shutdown, role: Role, state: State, now: datetime) -> Shutdown:
    node = state.find(Node, work.node)
    if work.stage in OUT_OF_SERVICE or run.is_held:
        return replace(shutdown, problem=NOTHING)
    if node is None or node.state is not NodeState.UP or node.paused:
        return replace(shutdown, problem=say("patching-node-out-of-service", node=work.node))
    is_away = role.owner != work.node and Trait.PLACES_CONTINUOUSLY not in state.cluster.traits
    return shutdown.at(ShutdownPhase.MOVING_BACK if is_away else ShutdownPhase.STARTING, now)


def _returning(shutdown: Shutdown, result: RequestResult | None, now: datetime) -> Shutdown:
    has_ended = result is not None or _is_refused(shutdown, now)
    if has_ended and shutdown.phase is ShutdownPhase.MOVING_BACK:
        return shutdown.at(ShutdownPhase.STARTING, now)
    if has_ended and shutdown.phase is ShutdownPhase.STARTING and now - shutdown.since >= RUNS_WITHIN:
        return shutdown.at(ShutdownPhase.NOT_STARTED, now, result.message if result else shutdown.problem)
    return shutdown


def _is_refused(shutdown: Shutdown, now: datetime) -> bool:
    return bool(shutdown.problem) and now - shutdown.since >= ACCEPTED_WITHIN
