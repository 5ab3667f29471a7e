"""Continues a patching run: which node begins, and what each one waits for.

The run stops no node if the cluster would lose its quorum, and drains none whose roles no other node could take. A run
that is late waits for a person.
"""

from dataclasses import replace
from datetime import datetime, timedelta
from fractions import Fraction

from clustermgr.maintenance.domain.patching import mode_start, repairs, window
from clustermgr.maintenance.domain.patching.beginning import (
    MAY_RESTART,
    WITHOUT_RESULT,
    begin_next,
    check_progress,
    is_drained,
    other_leaving,
    waits_for_backup,
)
from clustermgr.maintenance.domain.patching.lateness import held_for_delay, is_late, noted_as_active
from clustermgr.maintenance.domain.patching.migrating import follow_migrations, with_departures, with_returns
from clustermgr.maintenance.domain.patching.mode_ending import follow_modes, with_due_resumes, with_unreachable_modes
from clustermgr.maintenance.domain.patching.requests import (
    NEVER_SENT,
    RequestResult,
    Results,
    ask,
    lasting_objection,
    requests,
    stage_requests,
    while_refused,
)
from clustermgr.maintenance.domain.patching.restarting import follow_shutdowns, with_unreachable_machines
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import ENDED, IN_WORK, PREPARING, PatchingStage
from clustermgr.maintenance.domain.patching.updates import separated
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import hypervisors
from clusters.domain.pools.maintenance_mode import needs_maintenance_step
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.requests.out_of_service import refusal, restart_refusal
from clusters.domain.state import State
from clusters.domain.values.impact import MORE_THAN_CONFIRMED
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.emptied_nodes import keeps_only_offline_roles

LEAVES_WITHIN = timedelta(minutes=3)
"""A node that a person or the patch command has patched and that is still in service after this time needs no
restart."""
REFUSES_LOGONS = "windows-refuses-after-restart"
"""The message of a restart after which the node is in service, but does not let the console in."""
MAY_REFUSE_LOGONS = frozenset({REFUSES_LOGONS, "windows-node-still-running"})
"""An operation that has missed the outage needs a logon to learn of the restart."""
MAX_FAILED_SHARE = Fraction(1, 3)
"""An unattended run pauses when so many of its nodes have failed."""


def continue_run(run: Run, state: State, results: Results, now: datetime) -> Run:
    """Return the run after everything that has happened. `now` is cluster time."""
    if now < run.begins_at:
        return run
    after = _advance(run, state, results, now)
    does_nothing = after.has_ended or (_is_at_rest(run) and _is_at_rest(after))
    if is_late(run, now, state.cluster.speed) and not does_nothing:
        return _advance(held_for_delay(run), state, results, now)
    return noted_as_active(after, now) if _is_at_work(after, results) else after


def continue_unseen(run: Run, state: State, results: Results, now: datetime) -> Run:
    """Return the run of a cluster that does not respond. `state` is the last known one."""
    if is_late(run, now, state.cluster.speed) and not _is_at_rest(run):
        run = held_for_delay(run)
    return with_unreachable_machines(with_unreachable_modes(_without_pending_restarts(run, results, now)))


def _without_pending_restarts(run: Run, results: Results, now: datetime) -> Run:
    """If the run is held, take back the restarts that are not requested yet. Their nodes pass all checks again."""
    pending = {request.node for request in stage_requests(run) if request.token not in results}
    for work in run.nodes:
        if run.is_held and work.node in pending and work.stage in (PatchingStage.PATCHING, PatchingStage.RESTARTING):
            run = run.with_node(work.at(PatchingStage.DRAINING, now))
    return run


def _is_at_rest(run: Run) -> bool:
    """Return whether the run waits for a person, and does nothing meanwhile."""
    is_busy = any(work.stage in IN_WORK and not work.waits_for_person for work in run.nodes)
    is_busy = is_busy or any(work.has_machines_under_way for work in run.nodes)
    return not is_busy and (run.paused or any(work.waits_for_person for work in run.nodes))


def _is_at_work(run: Run, results: Results) -> bool:
    if repairs.waiting_node(run) or waits_for_backup(run):
        return not run.is_held
    is_open = any(results[request.token].is_open for request in requests(run) if request.token in results)
    is_open = is_open or (not run.is_held and any(work.waits_for_migrations for work in run.in_work))
    return is_open or any(work.stage is PatchingStage.RESTARTING and not work.needs_person for work in run.nodes)


def _advance(run: Run, state: State, results: Results, now: datetime) -> Run:
    run = repairs.with_time_limit(_advance_nodes(run, state, results, now), state, now)
    run = with_departures(run, state, results, now)
    return with_due_resumes(follow_modes(run, state, results, now), state, now)


