"""Pauses a node, and follows the drain with which Windows moves its roles away."""

from collections.abc import Sequence
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE, require, unmet
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.node_failures import note_owner, require_no_failure
from clustermgr.backends.windows.procedures.nodes.backup_drains import drain_between_backups, new_risks, note_backups
from clustermgr.backends.windows.procedures.nodes.failbacks import is_moving, require_member, resume
from clustermgr.backends.windows.procedures.nodes.tested_replicas import drain_with_tests
from clustermgr.backends.windows.procedures.nodes.update_task import leave_restart_to_console, require_task
from clustermgr.backends.windows.reads import Read
from clusters.domain.actions import conditions as when
from clusters.domain.commands import Failback, PauseNode
from clusters.domain.commands.latest_start import late_start_refusal
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import backups
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.recovery import by_priority
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DrainState, NodeState

NODE_PAUSED = 5070  # Win32
DEGRADED = "storage-degraded"
ENDED = "ended"
TO_BE_CANCELLED = "to be cancelled"
MAX_REASONS = 3


@handles(PauseNode)
async def pause_node(run: Run, command: PauseNode) -> Message:
    if command.before_updates:
        await run.step("update task", partial(require_task, run, command.node))
        if command.not_after:
            await leave_restart_to_console(run, "no restart", command.node)
    if command.drain:
        drain = partial(drain_between_backups, run, command, partial(pause, run, command))
        return await drain_with_tests(run, command.node, drain)
    await pause(run, command)
    return NOTHING


async def pause(run: Run, command: PauseNode) -> None:
    """Raises Failed if roles stay although they should leave, or Cancelled. The node is paused then, too."""
    await require(run, lambda state: _refusal(command, state) or new_risks(run, command, state))
    before = run.original(Node, command.node)
    if not command.drain:
        if not before.paused:
            await _pause(run, command.node)
        return
    if not run.has_sent("drain"):
        refuse(late_start_refusal(command, clock.now()))
        run.require_confirmed()  # other calls may have left before a wait for backups
    await note_owner(run, *(role.id for role in run.state.roles_on(command.node)))
    await _begin_drain(run, command, before)
    async with run.cancellable():
        reads = partial(_needed_reads, command.node)
        outcome = await run.wait("drained", Check(partial(_outcome, run, command, before), reads=reads))
    if outcome == TO_BE_CANCELLED:
        # Windows ends a drain only when the node is resumed.
        await resume(run, command.node, Failback.NONE, "cancel")
        await _pause(run, command.node)
        raise Cancelled(say("windows-drain-cancelled"))
    await require_no_failure(run)


def _refusal(command: PauseNode, state: State) -> Message:
    if reason := unmet(state, command.subject, when.node_in_service, when.node_not_draining):
        return reason
    if not command.drain:
        return NOTHING
    target = state.find(Node, command.target)
    if command.target and (target is None or target.state is not NodeState.UP or target.id == command.node):
        return say("target-not-up", node=command.target)
    return unmet(state, command.subject, when.another_member_up)


def _suspend(node: str, **parameters: object) -> Call:
    return Call(pipeline(WsfcKind.NODE, node, "Suspend-ClusterNode", **parameters, Confirm=False), other_than=node)


async def _pause(run: Run, node: str) -> None:
    def is_paused(view: View) -> bool:
        return view.expect(require_member(view, node).paused)

    await run.send("pause", _suspend(node), Check(lambda view: view.item(Node, node).paused, reads=COMPLETE))
    await run.wait("paused", Check(is_paused, reads=COMPLETE))


