"""Evicts a node, if the others keep quorum without it."""

from functools import partial

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View, existing
from clustermgr.backends.windows.acting.endings import Declined, Failed, NoEffect
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE, require
from clustermgr.backends.windows.procedures.stop_gate import gate_in_turn
from clusters.domain.commands import EvictNode
from clusters.domain.editing.quorum_steps import eviction_refusal
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.values.node_states import IN_SERVICE

EVICT_SECONDS = 600.0


@handles(EvictNode)
async def evict_node(run: Run, command: EvictNode) -> Message:
    meant = run.original(Node, command.node)
    gate = await gate_in_turn(run, command)
    await require(
        run, lambda state: say("no-such-object") if _is_gone(state, meant) else eviction_refusal(state, meant.id)
    )
    node = run.remember("before", lambda: existing(run.state, Node, command.node))
    steps = pipeline(WsfcKind.NODE, node.id, "Remove-ClusterNode", Force=True, Wait=0, Confirm=False)
    call = Call(steps, other_than=node.id, once=True, limit_s=EVICT_SECONDS, gate=gate)
    is_cleared = node.state in IN_SERVICE
    try:
        await run.send("evict", call, Check(partial(_has_begun, node), reads=COMPLETE))
    except Declined:
        # The cmdlet also fails if it has evicted the node, and then cannot reach it to remove its configuration.
        if not _is_gone((await run.read(*COMPLETE)).state, node):
            raise
        is_cleared = False
    await run.wait("end", Check(partial(_has_ended, node, run.timing.join_s), reads=COMPLETE))
    return NOTHING if is_cleared else say("windows-evicted-node-not-cleared", name=node.name)


def _is_gone(state: State, node: Node) -> bool:
    """Windows gives the id of an evicted node to the next new one."""
    found = state.find(Node, node.id)
    return found is None or found.name != node.name


def _has_begun(before: Node, view: View) -> bool:
    """The node's roles leave first, and then the node."""
    if _is_gone(view.state, before):
        return True
    node = view.item(Node, before.id)
    has_left = before.state in IN_SERVICE and node.state not in IN_SERVICE
    return has_left or (node.drain is DrainState.DRAINING and before.drain is not DrainState.DRAINING)


def _has_ended(node: Node, limit_s: float, view: View) -> bool:
    if _is_gone(view.state, node):
        return True
    if view.state.cluster.has_quorum is False:
        raise Failed(say("quorum-lost"))
    if view.waited_s >= limit_s and view.item(Node, node.id).drain is not DrainState.DRAINING:
        raise NoEffect
    return False
