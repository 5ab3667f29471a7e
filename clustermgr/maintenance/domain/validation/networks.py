"""Tests of networks: nodes reach each other in more than one way, with addresses that fit."""

from collections import defaultdict
from datetime import datetime
from ipaddress import ip_address, ip_network

from clustermgr.maintenance.domain.validation import subnets
from clustermgr.maintenance.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    full_nodes,
    in_service,
    on_real_windows,
    on_windows,
    unknown,
    warning,
)
from clusters.domain.items import Interface, Network, Role
from clusters.domain.messages import say
from clusters.domain.migration_networks import migration_networks
from clusters.domain.placement.migration_networks import without_migration_network
from clusters.domain.state import State
from clusters.domain.states import NetworkState, NetworkUse, RoleType
from clusters.domain.text.name_lists import listed

LINK_LOCAL = "fe80:"  # every IPv6 network has this subnet
BROKEN = frozenset({NetworkState.DOWN, NetworkState.PARTITIONED, NetworkState.FAILED, NetworkState.UNREACHABLE})


def two_networks(state: State, at: datetime) -> Findings:
    """Find out whether cluster traffic has a second way."""
    networks = _of_cluster(state)
    if not state.all(Network):
        yield unknown(say("found-no-networks"))
    elif not networks:
        yield failed(say("found-no-cluster-network"), state.all(Network))
    elif len(networks) == 1:
        yield warning(say("found-one-cluster-network", network=networks[0].name), networks)
    elif on_real_windows(state) and max(map(len, subnets.cluster_networks_of(state).values()), default=0) == 1:
        yield warning(say("found-one-network-each"), networks)


def all_connected(state: State, at: datetime) -> Findings:
    """Find nodes without an adapter on a cluster network."""
    networks = _of_cluster(state)
    adapters = state.all(Interface)
    if not networks or not adapters:
        yield unknown(say("found-no-adapters"))
        return
    connected = {(adapter.node, adapter.network) for adapter in adapters}
    for network in networks:
        far = subnets.elsewhere(state, network)
        expected = (node for node in in_service(full_nodes(state)) if node.id not in far)
        if missing := [node for node in expected if (node.id, network.id) not in connected]:
            nodes = listed(missing)
            count = len(missing)
            yield warning(say("found-nodes-not-connected", nodes=nodes, count=count, name=network.name), missing)


def all_working(state: State, at: datetime) -> Findings:
    """Find networks that are down or split, and adapters that reach no other node."""
    networks = state.all(Network)
    if not networks:
        yield unknown(say("found-no-networks"))
    if broken := [network for network in networks if network.state in BROKEN]:
        yield failed(say("found-networks-broken", networks=listed(broken), count=len(broken)), broken)
    if unclear := [network for network in networks if network.state is NetworkState.UNKNOWN]:
        yield unknown(say("found-networks-unknown", networks=listed(unclear)), unclear)
    members = {node.id for node in in_service(full_nodes(state))}
    names = {network.id for network in broken}
    adapters = (adapter for adapter in state.all(Interface) if adapter.state in BROKEN and adapter.node in members)
    single = [adapter for adapter in adapters if adapter.network not in names]
    if single:
        nodes = [node for node in in_service(full_nodes(state)) if node.id in {adapter.node for adapter in single}]
        yield failed(say("found-adapters-broken", adapters=listed(single), count=len(single)), nodes)
    names |= {network.id for network in unclear}
    adapters = (adapter for adapter in state.all(Interface) if adapter.node in members and adapter.network not in names)
    if unread := [adapter for adapter in adapters if adapter.state is NetworkState.UNKNOWN]:
        yield unknown(say("found-adapters-unknown", adapters=listed(unread)))


def unique_addresses(state: State, at: datetime) -> Findings:
    """Find addresses that two adapters have, and adapters without an address."""
    members = {node.id for node in in_service(full_nodes(state))}
    adapters = [adapter for adapter in state.all(Interface) if adapter.node in members]
    by_address = defaultdict(list)
    for adapter in adapters:
        by_address[adapter.address].append(adapter)
    missing = by_address.pop("", [])
    if not by_address:
        yield unknown(say("found-no-addresses"))
    elif missing and on_real_windows(state):  # Windows lists no adapter without an address, but it may have only IPv6
        yield unknown(say("found-value-not-reported", nodes=listed(missing)))
    elif missing:
        yield warning(say("found-adapters-without-address", adapters=listed(missing), count=len(missing)))
    for address, same in sorted(by_address.items()):
        if len(same) > 1:
            yield failed(say("found-address-twice", address=address, adapters=listed(same)))


