"""Which nodes are about to leave, and what happens to the roles when a node of a Windows cluster does."""

from collections.abc import Sequence
from dataclasses import replace

from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.quorum import ballot_of, decide, leave, survives_without
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.versions.windows_versions import windows_version

SHUTTING_DOWN = "node-shutting-down"
"""A code in `Node.information`: its Cluster service stops as soon as its roles have left."""


def is_shutting_down(node: Node) -> bool:
    """Return whether the node is still a member, and about to leave. Only a shutdown drains a node without a pause."""
    is_drained_for_shutdown = node.drain is DrainState.DRAINING and not node.paused
    return node.state in IN_SERVICE and (node.information.code == SHUTTING_DOWN or is_drained_for_shutdown)


def marked_as_shutting_down(node: Node) -> Node:
    return replace(node, information=say("node-shutting-down", node=node.name))


def is_serving(state: State, node: str) -> bool:
    """Return whether the node is in service, in a cluster with quorum."""
    found = state.find(Node, node)
    return found is not None and found.state in IN_SERVICE and state.cluster.has_quorum is True


def stops_cluster(state: State, node: str) -> bool:
    """Return whether the cluster runs, and stops without this node."""
    return bool(windows_version(state.cluster)) and is_serving(state, node) and survives_without(state, node) is None


def stops_cluster_together(state: State, nodes: Sequence[str]) -> bool:
    """Return whether the cluster stops if these nodes leave one after the other. One node alone does not count."""
    leaving = [node for node in nodes if is_serving(state, node)]
    if len(leaving) < 2 or not windows_version(state.cluster):
        return False
    ballot = ballot_of(state)
    for node in leaving:
        ballot = leave(ballot, node)
        if not decide(ballot, [voter.id for voter in ballot.voters if voter.up]).quorum:
            return True
    return False


def drains_on_shutdown(state: State, node: str) -> bool:
    """Return whether the node is drained before its operating system shuts down."""
    is_on = dict(state.cluster.properties).get("DrainOnShutdown", "0") == "1"
    return is_on and is_serving(state, node) and not stops_cluster(state, node)