async def _begin_drain(run: Run, command: PauseNode, before: Node) -> None:
    target = {"TargetNode": run.original(Node, command.target).name} if command.target else {}
    call = _suspend(command.node, Drain=True, **target)

    def has_begun(former: DrainState, view: View) -> bool:
        return view.item(Node, command.node).drain not in (former, DrainState.NONE)

    try:
        await run.send("drain", call, Check(partial(has_begun, before.drain), reads=COMPLETE))
    except Declined as declined:
        if declined.win32 != NODE_PAUSED or not before.paused:
            raise
        # Some versions do not drain a node that is paused already.
        await resume(run, command.node, Failback.NONE, "resume")
        try:
            await run.send("drain again", call, Check(partial(has_begun, DrainState.NONE), reads=COMPLETE))
        except Failed as failed:
            raise Failed(say("windows-drain-failed-after-resume", why=to_parameter([failed.message]))) from failed


def _needed_reads(node: str, state: State) -> Sequence[Read]:
    """The observer follows roles that move. A complete read takes long in a large cluster, so it waits for the end."""
    found = state.find(Node, node)
    is_busy = found and found.drain is DrainState.DRAINING and any(map(is_moving, _staying(state, node)))
    return () if is_busy else COMPLETE


def _staying(state: State, node: str) -> list[Role]:
    return [role for role in state.roles_on(node) if role.type not in INTERNAL_ROLES]


def _outcome(run: Run, command: PauseNode, before: Node, view: View) -> str:
    """Return "" while the drain continues. Until it has begun, the status can be that of an earlier drain."""
    node = require_member(view, command.node)
    staying = _staying(view.state, command.node)
    note_backups(run, staying)
    if node.drain is DrainState.DRAINING or (node.paused and any(map(is_moving, staying))):
        run.remember("has begun", lambda: True)
        share = node.drain_done / node.drain_total if node.drain_total else None
        run.report(say("draining", done=node.drain_done, total=node.drain_total), share)
        return TO_BE_CANCELLED if run.is_cancel_requested else ""
    if node.paused and not staying and node.drain is DrainState.DRAINED:
        return ENDED
    has_begun = run.remembers("has begun") or node.drain not in (before.drain, DrainState.NONE)
    is_settled = view.is_late and node.paused and (not staying or _has_no_place(view.state, command, staying))
    if not view.expect(has_begun or is_settled):
        return ""
    if node.drain is DrainState.FAILED and (view.is_late or before.drain is not DrainState.FAILED):
        is_about_roles = staying and node.information.code != DEGRADED
        raise Failed(_failure(view.state, command, staying) if is_about_roles else node.information)
    if not view.is_late:
        return ""
    if not node.paused:
        raise Cancelled(say("windows-drain-resumed"))
    if staying:
        raise Failed(_failure(view.state, command, staying))
    return ENDED


def _has_no_place(state: State, command: PauseNode, staying: Sequence[Role]) -> bool:
    """Return whether no other node can take one of the roles. A repeated drain then fails between two reads."""
    capacity = Capacity(state)
    return any(_why_no_place(state, role, command.target, capacity) for role in staying)


def _failure(state: State, command: PauseNode, staying: Sequence[Role]) -> Message:
    """Return which roles could not leave, and why the most important ones could not."""
    roles = by_priority(staying)
    capacity = Capacity(state)
    reasons = [
        say("drain-stopped", role=role.id, why=to_parameter([_reason(state, role, command.target, capacity)]))
        for role in roles[:MAX_REASONS]
    ]
    if len(roles) > MAX_REASONS:
        reasons.append(say("windows-drain-more-roles", count=len(roles) - MAX_REASONS))
    return say("windows-drain-stopped", why=to_parameter(reasons))


def _reason(state: State, role: Role, target: str, capacity: Capacity) -> Message:
    """Windows reports no reason for each role, except that its migration has failed."""
    return _why_no_place(state, role, target, capacity) or role.information or say("windows-reason-in-events")


def _why_no_place(state: State, role: Role, target: str, capacity: Capacity) -> Message:
    if locked := backups.move_refusal(role):
        return locked
    if target:
        return placement.refusal(role, target, capacity)
    return placement.rank(state, role.id, {role.owner}, capacity).reason
