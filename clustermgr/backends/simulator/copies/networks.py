"""The networks of a copy: which nodes have an adapter in each, and which links are cut."""

from itertools import combinations

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.items import Interface, Network
from clusters.domain.states import NetworkState, NetworkUse

BROKEN = frozenset({NetworkState.FAILED, NetworkState.UNREACHABLE})
ROUTED = "routed"


def adopt(engine: Engine) -> None:
    """Connect the nodes as their adapters show."""
    world = engine.world
    for network in engine.facts.all(Network):
        world.links[network.id] = []
        if network.use is not NetworkUse.NONE:
            world.heartbeats.add(network.id)
    for interface in engine.facts.all(Interface):
        world.links.setdefault(interface.network, []).append(interface.node)
    is_direct = all(world.can_communicate(*pair) for pair in combinations(engine.services.keys() - world.isolated, 2))
    for interface in engine.facts.all(Interface):
        if interface.state in BROKEN and engine.services.get(interface.node) is Service.MEMBER:
            world.cut_links.add(f"{interface.node}@{interface.network}")
    if not is_direct or len(world.connected_groups(members(engine))) > 1:
        _add_routes(engine)


def _add_routes(engine: Engine) -> None:
    """Add a network between all nodes, because members reach each other. Their subnets differ and the simulator has no
    routers, or their networks were not read."""
    last = max((network.migration_rank for network in engine.facts.all(Network)), default=0)
    network = Network(ROUTED, "Routed", use=NetworkUse.CLUSTER_ONLY, migration_rank=last + 1 if last else 0)
    building.add_network(engine, network)
