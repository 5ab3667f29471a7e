"""A role of a Windows cluster can have an IP address in each subnet. Only that of its node's subnet is online."""

from clusters.domain.items import Resource
from clusters.domain.state import State
from clusters.domain.states import ResourceState
from clusters.domain.values.traits import Trait

ADDRESSES = frozenset({"ip-address", "ipv6 address", "ipv6 tunnel address"})


def spare_addresses(state: State, role: str) -> list[Resource]:
    """Return the addresses that are offline while another one is online."""
    if Trait.WINDOWS not in state.cluster.traits:
        return []
    addresses = [resource for resource in state.resources_of(role) if resource.type.casefold() in ADDRESSES]
    if all(address.state is not ResourceState.ONLINE for address in addresses):
        return []
    return [address for address in addresses if address.state is ResourceState.OFFLINE]


def has_only_spare_addresses_offline(state: State, role: str) -> bool:
    down = [resource for resource in state.resources_of(role) if resource.state is not ResourceState.ONLINE]
    return bool(down) and down == spare_addresses(state, role)
