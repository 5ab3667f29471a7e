"""Starts the Cluster service on one node or on all. The nodes respond also while no cluster runs."""

import asyncio
from functools import partial

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, step
from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import Declined, Failed, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.win32_reasons import OF_THE_CLUSTER
from clustermgr.backends.windows.procedures.nodes.membership import (
    START_SECONDS,
    has_left,
    is_member,
    is_running,
    searching,
    start_service,
    stop_service,
)
from clustermgr.backends.windows.procedures.stop_gate import require_idle_service
from clusters.domain.commands import StartCluster, StartNode
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.states import NodeState

STARTED = "started"
JOINED = "joined"
WAITING = "waiting"
MAX_REASONS = 3


@handles(StartNode)
async def start_node(run: Run, command: StartNode) -> Message:
    node = run.original(Node, command.node)
    if await run.wait("before", searching(lambda view: _before_start(view, command, node))) == JOINED:
        return NOTHING
    await _start(run, command, node)
    run.report(say("windows-node-joining"))
    outcome = await run.wait("end", searching(lambda view: _after_start(run, view, command, node)))
    return say("windows-node-waits-for-quorum", node=node.id) if outcome == WAITING else NOTHING


def _before_start(view: View, command: StartNode, node: Node) -> str:
    if command.force_quorum and is_running(view):
        raise Failed(say("already-quorum"))
    if is_running(view) and view.item(Node, node.id).state is NodeState.QUARANTINED and not command.clear_quarantine:
        raise Failed(say("node-quarantined"))
    return JOINED if is_member(view, node) else STARTED


async def _start(run: Run, command: StartNode, node: Node) -> None:
    options = {
        "ForceQuorum": command.force_quorum,
        "PreventQuorum": command.prevent_quorum and not command.force_quorum,
        "ClearQuarantine": command.clear_quarantine,
    }
    if not any(options.values()):
        await start_service(run, node)
        return
    if (command.force_quorum or command.prevent_quorum) and not await _stop_for_option(run, command, node):
        return

    def is_settled(view: View) -> bool:
        return is_running(view) if command.force_quorum else is_member(view, node)

    switches = [name for name, is_on in options.items() if is_on]
    steps = step("Start-ClusterNode", **dict.fromkeys(switches, True), Wait=0), NO_OUTPUT
    try:
        await run.send("start", Call(steps, node=node.id, limit_s=START_SECONDS), searching(is_settled))
    except Declined as refusal:
        if refusal.win32 in OF_THE_CLUSTER:
            raise
        # The service may have been stopped for this call, so the node must not be left without a way to start it.
        why = to_parameter([refusal.message])
        cmdlet = " -".join(("Start-ClusterNode", *switches))
        if command.force_quorum:
            raise Failed(say("windows-force-quorum-on-node", why=why, node=node.id, cmdlet=cmdlet)) from refusal
        raise Failed(say("windows-start-on-node", why=why, node=node.id, cmdlet=cmdlet)) from refusal


async def _stop_for_option(run: Run, command: StartNode, node: Node) -> bool:
    """Stop the service: one that already waits for quorum would not get the option. Return whether to start it.

    The cluster may have formed meanwhile, above all while the console was off. Forcing quorum would then split it.
    """
    gate = None if command.force_quorum else partial(require_idle_service, run, node.id)  # that dialog announces it
    # A lost call is sent again unless the node is a member: one that waits for quorum looks like a stopped one.
    await stop_service(run, node, searching(lambda view: is_member(view, node)), gate=gate)
    has_quorum, has_joined = await run.wait("stopped", searching(lambda v: (is_running(v), is_member(v, node))))
    if command.force_quorum and has_quorum:
        if not has_joined:
            await start_service(run, node)
        raise Failed(say("already-quorum"))
    return not has_joined


def _after_start(run: Run, view: View, command: StartNode, node: Node) -> str:
    """Without a running cluster, the node has done its part when it waits for the others."""
    if is_member(view, node):
        return JOINED
    may_wait = not is_running(view) and not command.force_quorum and has_left(view, node)
    if may_wait and view.waited_s >= run.timing.form_s:
        return WAITING
    if view.waited_s >= run.timing.join_s:
        raise Failed(say("windows-node-not-joined", node=node.id))
    return ""


@handles(StartCluster)
async def start_cluster(run: Run, command: StartCluster) -> Message:
    """Like `Start-Cluster`, it succeeds when there is quorum, also if some nodes cannot be started."""
    (nodes,) = await run.wait("stopped nodes", searching(lambda view: (_to_start(view),)))
    reasons = await asyncio.gather(*(_try_to_start(run, node) for node in nodes))
    started = [node for node, reason in zip(nodes, reasons, strict=True) if not reason]
    why = to_parameter([*filter(None, reasons)][:MAX_REASONS])
    if nodes and not started:
        raise Failed(say("windows-no-node-started", why=why))

    def has_ended(view: View) -> bool:
        members = sum(is_member(view, node) for node in started)
        run.report(say("windows-nodes-joining", done=members, total=len(started)), members / (len(started) or 1))
        is_over = view.waited_s >= run.timing.join_s
        if is_over and not is_running(view):
            raise Failed(say("windows-cluster-not-formed", why=why))
        return is_running(view) and (is_over or members == len(started))

    await run.wait("end", searching(has_ended))
    missing = [node.id for node in nodes if not is_member(View(run.state), node)]
    return say("windows-nodes-not-joined", nodes=",".join(missing), why=why) if missing else NOTHING


def _to_start(view: View) -> tuple[Node, ...]:
    """A quarantine ends only on request for that node."""
    return tuple(node for node in view.state.nodes() if node.state is NodeState.DOWN or not is_running(view))


async def _try_to_start(run: Run, node: Node) -> Message:
    """Return why the service could not be started, or NOTHING."""
    try:
        await start_service(run, node)
    except (Failed, Unknown) as ended:
        return ended.message
    return NOTHING
