"""The network that a live migration uses: the first one in the cluster's order that connects both nodes."""

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.editing.networks import migration_mb_s
from clusters.domain.items import Network
from clusters.domain.messages import Message, say
from clusters.domain.migration_networks import migration_networks


def between(engine: Engine, source: str, target: str) -> Network | None:
    """Return the network for a migration between these nodes now, or None."""
    networks = migration_networks(engine.facts)
    return next((network for network in networks if engine.world.connected_by(source, target, network.id)), None)


def speed_mb_s(engine: Engine, source: str, target: str) -> int:
    """Return the speed between the nodes. A fault can make it lower than that of the network."""
    network = between(engine, source, target)
    limit = engine.world.bandwidth_mb_s
    return min(limit, round(migration_mb_s(network.speed_mbit))) if network and network.speed_mbit else limit


def refusal(engine: Engine, source: str, target: str) -> Message:
    """Return why no network is available: the nodes are not connected at all, or only by other networks."""
    if engine.world.connected(source, target):
        return say("no-migration-network-between", node=source, other=target)
    return say("nodes-not-connected", source=source, target=target)
