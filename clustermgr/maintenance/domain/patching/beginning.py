"""Decides which node of a patching run begins next, and what happens if none can."""

from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching import mode_start, repairs
from clustermgr.maintenance.domain.patching.impacts import beyond_for_node
from clustermgr.maintenance.domain.patching.other_updating import held_back
from clustermgr.maintenance.domain.patching.requests import (
    ask,
)
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.shutdown import NamedMachine, Shutdown
from clustermgr.maintenance.domain.patching.stages import ENDED, IN_WORK, OUT_OF_SERVICE, PatchingStage
from clustermgr.maintenance.domain.patching.tied_machines import plan_for_node
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.verdicts.emptied_nodes import is_emptied
from clusters.domain.verdicts.loses import OutageAnalysis

WITHOUT_RESULT = frozenset({"outcome-unknown", "deadline-passed"})
"""Messages of operations that have ended without a result."""
MAY_RESTART = WITHOUT_RESULT | {"windows-result-unread", "windows-node-still-running"}
"""After these messages, a node that installs Windows updates may still restart at any moment."""
BLOCKED_WITHIN = timedelta(minutes=15)
"""If no waiting node can begin for longer, they count as failed, or the run asks a person."""
MAX_SHUTDOWNS = 2
"""Of one machine in a run. Its node can be taken back to the beginning."""


def begin_next(run: Run, state: State, now: datetime) -> Run:
    """Begin as many waiting nodes as may be in work at once. Each one that cannot begin gets its reason."""
    if any(work.waits_for_migrations for work in run.in_work):  # their target may be the next node
        return run
    in_work = sum(work.stage in IN_WORK or work.has_machines_under_way for work in run.nodes)
    analysis = None
    for work in run.nodes:
        if work.stage is not PatchingStage.WAITING or work.has_machines_under_way:
            continue
        most_at_once = 1 if has_direct_storage(state) else run.at_once  # Microsoft's procedure for pools
        if in_work >= most_at_once:
            break
        analysis = analysis or OutageAnalysis(state)
        machines, plan_refusal = plan_for_node(
            state, work.node, _allowed(run), other_leaving(run, state, work.node), analysis
        )
        reason = repairs.storage_wait(run, state, work.node, now) or plan_refusal
        if machines and not reason:
            reason = _other_stopped_machines(run, work)
        if not reason:
            reason = backups.drain_wait(state, work.node) or beyond_for_node(run, work, machines, state)
        if reason:
            run = run.with_node(replace(work, message=reason))
            continue
        if held := held_back(run, work, state, now):
            return held
        node = state.find(Node, work.node)
        is_empty = node is not None and (is_drained(node) or is_emptied(state, node))  # since before the run
        begun = mode_start.begun(run, work, state, now, is_drained=is_empty and not machines)
        shutdowns = *work.shutdowns, *(Shutdown(machine, now) for machine in machines)
        run = repairs.without_waits(run).with_node(replace(begun, shutdowns=shutdowns))
        in_work = in_work + 1
    return run


def _other_stopped_machines(run: Run, work: NodeWork) -> Message:
    """Return why no machine may be shut down now. It may provide the same service as one that is still off."""
    others = (one for other in run.nodes if other.node != work.node for one in other.shutdowns)
    names = [one.machine.name for one in others if one.is_stopped]
    return say("patching-machine-still-off", machines=", ".join(names)) if names else NOTHING


def _allowed(run: Run) -> list[NamedMachine]:
    earlier = [one.machine for work in run.nodes for one in work.shutdowns]
    return [machine for machine in run.may_shut_down if earlier.count(machine) < MAX_SHUTDOWNS]


def check_progress(run: Run, now: datetime) -> Run:
    """Let nodes fail, or ask about them, if none of them could begin for a while."""
    waiting = [work for work in run.nodes if work.stage is PatchingStage.WAITING]
    if (
        not waiting
        or run.in_work
        or repairs.waiting_node(run)
        or any(work.has_machines_under_way for work in run.nodes)
    ):
        for work in waiting:
            run = run.with_node(replace(work, needs_person=False))
        return replace(run, blocked_since=None)
    run = replace(run, blocked_since=run.blocked_since or now)
    patience = backups.MAX_WAIT if waits_for_backup(run) else BLOCKED_WITHIN
    if now - (run.blocked_since or now) >= patience:
        for work in waiting:
            run = run.with_node(ask(run, work, work.message, now))
    return run


def is_drained(node: Node) -> bool:
    return node.paused and node.drain is DrainState.DRAINED


def leaving_nodes(run: Run, state: State) -> tuple[str, ...]:
    """Return the nodes that may restart at any moment."""
    return tuple(work.node for work in run.nodes if work.stage in OUT_OF_SERVICE or _may_still_restart(work, state))


def _may_still_restart(work: NodeWork, state: State) -> bool:
    """The run continues without a node whose result is unknown. That counts until a person resumes the node."""
    is_unknown = work.message.code in MAY_RESTART | {"patch-command-unknown", "patch-command-too-long"}
    node = state.find(Node, work.node)
    return work.stage is PatchingStage.FAILED and is_unknown and node is not None and node.paused


def other_leaving(run: Run, state: State, node: str) -> tuple[str, ...]:
    return tuple(other for other in leaving_nodes(run, state) if other != node)


def waits_for_backup(run: Run) -> bool:
    if run.paused or run.in_work:
        return False
    return any(
        work.message.code == "waits-for-backup" and work.stage not in ENDED and not work.needs_person
        for work in run.nodes
    )
