"""Shuts down or restarts the operating system of a node. The connection ends, so the result is that the node leaves."""

from collections.abc import Sequence
from datetime import datetime
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, Gate, step
from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Failed, Unknown
from clustermgr.backends.windows.acting.handlers import TemporarySetting, handles
from clustermgr.backends.windows.acting.journal import LEFT
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.temporary import TemporaryChange
from clustermgr.backends.windows.history.records import OPERATIONAL
from clustermgr.backends.windows.procedures.backup_waits import read_node
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.node_failures import Position, read_joins
from clustermgr.backends.windows.procedures.nodes.drains import pause
from clustermgr.backends.windows.procedures.nodes.failbacks import require_member, resume
from clustermgr.backends.windows.procedures.nodes.membership import has_left, is_member, is_running, searching
from clustermgr.backends.windows.procedures.nodes.tested_replicas import drain_with_tests
from clustermgr.backends.windows.procedures.remaining_nodes import LOGON_REFUSALS, require_remaining_nodes
from clustermgr.backends.windows.procedures.stop_gate import gate_in_turn, require_only_roles, require_proof
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.commands import Failback, PatchNode, PauseNode, ResumeNode, SetStorageMaintenance, ShutDownNode
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import backups
from clusters.domain.requests.announced_stops import machines_of, movable_roles
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.values.node_states import IN_SERVICE

SLOWER = 10  # than other calls, a shutdown shows that it has begun: other services stop first


async def _end_pause(run: Run, change: TemporaryChange) -> None:
    view = await run.read(*COMPLETE)
    if view.state.find(Node, change.subject) and require_member(view, change.subject).paused:
        await resume(run, change.subject, Failback.NONE, "resume")


def _can_be_resumed(state: State, identity: str) -> bool:
    node = state.find(Node, identity)
    return node is None or node.state in IN_SERVICE


PAUSE = TemporarySetting(
    "pause",
    restore=_end_pause,
    is_ready=_can_be_resumed,
    like=ResumeNode,
    is_replaced_by=lambda command: isinstance(command, PauseNode | PatchNode | SetStorageMaintenance),
)


@handles(ShutDownNode, temporary=PAUSE)
async def shut_down_node(run: Run, command: ShutDownNode) -> Message:
    node = run.original(Node, command.node)
    gate = await gate_in_turn(run, command)
    others = run.remember("others", lambda: [n for n in run.state.nodes() if n.state in IN_SERVICE and n.id != node.id])
    if not run.has_sent("call") and await run.step("needs drain", lambda: _needs_drain(run, command)):
        await _drain(run, node, command.not_after)
    position = await run.step("log", lambda: read_joins(run, node, 0))
    is_accepted = await send_shutdown(run, "call", node, gate, restart=command.restart)
    await run.step(LEFT, lambda: _wait_until_gone(run, node, others, position, is_accepted=is_accepted))
    if not command.restart:
        return NOTHING
    run.report(say("node-restarts"))
    left_at = clock.monotonic()
    await run.wait("returned", searching(lambda view: _has_returned(run, view, node, left_at)))
    await _wait_for_logon(run, node)
    return NOTHING


async def _wait_for_logon(run: Run, node: Node) -> None:
    """Wait while the node refuses logons. Raises Failed if that lasts, which pauses a patching run."""
    end = clock.monotonic() + run.timing.join_s
    other_failures = 0  # the first may be that of a session from before the restart
    refusal = NOTHING
    while other_failures < 2 and clock.monotonic() < end:
        try:
            await run.query(Call((Read(Part.LOG, log=OPERATIONAL).step,), node=node.id))
        except Declined:  # after a logon
            return
        except Failed as failed:
            if failed.message.code in LOGON_REFUSALS:
                refusal = failed.message
            elif not refusal:
                other_failures += 1
            await run.pause(run.timing.longest_check_s)
        else:
            return
    if refusal:
        raise Failed(say("windows-refuses-after-restart", node=node.id, why=to_parameter([refusal])))


