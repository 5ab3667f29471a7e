"""The fields of networks and of the nodes' interfaces."""

from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.api.schemas import MessageOut
from clusters.domain.items import Interface, Network, Node
from clusters.domain.states import NetworkState, NetworkUse


class NetworkData(Identity):
    """A network between the nodes."""

    state: NetworkState
    use: NetworkUse
    subnet: str | None
    migration_rank: Annotated[
        int | None, Field(description="Live migrations prefer the lowest. Null: not used for them.")
    ]
    metric: Annotated[int | None, Field(description="Cluster traffic prefers the lowest.")]
    automatic_metric: bool
    speed_mbit: int | None
    information: MessageOut | None


def describe_network(network: Network, others: References) -> NetworkData:
    return {
        "id": network.id,
        "name": network.name,
        "state": network.state,
        "use": network.use,
        "subnet": network.subnet or None,
        "migration_rank": network.migration_rank or None,
        "metric": network.metric or None,
        "automatic_metric": network.automatic_metric,
        "speed_mbit": network.speed_mbit or None,
        "information": others.message(network.information),
    }


class InterfaceData(Identity):
    """The adapter of one node on one network."""

    state: NetworkState
    node: str
    node_name: str | None
    network: str
    network_name: str | None
    address: str | None
    adapter: Annotated[str | None, Field(description="The description of the device. Null: unknown.")]


def describe_interface(interface: Interface, others: References) -> InterfaceData:
    return {
        "id": interface.id,
        "name": interface.name,
        "state": interface.state,
        "node": interface.node,
        "node_name": others.name(Node, interface.node),
        "network": interface.network,
        "network_name": others.name(Network, interface.network),
        "address": interface.address or None,
        "adapter": interface.adapter or None,
    }


STATES = frozenset(NetworkState)
NETWORKS = ObjectKind(
    item=Network,
    endpoint="networks",
    singular="network",
    shape=NetworkData,
    describe=describe_network,
    filters=("state",),
    states=STATES,
    page_kind="network",
)
INTERFACES = ObjectKind(
    Interface, "interfaces", "interface", InterfaceData, describe_interface, ("state", "node"), STATES
)
