"""The cluster's own name, address and owner node."""

from ipaddress import ip_address, ip_network

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.roles.role_commands import by_user
from clustermgr.backends.simulator.storage.ownership import CORE_DRAINED_FROM, best_core_owner, give_core
from clusters.domain.commands import MoveCore, RenameCluster
from clusters.domain.editing import cluster_changes
from clusters.domain.items import Interface, Network
from clusters.domain.states import NetworkUse

HOST_NUMBER = 200
"""The last part of the cluster's address. Nodes have the lower numbers."""


@handles(MoveCore)
def move_core(engine: Engine, key: str, command: MoveCore) -> None:
    """Give the core resources to another node, together with the disk witness."""
    facts = engine.facts
    reason = cluster_changes.core_refusal(facts) or cluster_changes.host_refusal(facts, command.target)
    target = command.target or best_core_owner(engine)
    if not reason and target != facts.cluster.current_host:
        with engine.caused_by(by_user(key)):
            engine.memo.pop(CORE_DRAINED_FROM, None)  # the administrator chose this node, so they must not return
            give_core(engine, target)
    engine.finish(key, reason)


@handles(RenameCluster)
def rename(engine: Engine, key: str, command: RenameCluster) -> None:
    """Change the name of the cluster."""
    reason = cluster_changes.rename_refusal(engine.facts, command.new_name)
    if not reason:
        with engine.caused_by(by_user(key)):
            engine.change(engine.facts.cluster, name=command.new_name)
    engine.finish(key, reason)


def usual_address(engine: Engine) -> str:
    """Return an address for the cluster in the first network that clients use, or "" if there is none."""
    clients = {network.id for network in engine.facts.all(Network) if network.use is NetworkUse.CLUSTER_AND_CLIENT}
    interfaces = (interface for interface in engine.facts.all(Interface) if interface.network in clients)
    used = [interface.address for interface in interfaces if interface.address]
    if not used:
        return ""
    first = min(map(ip_address, used), key=int)
    return str(ip_network(f"{first}/24", strict=False).network_address + HOST_NUMBER)