async def _needs_drain(run: Run, command: ShutDownNode) -> bool:
    """Raises Failed if a drain would not be enough."""
    await run.search()
    roles = movable_roles(run.state, command)
    if not any(machine.role in roles for machine in machines_of(run.state)):
        return False
    await require_remaining_nodes(run, command)
    await require_only_roles(run, command)
    if command.needs_proof:
        await require_proof(run, command.node)
    else:
        await read_node(run, command.node)
    # A shutdown does not wait: nobody expects it hours later.
    refuse(backups.refusal(backups.holding_node(run.state, command.node)))
    return True


async def _drain(run: Run, node: Node, not_after: datetime | None) -> None:
    """Windows would drain the node itself, but then shut down also if a machine could not leave.

    The node is paused afterwards only if it was before.
    """

    async def drain() -> tuple[bool, Message]:
        """The result is stored: after a restart, the node may be resumed already."""
        try:
            await drain_with_tests(run, node.id, partial(pause, run, PauseNode(node.id, not_after=not_after)))
        except (Cancelled, Failed) as ended:
            return isinstance(ended, Cancelled), ended.message
        return False, NOTHING

    change = TemporaryChange(PAUSE.name, node.id)
    if not node.paused:
        run.mark_temporary(change, "drain")
    is_cancelled, failure = await run.step("drain before the shutdown", drain)
    if run.remember("resumes", lambda: _is_paused_by_drain(run, node)):
        async with run.restoring(change):
            await resume(run, node.id, Failback.NONE, "resume after the drain")
    if is_cancelled or run.is_cancel_requested:
        raise Cancelled(say("windows-shutdown-cancelled", node=node.id))
    if failure:
        raise Failed(say("windows-shutdown-needs-drain", node=node.id, why=to_parameter([failure])))


def _is_paused_by_drain(run: Run, before: Node) -> bool:
    node = run.state.find(Node, before.id)
    return run.has_sent("drain") and not before.paused and bool(node and node.paused and node.state in IN_SERVICE)


async def send_shutdown(run: Run, name: str, node: Node, gate: Gate, *, restart: bool) -> bool:
    """Return whether Windows has answered. It often ends the connection before."""
    steps = step("Restart-Computer" if restart else "Stop-Computer", Force=True, Confirm=False), NO_OUTPUT
    try:
        await run.send(name, Call(steps, node=node.id, once=True, gate=gate))
    except Unknown:
        if node.state not in IN_SERVICE:
            raise
        return False
    return True


async def _wait_until_gone(
    run: Run, node: Node, others: Sequence[Node], position: Position | None, *, is_accepted: bool
) -> None:
    """Wait until the node has left. If the console has missed that, the node's log says that it has joined again.

    The time limits begin again when the node has drained its roles, which can take hours.
    """
    drained_s = 0.0
    read_at = clock.monotonic()
    while not _is_gone(view := await run.search(), node, others):
        newer = await read_joins(run, node, position[0]) if position and is_running(view) else None
        if newer and newer[1]:
            return
        position = newer or position
        present = view.item(Node, node.id)
        waited_s = view.waited_s - drained_s
        if present.drain is DrainState.DRAINING:
            done = present.drain_done
            total = present.drain_total
            drained_s = view.waited_s
            run.report(say("draining", done=done, total=total), done / total if total else None)
        elif newer and not is_accepted and waited_s >= SLOWER * run.timing.unanswered_s:
            raise Failed(say("windows-call-lost"))
        elif is_running(view) and waited_s >= run.timing.restart_s:
            raise Unknown(say("windows-node-still-running", node=node.id))
        else:
            run.report(say("node-shuts-down"))
        await run.pause_after_search(view, clock.monotonic() - read_at)
        read_at = clock.monotonic()


def _is_gone(view: View, node: Node, others: Sequence[Node]) -> bool:
    """If the others do not respond either, the console may only have lost its own connection."""
    return has_left(view, node) or (not is_running(view) and all(has_left(view, other) for other in others))


def _has_returned(run: Run, view: View, node: Node, left_at: float) -> bool:
    if not is_member(view, node) and clock.monotonic() - left_at >= run.timing.restart_s:
        raise Failed(say("node-not-returned", node=node.id, minutes=round(run.timing.restart_s / 60)))
    return is_member(view, node)
