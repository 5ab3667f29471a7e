"""Names and addresses with which clients reach roles: which are valid, and which are free."""

import re
from collections.abc import Iterator
from contextlib import suppress
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network

from clusters.domain.items import Interface, Network, Node, Resource
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import NetworkUse
from clusters.domain.values.traits import Trait

ACCESS_NAME = re.compile(r"(?!\d+$)[A-Za-z0-9](?:[A-Za-z0-9-]{0,13}[A-Za-z0-9])?", re.ASCII)
"""NetBIOS allows 15 characters."""
HIGHEST_HOST = 200


def name_refusal(state: State, name: str) -> Message:
    """Return why clients cannot find a role by this name, or NOTHING."""
    if not ACCESS_NAME.fullmatch(name):
        return say("access-name-invalid")
    used = name.casefold() in {state.cluster.name.casefold(), *names_in_use(state)}
    return say("access-name-in-use", name=name) if used else NOTHING


def address_refusal(state: State, address: str) -> Message:
    """Return why a role cannot have the address, or NOTHING. Without an address, DHCP gives one."""
    networks = _client_networks(state)
    if not networks:
        return say("no-network-for-clients")
    if not address:
        return NOTHING
    try:
        wanted = ip_address(address)
    except ValueError:
        return say("address-invalid")
    if isinstance(wanted, IPv6Address) and Trait.WINDOWS in state.cluster.traits:
        return say("windows-address-needs-ipv4")
    subnets = [subnet for network in networks if (subnet := _subnet(network))]
    if subnets and not any(wanted in subnet for subnet in subnets):
        return say("address-outside-networks", subnets=" · ".join(map(str, subnets)))
    return say("address-in-use", address=str(wanted)) if str(wanted) in addresses_in_use(state) else NOTHING


def free_address(state: State) -> str:
    """Return a free address of a network for clients, or "" if no subnet is known."""
    if Trait.WINDOWS in state.cluster.traits:
        return ""  # a real network has computers that the cluster does not know
    used = addresses_in_use(state)
    addresses = (address for network in _client_networks(state) for address in _hosts(network))
    return next((address for address in addresses if address not in used), "")


def network_of(state: State, address: str) -> tuple[Network, IPv4Network] | None:
    """Return the network for clients that contains a valid IPv4 address, and its subnet. For an address from DHCP, that
    of the cluster's own address comes first."""
    found = [(network, net) for network in _client_networks(state) if isinstance(net := _subnet(network), IPv4Network)]
    if address:
        return next((pair for pair in found if ip_address(address) in pair[1]), None)
    with suppress(ValueError):
        found.sort(key=lambda pair: ip_address(state.cluster.address) not in pair[1])
    return next(iter(found), None)


def names_in_use(state: State) -> frozenset[str]:
    """Return the names of nodes and roles on the network, in lower case."""
    names = [resource.setting or resource.name for resource in state.all(Resource) if resource.type == "network-name"]
    return frozenset(name.casefold() for name in (*(node.name for node in state.all(Node)), *names))


def _hosts(network: Network) -> Iterator[str]:
    """Yield addresses of the network. New nodes get the lowest free ones, so these begin higher."""
    if subnet := _subnet(network):
        highest = min(subnet.num_addresses - 3, HIGHEST_HOST)
        yield from (str(subnet[place]) for place in range(highest, 0, -1))


def _client_networks(state: State) -> list[Network]:
    networks = (network for network in state.all(Network) if network.use is NetworkUse.CLUSTER_AND_CLIENT)
    return sorted(networks, key=lambda network: network.name)


def _subnet(network: Network) -> IPv4Network | IPv6Network | None:
    try:
        return ip_network(network.subnet, strict=False) if network.subnet else None
    except ValueError:
        return None


def addresses_in_use(state: State) -> frozenset[str]:
    roles = (resource.setting for resource in state.all(Resource) if resource.type == "ip-address")
    return frozenset({state.cluster.address, *(interface.address for interface in state.all(Interface)), *roles} - {""})
