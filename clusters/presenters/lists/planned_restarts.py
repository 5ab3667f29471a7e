"""The nodes that are away because the console restarts them. That is planned work, and no failure."""

from collections.abc import Callable, Mapping

from clusters.domain.commands import PatchNode, ShutDownNode
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.states import NodeState
from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.past_records import open_operations

RESTARTS_OF_RUNS: ListRegistry[Callable[[Cluster], Mapping[str, bool]]] = ListRegistry()
"""Functions that return, for the nodes that a run waits for or has given up, whether it still expects them back."""


@cached_until_change
def restarting_nodes(cluster: Cluster) -> frozenset[str]:
    """Return the ids of these nodes. A restart ends with its time limit, and when the node has an incident."""
    failed = {subject for cause in open_causes(cluster) for subject in cause.subjects}
    nodes = state_of(cluster).all(Node)
    down = {node.id for node in nodes if node.state is NodeState.DOWN and Key(Node.kind, node.id) not in failed}
    if not down:
        return frozenset()
    sent = open_operations(cluster).filter(action__in=(PatchNode.name, ShutDownNode.name), submitted_at__isnull=False)
    expected = {row.subject: True for row in sent if row.action == PatchNode.name or row.command.get("restart")}
    for find in RESTARTS_OF_RUNS:
        expected |= find(cluster)
    return frozenset(node for node in down if expected.get(node))