def _advance_nodes(run: Run, state: State, results: Results, now: datetime) -> Run:
    run = _without_pending_restarts(window.without_late_restarts(run, results, now), results, now)
    run = follow_shutdowns(run, state, results, now)
    run = follow_migrations(run, state, results, now)
    for number, work in enumerate(run.nodes):
        after = _continue(run, work, state, results, now)
        run = run.with_node(after)
        # Otherwise the last node would stay paused, or a machine would stay off while the next node begins.
        if after.stage is PatchingStage.FAILED and (run.has_ended or any(one.is_open for one in after.shutdowns)):
            run = run.with_node(_continue(run, after, state, results, now))
        if work.stage in IN_WORK and after.stage in ENDED and after.has_left:
            run = _paused_if_refusing(run, number, results)
    run = follow_shutdowns(window.without_late_nodes(run, state, now), state, results, now)
    failed = [work for work in run.nodes if work.has_failed]
    too_many = len(failed) >= len(run.nodes) * MAX_FAILED_SHARE and len(failed) > run.accepted_failures
    if run.unattended and not run.paused and too_many:
        run = replace(run, paused=True, message=say("patching-too-many-failed", count=len(failed)))
    if (
        run.paused
        or run.stopping
        or any(work.needs_person and work.stage is PatchingStage.FAILED for work in run.nodes)
    ):
        return run
    run = begin_next(run, state, now)
    return run if run.paused else check_progress(run, now)


def _paused_if_refusing(run: Run, number: int, results: Results) -> Run:
    """Pause after a node that refuses logons, also if unattended: the next may be the last one that accepts them."""
    if run.paused or run.stopping or run.has_ended:
        return run
    for token, result in results.items():
        if token.startswith(f"{number}-{PatchingStage.RESTARTING}-") and result.message.code in MAY_REFUSE_LOGONS:
            return replace(run, paused=True, message=result.message)
    return run


def _continue(run: Run, work: NodeWork, state: State, results: Results, now: datetime) -> NodeWork:
    node = state.find(Node, work.node)
    if node is None:
        has_ended = work.stage in ENDED
        return work if has_ended else _failed(run, work, say("patching-node-removed", node=work.node), now)
    if work.waits_for_migrations:
        return work
    token = next((request.token for request in stage_requests(run) if request.node == work.node), "")
    result = (results.get(token) or lasting_objection(work, now)) if token else None
    is_up = node.state in IN_SERVICE
    if token and result is None and is_up and mode_start.lacks_mode(work, state):
        return work.at(PatchingStage.STORAGE_MAINTENANCE, now)
    if result and result.message.code == NEVER_SENT:
        return replace(work, attempt=work.attempt + 1)
    if work.stage is PatchingStage.STORAGE_MAINTENANCE and is_up and not node.paused:
        return work.at(PatchingStage.WAITING, now)  # a user has resumed it, so roles may be running on it
    return _continue_stage(run, work, node, state, result, now)


def _continue_stage(
    run: Run, work: NodeWork, node: Node, state: State, result: RequestResult | None, now: datetime
) -> NodeWork:
    is_up = node.state in IN_SERVICE
    match work.stage:
        case PatchingStage.DRAINING if not (work.needs_person or run.is_held or work.waits_for_guests):
            return _drain(run, work, node, state, result, now)
        case PatchingStage.STORAGE_MAINTENANCE if not work.needs_person and not run.is_held:
            return mode_start.start_mode(run, work, state, result, other_leaving(run, state, node.id), now)
        case PatchingStage.DRAINED:
            return _wait_for_person(run, work.observed(is_up, now), node, state, now)
        case PatchingStage.PATCHING if not work.needs_person:
            return _patch(run, work, node, result, now)
        case PatchingStage.RESTARTING:
            return _restart(run, work.observed(is_up, now), node, result, now)
        case PatchingStage.RETURNING if not work.needs_person:
            return _return(run, work, node, state, result, now)
        case PatchingStage.REPAIRING:
            return repairs.follow_repair(run, work, state, now)
        # It came back late, or its drain failed in an unattended run: roles may run there again.
        case PatchingStage.FAILED if is_up and node.paused and _may_return(run, work) and not hypervisors.is_down(node):
            return work.at(PatchingStage.RETURNING, now)
    return work


def _may_return(run: Run, work: NodeWork) -> bool:
    if work.message.code == "patching-ended-early":
        return False
    was_draining = work.previous_stage in PREPARING
    return work.message.code == "patching-node-not-returned" if work.has_left else run.unattended and was_draining


