"""Stops the Cluster service on one node or on all.

These calls are never sent twice: a service that runs after a lost answer may have been started again on purpose.
"""

from collections.abc import Collection

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import NoEffect, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import require
from clustermgr.backends.windows.procedures.nodes.membership import (
    STOP_SECONDS,
    has_left,
    is_running,
    searching,
    stop_service,
)
from clustermgr.backends.windows.procedures.stop_gate import gate_in_turn
from clusters.domain.commands import StopCluster, StopNode
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.domain.values.node_states import IN_SERVICE

UNANSWERED = "unanswered"
NOTE_UNANSWERED = searching(lambda view: UNANSWERED)
"""Makes `Run.send` return this text if the answer is lost."""


@handles(StopNode)
async def stop_node(run: Run, command: StopNode) -> None:
    node = run.original(Node, command.node)
    gate = await gate_in_turn(run, command)

    def has_ended(view: View) -> bool:
        if is_running(view) and not has_left(view, node):
            _give_up_if_late(run, view, [node], answer, run.timing.join_s)
        return has_left(view, node) or not is_running(view)

    run.report(say("windows-node-stopping"))
    answer = await stop_service(run, node, NOTE_UNANSWERED, once=True, gate=gate)
    await run.wait("end", searching(has_ended))


@handles(StopCluster)
async def stop_cluster(run: Run, command: StopCluster) -> None:
    cluster = await require(run)
    members = run.remember("members", lambda: [node for node in run.state.nodes() if node.state in IN_SERVICE])

    def is_stopped(view: View) -> bool:
        """The service stops on all nodes together, so those that do not respond need not say so."""
        return not is_running(view) and any(has_left(view, node) for node in members)

    def has_ended(view: View) -> bool:
        if is_running(view):
            _give_up_if_late(run, view, members, answer, run.timing.restart_s)
        return is_stopped(view)

    run.report(say("windows-cluster-stopping"))
    steps = pipeline(WsfcKind.CLUSTER, cluster, "Stop-Cluster", Force=True, Wait=0, Confirm=False)
    answer = await run.send("stop", Call(steps, once=True, limit_s=STOP_SECONDS), NOTE_UNANSWERED)
    await run.wait("end", searching(has_ended))


def _give_up_if_late(run: Run, view: View, nodes: Collection[Node], answer: str, limit_s: float) -> None:
    """Raise Failed or Unknown if the service of these nodes should no longer be running."""
    if answer != UNANSWERED:
        if view.waited_s >= limit_s:
            raise NoEffect
        return
    owners = {node.id for node in nodes}
    is_stopping = any(role.state is RoleState.PENDING and role.owner in owners for role in view.state.all(Role))
    if view.waited_s >= (STOP_SECONDS if is_stopping else run.timing.unanswered_s):
        raise Unknown(say("windows-stop-unanswered"))
