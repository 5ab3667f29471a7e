"""Which nodes the networks for live migrations connect."""

from collections import Counter
from collections.abc import Collection

from clusters.domain.items import Interface, Network
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State, for_last_state
from clusters.domain.states import NetworkState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait


def without_migration_network(state: State) -> frozenset[str]:
    """Return the nodes that no chosen network connects with another node in service."""
    networks = {network.id for network in state.all(Network) if network.migration_rank}
    if not networks:
        return frozenset()
    connected = connected_nodes(state, networks)
    members = [node.id for node in state.nodes() if node.state in IN_SERVICE]
    available = {node: connected.get(node, set()) for node in members}
    uses = Counter(network for available in available.values() for network in available)
    return frozenset(node for node in members if all(uses[network] == 1 for network in available[node]))


def migration_refusal(state: State, source: str, target: str) -> Message:
    """Return that no chosen network connects the two nodes, or NOTHING."""
    networks, connected = _chosen_networks(state)
    if not networks or not source or not target or connected.get(source, set()) & connected.get(target, set()):
        return NOTHING
    if target in _behind_routers(state, connected).get(source, ()):
        return NOTHING
    return say("no-migration-network-between", node=source, other=target)


@for_last_state
def _chosen_networks(state: State) -> tuple[set[str], dict[str, set[str]]]:
    networks = {network.id for network in state.all(Network) if network.migration_rank}
    return networks, connected_nodes(state, networks)


def unconnected_for_migrations(state: State) -> dict[str, set[str]]:
    """Return for each node in service the others with which no chosen network connects it, if there are any."""
    networks = {network.id for network in state.all(Network) if network.migration_rank}
    connected = connected_nodes(state, networks)
    members = {
        node.id: connected.get(node.id, set()) for node in state.nodes() if networks and node.state in IN_SERVICE
    }
    routed = _behind_routers(state, connected)
    others = {
        source: {target for target, theirs in members.items() if target != source and own.isdisjoint(theirs)}
        - routed.get(source, set())
        for source, own in members.items()
    }
    return {source: targets for source, targets in others.items() if targets}


def _behind_routers(state: State, connected: Collection[str]) -> dict[str, set[str]]:
    """Return for each of these nodes those with which it shares no subnet at all. Windows migrates through routers."""
    if Trait.WINDOWS not in state.cluster.traits:
        return {}
    subnets = {node: set[str]() for node in connected}
    for interface in state.all(Interface):
        if interface.node in subnets:
            subnets[interface.node].add(interface.network)
    return {node: {other for other in subnets if own.isdisjoint(subnets[other])} for node, own in subnets.items()}


def connected_nodes(state: State, networks: set[str]) -> dict[str, set[str]]:
    """Return for each node the given networks on which its adapter is up."""
    connected: dict[str, set[str]] = {}
    for interface in state.all(Interface):
        if interface.network in networks and interface.state is NetworkState.UP:
            connected.setdefault(interface.node, set()).add(interface.network)
    return connected