def _drain(run: Run, work: NodeWork, node: Node, state: State, result: RequestResult | None, now: datetime) -> NodeWork:
    others = other_leaving(run, state, node.id)
    if result is None:  # not accepted yet, and maybe never
        reason = repairs.storage_wait(run, state, node.id, now) or refusal(state, node.id, others)
        return replace(work.at(PatchingStage.WAITING, now), message=reason) if reason or is_drained(node) else work
    if result.is_open:
        return work
    if result.message.code == repairs.DEGRADED.code:
        return repairs.refused(work.at(PatchingStage.WAITING, now), now)
    work = replace(work, refused_at=None)
    if not (result.succeeded or keeps_only_offline_roles(state, node)):
        return ask(run, work, result.message, now)
    # After the run was stopped, nobody has to patch the node any more.
    if run.after_drain is PatchingStage.DRAINED and (run.stopping or not has_direct_storage(state)):
        return work.at(PatchingStage.RETURNING if run.stopping else PatchingStage.DRAINED, now)
    if not node.paused:
        return work.at(PatchingStage.WAITING, now)  # a user has resumed it, so roles may be running on it
    if needs_maintenance_step(state):
        return work.at(PatchingStage.STORAGE_MAINTENANCE, now)
    if work.storage_mode.is_ending:  # the node is about to be resumed
        return work
    if reason := restart_refusal(state, node.id, others):
        return replace(work, message=reason)
    return work.at(run.after_drain, now)


def _wait_for_person(run: Run, work: NodeWork, node: Node, state: State, now: datetime) -> NodeWork:
    """A stopped run waits only for the return of its node, which a user may have resumed already."""
    if work.is_patched:
        return work.at(PatchingStage.RESTARTING, now)
    if run.stopping and node.state in IN_SERVICE and not node.paused:
        return _resumed(run, work.at(PatchingStage.RETURNING, now), state, now)
    return work


def _patch(run: Run, work: NodeWork, node: Node, result: RequestResult | None, now: datetime) -> NodeWork:
    """Follow the patch command. After a success, the node may be restarting already, or do so within minutes."""
    is_up = node.state in IN_SERVICE
    if result is None and is_up and not node.paused:
        return work.at(PatchingStage.WAITING, now)  # a user has resumed it, so roles may be running on it
    if result is None:
        return while_refused(run, work, now)
    message, installation = separated(result.message)
    if installation:
        work = replace(work.with_installation(installation), message=message)
    if result.is_open:
        return work
    if result.succeeded:
        restarting = work.at(PatchingStage.RESTARTING, now).observed(is_up, now)
        if installation:  # the command has followed the restarts itself
            return restarting.at(PatchingStage.RETURNING, now)
        return restarting
    why = say("patch-command-unknown", node=node.id) if message.code in WITHOUT_RESULT else message
    if work.installation and message.code in MAY_RESTART:  # it stays in work, also in an unattended run
        return replace(work, needs_person=True, message=why)
    return ask(run, work, why, now)


def _return(
    run: Run, work: NodeWork, node: Node, state: State, result: RequestResult | None, now: datetime
) -> NodeWork:
    if result and result.message.code == MORE_THAN_CONFIRMED and run.fails_back and not work.against_failback:
        why = say("patching-without-failback", why=dict(result.message.params)["why"])
        return replace(work, against_failback=why, attempt=work.attempt + 1, message=NOTHING)
    if result and not result.is_open:
        return _resumed(run, work, state, now) if result.succeeded else ask(run, work, result.message, now)
    if result:
        return work
    if node.state not in IN_SERVICE:
        return _fail_if_late(run, work.observed(is_up=False, now=now), now)
    return work if node.paused else _resumed(run, work, state, now)  # a user has resumed it


def _resumed(run: Run, work: NodeWork, state: State, now: datetime) -> NodeWork:
    work = with_returns(run, work, state, now)
    return work if work.waits_for_migrations else repairs.after_return(work, state, now)


def _restart(run: Run, work: NodeWork, node: Node, result: RequestResult | None, now: datetime) -> NodeWork:
    waited = now - (work.since or now)
    is_up = node.state in IN_SERVICE
    if work.needs_person and not work.has_left:
        return work
    if run.restarts and not result and not work.has_left and not node.paused:
        return work.at(PatchingStage.WAITING, now)  # a user has resumed it, so roles may be running on it
    if run.restarts and result and (result.succeeded or result.message.code == REFUSES_LOGONS):
        work = replace(work, has_left=True)  # the restart may be too short to be seen
    if result and not result.is_open and not result.succeeded and not work.has_left:
        return ask(run, work, result.message, now)
    if is_up and (work.has_left or (not run.restarts and waited >= LEAVES_WITHIN)):
        if hypervisors.is_down(node):  # it may start later than the cluster, or the updates have broken it
            return _fail_if_late(run, replace(work, message=hypervisors.remark_of(node)), now)
        return work.at(PatchingStage.RETURNING, now)
    return _fail_if_late(run, work, now)


def _fail_if_late(run: Run, work: NodeWork, now: datetime) -> NodeWork:
    if now - (work.since or now) >= timedelta(minutes=run.return_minutes):
        return _failed(run, work, say("patching-node-not-returned", node=work.node), now)
    return work


def _failed(run: Run, work: NodeWork, message: Message, now: datetime) -> NodeWork:
    return replace(work.at(PatchingStage.FAILED, now), message=message, needs_person=not run.unattended)
