"""A Windows cluster can span several subnets. Each is a network of its own, and routers connect them."""

from collections import defaultdict

from clustermgr.maintenance.domain.validation.definition import on_real_windows
from clusters.domain.items import Interface, Network, Node
from clusters.domain.state import State
from clusters.domain.states import NetworkState, NetworkUse


def cluster_networks_of(state: State) -> defaultdict[str, set[str]]:
    """Return for each node the networks for cluster traffic on which it has an adapter."""
    used = {network.id for network in state.all(Network) if network.use is not NetworkUse.NONE}
    networks = defaultdict[str, set[str]](set)
    for adapter in state.all(Interface):
        if adapter.network in used:
            networks[adapter.node].add(adapter.network)
    return networks


def elsewhere(state: State, network: Network) -> set[str]:
    """Return the nodes that need no adapter on the network: they are at another site, or in other subnets only."""
    if not on_real_windows(state):
        return set()
    networks = cluster_networks_of(state)
    connected = [node for node in state.nodes() if network.id in networks[node.id]]
    sites = {node.site for node in connected}
    near = {other for node in connected for other in networks[node.id]}

    def is_elsewhere(node: Node) -> bool:
        is_at_other_site = node.site and not sites & {"", node.site}
        return bool(networks[node.id] and (is_at_other_site or not networks[node.id] & near))

    return {node.id for node in state.nodes() if is_elsewhere(node)}


def migrating_through_routers(state: State) -> set[str]:
    """Return the nodes with a working network for live migrations on which no other node is expected."""
    chosen = {network.id: elsewhere(state, network) for network in state.all(Network) if network.migration_rank}
    adapters = (adapter for adapter in state.all(Interface) if adapter.state is NetworkState.UP)
    others = len(state.nodes()) - 1
    return {adapter.node for adapter in adapters if len(chosen.get(adapter.network, ())) == others}