def fitting_subnets(state: State, at: datetime) -> Findings:
    """Find addresses outside the subnet of their network, and networks that share a subnet."""
    networks = {network.id: network for network in state.all(Network) if network.subnet}
    if not networks:
        yield unknown(say("found-no-subnets"))
    elif on_real_windows(state) and (missing := [network for network in state.all(Network) if not network.subnet]):
        yield unknown(say("found-value-not-reported", nodes=listed(missing)), missing)
    shared = defaultdict(list)
    for network in networks.values():
        shared[network.subnet].append(network)
    for subnet, same in sorted(shared.items()):
        if len(same) > 1 and not subnet.startswith(LINK_LOCAL):
            yield warning(say("found-subnet-twice", subnet=subnet, networks=listed(same)), same)
    outside = [
        adapter
        for adapter in state.all(Interface)
        if adapter.network in networks and not _lies_in(adapter.address, networks[adapter.network].subnet)
    ]
    if outside:
        yield failed(say("found-addresses-outside", adapters=listed(outside), count=len(outside)))


def migration_network(state: State, at: datetime) -> Findings:
    """Find nodes that live migrations cannot reach or leave."""
    if not any(network.migration_rank for network in state.all(Network)):
        # Windows has this property in the same place as the choice of networks.
        is_unread = on_real_windows(state) and "MoveTypeThreshold" not in dict(state.cluster.properties)
        yield (
            unknown(say("found-migration-networks-unknown"))
            if is_unread
            else warning(say("found-no-migration-network"))
        )
    alone = without_migration_network(state) if len(in_service(full_nodes(state))) > 1 else frozenset()
    routed = alone & subnets.migrating_through_routers(state)
    if nodes := [node for node in state.nodes() if node.id in routed]:
        yield unknown(say("found-migrations-routed", nodes=listed(nodes)), nodes)
    if nodes := [node for node in state.nodes() if node.id in alone - routed]:
        yield failed(say("found-nodes-without-migration", nodes=listed(nodes), count=len(nodes)), nodes)


def fast_migrations(state: State, at: datetime) -> Findings:
    """Find out whether the first network for live migrations is slower than others of the cluster."""
    chosen = migration_networks(state)[:1]
    if not chosen or not chosen[0].speed_mbit:
        yield unknown(say("found-no-speed"))
        return
    faster = [network for network in _of_cluster(state) if network.speed_mbit > chosen[0].speed_mbit]
    if faster:
        figures = {"speed_mbit": chosen[0].speed_mbit, "faster_mbit": max(network.speed_mbit for network in faster)}
        yield warning(say("found-slow-migration-network", network=chosen[0].name, **figures), chosen)


def _of_cluster(state: State) -> list[Network]:
    """Return the networks for cluster traffic."""
    return [network for network in state.all(Network) if network.use is not NetworkUse.NONE]


def _lies_in(address: str, subnet: str) -> bool:
    """Return whether the address is in the subnet. Unknown ones are reported by other tests."""
    try:
        own = ip_address(address)
        network = ip_network(subnet, strict=False)
    except ValueError:
        return True
    return own.version != network.version or own in network


def _migrates(state: State) -> bool:
    """Return whether live migrations matter. Pacemaker's resource agents choose their address themselves."""
    if on_real_windows(state):
        return any(role.type is RoleType.VIRTUAL_MACHINE for role in state.all(Role))
    return on_windows(state)


TESTS = (
    ValidationTest("network-count", Category.NETWORKS, two_networks),
    ValidationTest("network-connections", Category.NETWORKS, all_connected),
    ValidationTest("network-states", Category.NETWORKS, all_working),
    ValidationTest("network-addresses", Category.NETWORKS, unique_addresses),
    ValidationTest("network-subnets", Category.NETWORKS, fitting_subnets),
    ValidationTest("migration-networks", Category.NETWORKS, migration_network, _migrates),
    ValidationTest("migration-speed", Category.NETWORKS, fast_migrations, _migrates),
)
