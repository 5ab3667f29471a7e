"""Adds a node to a running cluster. Its Cluster service then joins like that of a node that was restarted."""

from dataclasses import replace
from ipaddress import ip_address

from clustermgr.backends.simulator.cluster import building, faults
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import power, starting
from clustermgr.backends.simulator.storage.pool_building import node_added
from clusters.domain.commands import AddNode, InjectFault
from clusters.domain.editing import new_nodes
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Interface, Network, Node
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say
from clusters.domain.states import NodeState


@handles(AddNode)
def add_node(engine: Engine, key: str, command: AddNode) -> None:
    """Add the node, and end the task when it has joined."""
    if refused := new_nodes.refusal(engine.facts, command):
        engine.finish(key, refused)
        return
    name = command.server
    with engine.caused_by(ChangeReason(Cause.USER, say("node-added", node=name), key)):
        node = Node(name, name, NodeState.DOWN, current_vote=0, cpus=command.cpus, memory_mb=command.memory_mb,
                    hardware=command.hardware, site=command.site)  # fmt: skip
        node = replace(node, host_memory_mb=max(other.host_memory_mb for other in engine.facts.nodes()))
        processors = (other.processor for other in engine.facts.nodes() if other.hardware == command.hardware)
        node = replace(node, processor=next(processors, ""))
        _allow_new_node(engine, name)
        engine.put(node)
        engine.services[name] = Service.TRYING
        engine.world.powered.add(name)
        for network in engine.facts.all(Network):
            if network.id not in command.without_networks:
                _connect(engine, name, network)
        node_added(engine, name)
        engine.nodes_changed()
    if command.has_storage:
        power.refresh_all(engine)
    else:
        # As a fault, so that it can be repaired later.
        faults.inject(engine, "", InjectFault(Fault(FaultType.STORAGE_PATH, name)))
    starting.check_node_start(engine, name, key)


def _allow_new_node(engine: Engine, node: str) -> None:
    """A resource that lists all nodes as possible owners may run on the new one, too."""
    everywhere = {member.id for member in engine.facts.nodes()}
    for resource in list(engine.facts.limited_resources()):
        if everywhere.issubset(owners := resource.possible_owners or ()):
            engine.change(resource, possible_owners=(*owners, node))


def _connect(engine: Engine, node: str, network: Network) -> None:
    """Add an adapter with the next free address of the network."""
    engine.world.links.setdefault(network.id, []).append(node)
    interfaces = (interface for interface in engine.facts.all(Interface) if interface.network == network.id)
    used = [interface.address for interface in interfaces if interface.address]
    address = str(max(map(ip_address, used), key=int) + 1) if used else ""
    building.add_interface(engine, node, network, address)
