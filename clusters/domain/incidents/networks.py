"""Finds failed networks.

A node that has lost all its networks is a problem of that node, because the others remove it from the cluster.
"""

from collections.abc import Iterator

from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.rules import RULES, IncidentLevel, RuleCode
from clusters.domain.items import Interface, Network, Node, key_of
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import NetworkState, NetworkUse, NodeState
from clusters.domain.values.node_states import IN_SERVICE

FAILED = frozenset({NetworkState.DOWN, NetworkState.FAILED})
NOT_CONNECTED = FAILED | {NetworkState.UNREACHABLE}
"""The states of adapters that reach no other node."""


def network_problems(state: State) -> Iterator[ObjectProblem]:
    """Return the problems of the networks that the cluster uses."""
    networks = [network for network in state.all(Network) if network.use is not NetworkUse.NONE]
    for network in networks:
        others = {other.id for other in networks if other is not network and other.state not in FAILED}
        if network.state in FAILED:
            if others:
                yield _problem(network, say("incident-network-down"), IncidentLevel.WARNING)
            elif _is_certain(network, state):
                yield _problem(network, say("incident-network-only"), IncidentLevel.CRITICAL)
        elif nodes := _cut_nodes(network, others, state):
            yield _problem(network, say("incident-network-nodes", nodes=", ".join(nodes)), IncidentLevel.WARNING)
        elif network.state is NetworkState.PARTITIONED and _connects_all(others, state):
            yield _problem(network, say("incident-network-partitioned"), IncidentLevel.WARNING)


def is_network_healthy(network: Network) -> bool:
    """Return whether the network certainly works."""
    return network.state is NetworkState.UP or network.use is NetworkUse.NONE


def _problem(network: Network, summary: Message, level: IncidentLevel) -> ObjectProblem:
    return ObjectProblem(RULES[RuleCode.NETWORK_FAILED].code.value, key_of(network), network.name, level, summary)


def _is_certain(network: Network, state: State) -> bool:
    """Return whether the network failed, and not the nodes on it: then they do not answer each other either."""
    return any(node.state is NodeState.ISOLATED for node in state.nodes()) or any(
        adapter.state is NetworkState.FAILED for adapter in state.all(Interface) if adapter.network == network.id
    )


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
