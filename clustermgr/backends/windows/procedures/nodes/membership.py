"""Whether a node is a member of the cluster. The cluster says so; if no node returns it, the node itself does."""

from collections.abc import Callable
from typing import Any

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, Gate, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Declined
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.outage import is_stopped
from clusters.domain.items import Node
from clusters.domain.quorum import MEMBER_STATES
from clusters.domain.values.node_states import IN_SERVICE

SERVICE = "ClusSvc"
# The service stops only after its roles.
START_SECONDS = 300.0
STOP_SECONDS = 3600.0
ALREADY_STOPPING = frozenset({1052, 1061, 1062})  # Win32: it accepts no control now, or is not started


def searching[T](result: Callable[[View], T]) -> Check[T]:
    """Return a check that reads the cluster, and also gets a view if no node returns it."""
    return Check(result, without_cluster=True)


def is_running(view: View) -> bool:
    """Return whether a node has returned the cluster, which needs quorum."""
    return not view.errors and view.state.cluster.has_quorum is not False


def is_member(view: View, node: Node) -> bool:
    return is_running(view) and view.item(Node, node.id).state in IN_SERVICE


def has_left(view: View, node: Node) -> bool:
    """Return whether it is certain that the node is no member."""
    if is_running(view):
        return view.item(Node, node.id).state not in MEMBER_STATES
    return is_stopped(node, view.errors)


async def start_service(run: Run, node: Node) -> None:
    steps = step("Start-Service", Name=SERVICE, Confirm=False), NO_OUTPUT
    call = Call(steps, node=node.id, limit_s=START_SECONDS)
    await run.send(f"start {node.id}", call, searching(lambda view: is_member(view, node)))


async def stop_service(run: Run, node: Node, begun: Check[Any], *, once: bool = False, gate: Gate | None = None) -> str:
    """Return the result of `Run.send`. A service that is stopping already is no failure."""
    steps = step("Stop-Service", Name=SERVICE, Force=True, Confirm=False), NO_OUTPUT
    try:
        return await run.send("stop", Call(steps, node=node.id, once=once, limit_s=STOP_SECONDS, gate=gate), begun)
    except Declined as declined:
        if declined.win32 not in ALREADY_STOPPING:
            raise
        return ""
