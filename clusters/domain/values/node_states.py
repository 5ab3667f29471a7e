"""Groups of node states that several rules use."""

from clusters.domain.states import NodeState

IN_SERVICE = frozenset({NodeState.UP, NodeState.PAUSED})
"""The Cluster service is running, and the node takes part in the cluster."""
LOST = frozenset({NodeState.DOWN, NodeState.ISOLATED, NodeState.QUARANTINED})
"""The node does not take part in the cluster."""
