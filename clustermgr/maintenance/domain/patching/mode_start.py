"""Starts storage maintenance mode between the drain and the restart of a node, where the drain does not do it."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from clustermgr.maintenance.domain.patching import repairs
from clustermgr.maintenance.domain.patching.requests import RequestResult, ask, while_refused
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.storage_mode import ModePhase
from clusters.domain.messages import NOTHING
from clusters.domain.pools.maintenance_mode import needs_maintenance_step
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.requests.out_of_service import restart_refusal
from clusters.domain.state import State


def begun(run: Run, work: NodeWork, state: State, now: datetime, *, is_drained: bool) -> NodeWork:
    """Return the node at its first stage."""
    if needs_maintenance_step(state):
        work = replace(work, storage_mode=replace(work.storage_mode, is_by_drain=False))
        return work.at(PatchingStage.STORAGE_MAINTENANCE if is_drained else PatchingStage.DRAINING, now)
    if has_direct_storage(state):
        work = replace(work, storage_mode=replace(work.storage_mode.at(ModePhase.ON), is_by_drain=True))
    return work.at(run.after_drain if is_drained else PatchingStage.DRAINING, now)


def lacks_mode(work: NodeWork, state: State) -> bool:
    """Return whether the mode must be started first: it was ended after a failure, or an earlier version drained."""
    restarts = work.stage in (PatchingStage.PATCHING, PatchingStage.RESTARTING)
    return restarts and not work.storage_mode.is_on and needs_maintenance_step(state)


def start_mode(
    run: Run, work: NodeWork, state: State, result: RequestResult | None, leaving: Collection[str], now: datetime
) -> NodeWork:
    """Continue a drained node. The `leaving` nodes may restart at any moment."""
    if not work.storage_mode.is_on:
        return _when_ready(run, work, state, leaving, now)
    if result is None:
        return while_refused(run, work, now)
    if result.is_open:
        return work
    if result.message.code == repairs.DEGRADED.code:
        return repairs.refused(work.with_mode(ModePhase.DUE), now)
    work = replace(work, refused_at=None)
    if not result.succeeded:
        return ask(run, work.with_mode(ModePhase.DUE), result.message, now)
    if reason := restart_refusal(state, work.node, leaving):
        return replace(work, message=reason)
    return work.at(run.after_drain, now)


def _when_ready(run: Run, work: NodeWork, state: State, leaving: Collection[str], now: datetime) -> NodeWork:
    if reason := repairs.storage_wait(run, state, work.node, now) or restart_refusal(state, work.node, leaving):
        return work.at(PatchingStage.RETURNING, now) if run.stopping else replace(work, message=reason)
    return replace(work.with_mode(ModePhase.ON), attempt=work.attempt + 1, message=NOTHING)
