"""What happens to the roles when a node of a real or simulated Windows cluster leaves."""

from collections.abc import Sequence

from clusters.domain.items import Node
from clusters.domain.quorum import ballot_of, decide, leave, survives_without
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.versions.windows_versions import windows_version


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
