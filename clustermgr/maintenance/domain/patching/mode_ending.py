"""Ends the storage maintenance mode of each node that no longer needs it, whatever has happened to the run.

Drives that stay in the mode keep every volume degraded. So this also continues while the run is held or stopping.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching.repairs import WAITS
from clustermgr.maintenance.domain.patching.requests import NEVER_SENT, RequestResult, Results, ending_token
from clustermgr.maintenance.domain.patching.run import RESTORED, NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import ENDED, PatchingStage
from clustermgr.maintenance.domain.patching.storage_mode import ModePhase, StorageMode
from clusters.domain.items import Node
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.pools.maintenance_mode import drives_in_maintenance, needs_maintenance_step
from clusters.domain.pools.settling import settling
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

MAX_RETRY_MINUTES = 15
WITHOUT_RESTART = frozenset({
    NEVER_SENT, "overdue-not-sent", "cancelled-before-start", "patch-command-failed", "pool-needs-node",
    "windows-call-lost", "windows-updates-failed", "windows-updates-remain", "windows-updates-cancelled",
    "windows-update-task-error", "windows-update-task-failed",
})  # fmt: skip
"""After these failures, no restart of the node is under way."""


def follow_modes(run: Run, state: State, results: Results, now: datetime) -> Run:
    for number, work in enumerate(run.nodes):
        if work.storage_mode.is_open or (work.storage_mode.is_by_drain and _stays_drained(run, work)):
            mode = _follow(run, number, state.find(Node, work.node), results, now)
            run = run.with_node(replace(work, storage_mode=mode))
        elif _has_begun_after_backup(run, work, state):
            run = run.with_node(work.with_mode(ModePhase.DUE))
    return run


def with_due_resumes(run: Run, state: State, now: datetime) -> Run:
    """Resume the nodes whose pause holds up the repair that the run needs. One that is yet to restart begins again.

    A failed node that may still restart keeps the run open, until a person resumes it.
    """
    for work in run.nodes:
        if not run.is_held and _holds_up_repair(work, state):
            waiting = work if work.stage in ENDED else work.at(PatchingStage.WAITING, now)
            mode = replace(work.storage_mode.at(ModePhase.DUE), is_by_drain=True)
            run = run.with_node(replace(waiting, storage_mode=mode, message=work.message))
    return run


def with_unreachable_modes(run: Run) -> Run:
    """Return the run of a cluster that does not respond. A user can then end it although a mode is open."""
    for work in run.nodes:
        if work.storage_mode.is_open and work.stage in ENDED:
            problem = say("patching-mode-unreachable", node=work.node)
            run = run.with_node(replace(work, storage_mode=replace(work.storage_mode, problem=problem)))
    return run


def not_ended(work: NodeWork, why: Message) -> StorageMode:
    return replace(work.storage_mode, problem=say("patching-mode-not-ended", node=work.node, why=to_parameter([why])))


def without_rights(run: Run, why: Message) -> Run:
    """Return the run whose user may request nothing more. If that keeps drives out of the pool, it returns them."""
    if run.is_held:  # its message may say that a node can still restart
        return run
    for work in run.nodes:
        if work.stage is PatchingStage.RETURNING and work.storage_mode.phase is ModePhase.OFF:
            mode = replace(work.storage_mode.at(ModePhase.DUE), is_by_drain=True)
            run = run.with_node(replace(work, storage_mode=mode))
    return replace(run, paused=True, is_held=any(work.storage_mode.is_open for work in run.nodes), message=why)


def nodes_left_to_person(run: Run) -> set[str]:
    """Return the nodes whose mode the run may have started, and does not follow."""
    phases = (ModePhase.LEFT, ModePhase.UNUSED) if run.message == RESTORED else (ModePhase.LEFT,)
    return {work.node for work in run.nodes if work.storage_mode.phase in phases}


def _holds_up_repair(work: NodeWork, state: State) -> bool:
    mode, node = work.storage_mode, state.find(Node, work.node)
    if mode.is_open or mode.is_by_drain or work.needs_person or node is None or node.state not in IN_SERVICE:
        return False
    # A hold takes a node back from its restart to its drain, and the drain then waits for the repair.
    was_taken_back = work.stage is PatchingStage.WAITING and work.previous_stage is PatchingStage.DRAINING
    is_still_drained = was_taken_back and node.paused and mode.phase is ModePhase.OFF
    if (work.stage is PatchingStage.STORAGE_MAINTENANCE or is_still_drained) and work.message.code == WAITS:
        storage = settling(state)
        return bool(storage.jobs) and not storage.is_repairing
    has_failed = work.stage is PatchingStage.FAILED and work.message.code != "patching-ended-early"
    return has_failed and mode.phase is ModePhase.OFF


def _has_begun_after_backup(run: Run, work: NodeWork, state: State) -> bool:
    if run.message != RESTORED or work.storage_mode.phase is not ModePhase.UNUSED or work.stage in ENDED:
        return False
    return needs_maintenance_step(state) and bool(drives_in_maintenance(state, work.node))


def _follow(run: Run, number: int, node: Node | None, results: Results, now: datetime) -> StorageMode:
    work = run.nodes[number]
    mode = work.storage_mode
    if node is None:
        return mode.at(ModePhase.LEFT)
    if any(result.is_open for token, result in results.items() if token.startswith(f"{number}-")):
        return mode
    if mode.phase is ModePhase.ENDING and (result := results.get(ending_token(number, work))):
        return _after(work, result, now)
    if mode.is_by_drain and _stays_drained(run, work):
        return mode.at(ModePhase.ON)
    if mode.is_by_drain and node.state in IN_SERVICE and not node.paused:
        return mode.at(ModePhase.OFF)
    if mode.is_on:
        return mode if not mode.is_by_drain and _needs_mode(run, work, node) else mode.at(ModePhase.DUE)
    return _when_due(run, work, node, now)


def _when_due(run: Run, work: NodeWork, node: Node, now: datetime) -> StorageMode:
    mode = work.storage_mode
    if node.state not in IN_SERVICE:
        return replace(mode, phase=ModePhase.DUE, problem=say("patching-mode-unreachable", node=node.id))
    if mode.is_by_drain and _may_restart(run, work):  # roles could move to a resumed node
        return replace(mode, phase=ModePhase.DUE, problem=say("patching-mode-until-resumed", node=node.id))
    if mode.phase is ModePhase.ENDING or (mode.retry_at and now < mode.retry_at):
        return mode
    ending = replace(mode, phase=ModePhase.ENDING) if mode.retry_at else mode.at(ModePhase.ENDING)
    return replace(ending, attempt=mode.attempt + 1)


def _after(work: NodeWork, result: RequestResult, now: datetime) -> StorageMode:
    mode = work.storage_mode
    if result.succeeded or result.message.code == NEVER_SENT:
        return mode.at(ModePhase.OFF if result.succeeded else ModePhase.DUE)
    pause = timedelta(minutes=min(mode.attempt, MAX_RETRY_MINUTES))
    return replace(not_ended(work, result.message), phase=ModePhase.DUE, retry_at=now + pause)


def _needs_mode(run: Run, work: NodeWork, node: Node) -> bool:
    if work.needs_person or (node.state in IN_SERVICE and not node.paused):
        return False
    if work.stage is PatchingStage.STORAGE_MAINTENANCE:
        return not run.is_held
    return work.stage in (PatchingStage.DRAINED, PatchingStage.PATCHING, PatchingStage.RESTARTING)


def _stays_drained(run: Run, work: NodeWork) -> bool:
    """Return whether the steps of the node, or the decision of a person, will resume it."""
    if work.stage in (PatchingStage.DRAINING, PatchingStage.RETURNING):
        return not run.is_held
    return work.stage in (PatchingStage.DRAINED, PatchingStage.PATCHING, PatchingStage.RESTARTING)


def _may_restart(run: Run, work: NodeWork) -> bool:
    if run.message == RESTORED:
        return True
    was_told_to = work.stage is PatchingStage.FAILED and work.previous_stage is not PatchingStage.DRAINING
    return was_told_to and not work.has_left and work.message.code not in WITHOUT_RESTART
