"""Keeps a scheduled run inside its maintenance window. After the window, it only puts nodes back into service."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching.requests import RequestResult, Results, stage_requests
from clustermgr.maintenance.domain.patching.run import NodeWork, Run, time_to_finish
from clustermgr.maintenance.domain.patching.stages import PREPARING, PatchingStage
from clustermgr.maintenance.domain.patching.updates import separated
from clusters.domain.commands import PauseNode
from clusters.domain.commands.latest_start import TOO_LATE
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

MIN_DRAIN_TIME = timedelta(minutes=10)


def planned_time(node_minutes: int, return_minutes: int) -> timedelta:
    """Return how much of the window a node needs."""
    return max(timedelta(minutes=node_minutes), MIN_DRAIN_TIME + time_to_finish(node_minutes, return_minutes))


def without_late_nodes(run: Run, state: State, now: datetime) -> Run:
    """Skip the waiting nodes if they would not end in time, and those that a person has paused."""
    if run.window is None:
        return run
    measured = (work.reached[-1].at - work.reached[0].at for work in run.nodes if work.was_patched)
    needed = max((planned_time(run.window.node_minutes, run.return_minutes), *measured))
    is_late = now + needed > run.window.closes_at
    for work in run.nodes:
        node = state.find(Node, work.node)
        is_paused = node is not None and node.paused
        if work.stage is PatchingStage.WAITING and is_paused and not work.reached:
            why = say("window-node-paused", node=work.node)
            run = run.with_node(replace(work.at(PatchingStage.SKIPPED, now), message=why))
        elif work.stage is PatchingStage.WAITING and is_late:
            run = _left_out(run, work.at(PatchingStage.RETURNING if is_paused else PatchingStage.SKIPPED, now))
        elif is_late and node and is_paused and node.state in IN_SERVICE and _has_failed_early(work, now):
            run = run.with_node(work.at(PatchingStage.RETURNING, now))  # otherwise the run would end before that
    return run


def without_late_restarts(run: Run, results: Results, now: datetime) -> Run:
    """Return the nodes to service for whose restart it is too late. After the window, no roles fail back."""
    if run.window is None or run.latest_restart is None:
        return run
    is_late = now > run.latest_restart
    run = replace(run, fails_back=run.fails_back and now < run.window.closes_at)
    asked = {request.node: results.get(request.token) for request in stage_requests(run)}
    for work in run.nodes:
        result = asked.get(work.node)
        if result and result.is_open:
            continue
        if work.stage in PREPARING and is_late:
            run = _left_out(run, work.at(PatchingStage.RETURNING, now))
        elif work.stage in (PatchingStage.PATCHING, PatchingStage.RESTARTING) and work.node in asked:
            run = _unless_begun(run, work, result, now, is_late=is_late)
    return run


def late_drains(run: Run, results: Results, now: datetime) -> Iterator[str]:
    """Yield the tokens of the open drains that no restart can follow any more."""
    if run.latest_restart and now > run.latest_restart:
        drains = (request.token for request in stage_requests(run) if isinstance(request.command, PauseNode))
        yield from (token for token in drains if token in results and results[token].is_open)


def _unless_begun(run: Run, work: NodeWork, result: RequestResult | None, now: datetime, *, is_late: bool) -> Run:
    if result:
        message, installation = separated(result.message)
        is_late = message.code == TOO_LATE.code
        work = work.with_installation(installation) if installation else work
    if not is_late:
        return run
    # A node that returns directly from its restart counts as patched.
    return _left_out(run, work.at(PatchingStage.WAITING, now).at(PatchingStage.RETURNING, now))


def _has_failed_early(work: NodeWork, now: datetime) -> bool:
    is_new = work.stage is PatchingStage.FAILED and work.since == now and not work.needs_person
    return is_new and work.previous_stage in PREPARING


def _left_out(run: Run, work: NodeWork) -> Run:
    assert run.window
    return replace(run.with_node(work), window=replace(run.window, left_out=(*run.window.left_out, work.node)))
