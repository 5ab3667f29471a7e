"""Finds failed networks.

A node that has lost all its networks is a problem of that node, because the others remove it from the cluster.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain.incidents.circumstances import Circumstances
from clusters.domain.incidents.incident import ObjectProblem, Standing, problem_of
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Interface, Network, Node, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import NetworkState, NetworkUse, NodeState
from clusters.domain.times import pauses
from clusters.domain.values.node_states import IN_SERVICE

FAILED = frozenset({NetworkState.DOWN, NetworkState.FAILED})
NOT_CONNECTED = FAILED | {NetworkState.UNREACHABLE}
"""The states of adapters that reach no other node."""
IMPAIRED_AFTER = timedelta(minutes=1)
LINKS_UP_AFTER = timedelta(seconds=10)
"""Corosync needs up to half of its token timeout for each link."""


def network_problems(state: State) -> Iterator[ObjectProblem]:
    """Return the problems of all networks. Those without cluster use, such as that of iSCSI, have their own rule."""
    used = [network for network in state.all(Network) if network.use is not NetworkUse.NONE]
    for network in state.all(Network):
        others = {other.id for other in used if other is not network and other.state not in FAILED}
        if network.use is not NetworkUse.NONE:
            yield from _of_cluster_network(network, others, state)
        elif summary := _without_cluster_use(network, others, state):
            yield problem_of(RuleCode.STORAGE_NETWORK, network, summary)


def _of_cluster_network(network: Network, others: set[str], state: State) -> Iterator[ObjectProblem]:
    if network.state in FAILED and others:
        yield _problem(network, say("incident-network-down"), IncidentLevel.WARNING)
    elif network.state in FAILED and _is_certain(network, state):
        yield _problem(network, say("incident-network-only"), IncidentLevel.CRITICAL)
    elif nodes := _cut_nodes(network, others, state):
        yield _problem(network, say("incident-network-nodes", nodes=", ".join(nodes)), IncidentLevel.WARNING)
    elif network.state is NetworkState.PARTITIONED and _connects_all(others, state):
        yield _problem(network, say("incident-network-partitioned"), IncidentLevel.WARNING)
    elif _is_impaired(network, state):
        # The cluster notices a failed network before it removes the nodes that this has cut off.
        problem = _problem(network, say("incident-network-impaired"), IncidentLevel.WARNING)
        yield replace(problem, standing=Standing.EARLY, wait=IMPAIRED_AFTER)


def _without_cluster_use(network: Network, others: set[str], state: State) -> Message:
    if network.state in FAILED:
        return say("incident-storage-network-down")
    if nodes := _cut_nodes(network, others, state):
        return say("incident-storage-network-nodes", nodes=", ".join(nodes))
    if network.state is NetworkState.PARTITIONED and _is_impaired(network, state):
        return say("incident-network-impaired")
    return NOTHING


def while_nodes_join(problem: ObjectProblem, state: State, known: Circumstances, now: datetime) -> ObjectProblem:
    """Return a partition as usual while a node joins, and just after: its links come up one after the other."""
    network = state.get(problem.subject)
    if not isinstance(network, Network) or network.state is not NetworkState.PARTITIONED:
        return problem
    if any(node.state is NodeState.JOINING for node in state.nodes()):
        return replace(problem, standing=Standing.USUAL, wait=IMPAIRED_AFTER)
    changes = known.records.latest([key_of(node) for node in state.nodes() if node.state in IN_SERVICE]).values()
    joins = [change.at for change in changes if change.before and change.before not in IN_SERVICE]
    joined_at = max(joins, default=None)
    if joined_at is None or pauses.is_over(LINKS_UP_AFTER, joined_at, now):
        return problem
    return replace(problem, standing=Standing.USUAL, since=joined_at, wait=problem.wait or LINKS_UP_AFTER)


def is_network_healthy(rule: str, network: Network) -> bool:
    """Return whether the network certainly works, or now belongs to the other rule."""
    has_other_use = (network.use is NetworkUse.NONE) != (rule == RuleCode.STORAGE_NETWORK)
    return network.state is NetworkState.UP or has_other_use


def _problem(network: Network, summary: Message, level: IncidentLevel) -> ObjectProblem:
    return problem_of(RuleCode.NETWORK_FAILED, network, summary, level)


def _is_impaired(network: Network, state: State) -> bool:
    """Return whether the network does not work, although no node is away that would explain that."""
    if network.state in (NetworkState.UP, NetworkState.UNKNOWN):
        return False
    return all(node.state in IN_SERVICE for node in state.all(Node))


def _is_certain(network: Network, state: State) -> bool:
    """Return whether the network failed, and not the nodes on it: then they do not answer each other either."""
    if any(node.state is NodeState.ISOLATED for node in state.nodes()):
        return True
    adapters = (adapter for adapter in state.all(Interface) if adapter.network == network.id)
    return any(adapter.state is NetworkState.FAILED for adapter in adapters)


def _cut_nodes(network: Network, others: set[str], state: State) -> list[str]:
    """Return the names of the nodes that are connected only through other networks."""
    adapters = state.all(Interface)
    connected = {adapter.node for adapter in adapters if adapter.network in others and adapter.state is NetworkState.UP}
    cut = {adapter.node for adapter in adapters if adapter.network == network.id and adapter.state in NOT_CONNECTED}
    nodes = (state.find(Node, node) for node in cut & connected)
    return sorted(node.name for node in nodes if node and node.state in IN_SERVICE)


def _connects_all(networks: set[str], state: State) -> bool:
    """Return whether one of these networks still connects all nodes."""
    return any(network.id in networks and network.state is NetworkState.UP for network in state.all(Network))
