"""Whether a node or cluster that has stopped without an operation of the console was shut down, or has failed."""

from collections.abc import Collection, Iterable
from datetime import timedelta

from clusters.domain.items import Node
from clusters.domain.states import NodeState

ROLES_STOP_WITHIN = timedelta(minutes=30)
"""Before a cluster that somebody shuts down outside the console loses its quorum."""
STOPPED_TOGETHER = "cluster-stopped"
"""The evidence of a simulated cluster."""
NODE_LEFT = "node-left"
ONLY_COROSYNC = "cluster-service-stopped"
NODE_STOPPED = "node-stopped"
STOPPED_IN_ORDER = frozenset({NODE_LEFT, ONLY_COROSYNC, NODE_STOPPED})
"""The information of a node whose cluster service was stopped. The last is that of Windows."""
STOP_UNREAD = "node-stop-unread"
"""The information of a Windows node that has just gone down. Only its own log says whether it was stopped."""
SERVICE_STOPPED = 1063
NODE_REMOVED = 1135
QUORUM_LOST = 1177
EVENTS = (SERVICE_STOPPED, NODE_REMOVED, QUORUM_LOST)


def has_stopped_in_order(node: Node) -> bool:
    return node.state is NodeState.DOWN and node.information.code in STOPPED_IN_ORDER


def have_left_in_order(nodes: Collection[str], events: Iterable[tuple[int, str]]) -> bool:
    """Return whether each of the nodes that have left has stopped its service. `events` are codes with their nodes.

    A node that has failed before, and was stopped after its return, has left in order. So the oldest events are first.
    """
    last = {node: code for code, node in events}
    if QUORUM_LOST in last.values():
        return False
    return bool(nodes) and all(last.get(node) == SERVICE_STOPPED for node in nodes)
