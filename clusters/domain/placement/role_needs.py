"""The needs of all kinds of roles, and the tables to which other apps add those of theirs."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from ipaddress import ip_address, ip_network

from clusters.domain.items import Disk, Interface, Network, Resource, Role, VolumeAccess
from clusters.domain.messages import say
from clusters.domain.placement.migration_networks import unconnected_for_migrations
from clusters.domain.placement.needs import ArrivalMethod, Lack, LacksOf, Need
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskState, DiskUse, NetworkState, NodeState, RoleType
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.traits import Trait

NEEDED_VOLUMES: ListRegistry[Callable[[State, str], Collection[str]]] = ListRegistry()
"""Functions that return the shared volumes that a role needs."""
UNREAD_VOLUMES: ListRegistry[Callable[[State], object]] = ListRegistry()
"""Functions that return something true if the volumes of a running role are unknown."""
MOVES_LIVE: ListRegistry[Callable[[State, Role], bool]] = ListRegistry()
"""Functions that return whether the cluster moves a running role without interrupting it."""
IS_SAVED: ListRegistry[Callable[[State, Role, bool], bool]] = ListRegistry()
"""Functions that return whether a move saves the memory of a role; with True, whether a drain does."""
STARTUP_MEMORY: ListRegistry[Callable[[State], Mapping[str, int]]] = ListRegistry()
"""Functions that return, in MB, the memory of the running roles that need more to start than they use now."""

NO_PATH = "NoDiskConnectivity"
"""The reason of an access that is redirected because the node has no path of its own."""
NOT_UNDERSTOOD = frozenset(
    {"why-not-understood", "why-avoids", "why-clone-absent", "why-clone-unpromotable", "why-health-lowers-score"}
)
"""Placement reasons that only the cluster can evaluate. They concern the node that they name, or else all."""
NEEDS_CAPACITY = "role-capacity"
LACKS_CAPACITY = "capacity-may-not-suffice"
"""A placement reason of a role, and a remark of a node. Together they leave it open whether the role fits."""
LINK_DOWN = frozenset({NetworkState.FAILED, NetworkState.DOWN, NetworkState.UNREACHABLE})


def needed_volumes(state: State, role: str) -> set[str]:
    return {volume for find in NEEDED_VOLUMES for volume in find(state, role)}


def way_of_drain(state: State, role: Role) -> ArrivalMethod:
    """Return how a drain moves the role."""
    if any(moves_live(state, role) for moves_live in MOVES_LIVE):
        return ArrivalMethod.LIVE
    return way_of_move(state, role, is_drained=True)


def way_of_move(state: State, role: Role, is_drained: bool = False) -> ArrivalMethod:
    """Return how the role arrives if it is not live migrated."""
    return (
        ArrivalMethod.SAVED if any(is_saved(state, role, is_drained) for is_saved in IS_SAVED) else ArrivalMethod.STARTS
    )


def accepting_ids(state: State) -> frozenset[str]:
    """Return the nodes that are up and not paused. What the others lack does not matter."""
    return frozenset(node.id for node in state.nodes() if node.state is NodeState.UP and not node.paused)


def without_paths(state: State) -> frozenset[str]:
    """Return the nodes that have lost their own path to a shared volume. A failed volume says nothing about nodes."""
    failed = {disk.id for disk in state.all(Disk) if disk.state is DiskState.FAILED}
    cut = (access for access in state.all(VolumeAccess) if access.reason == NO_PATH)
    return frozenset(access.node for access in cut if access.disk not in failed)


def constraints(state: State) -> LacksOf:
    """A backend reports the nodes that its cluster excludes, and constraints that the console does not understand."""
    everywhere = accepting_ids(state)
    by_name = {node.name: frozenset({node.id}) for node in state.nodes()}
    notes = ((node, remark) for node in state.nodes() for remark in node.remarks if remark.code == LACKS_CAPACITY)
    tight = [Lack(frozenset({node.id}), remark, is_certain=False) for node, remark in notes]

    def lacks_of(role: Role) -> Sequence[Lack]:
        if not (role.failed_nodes or role.placement_reasons):
            return ()
        lacks = [Lack(frozenset({dict(why.params).get("node", "")}), why) for why in role.failed_nodes]
        for why in role.placement_reasons:
            if why.code in NOT_UNDERSTOOD:
                nodes = by_name.get(dict(why.params).get("node", ""), everywhere)
                lacks.append(Lack(nodes - {role.owner}, why, is_certain=False))
            elif why.code == NEEDS_CAPACITY:
                lacks += tight
        return lacks

    return lacks_of


def read_owners(state: State) -> LacksOf | None:
    """The possible owners of a virtual machine on Windows are unknown until its resources list them."""
    if Trait.WINDOWS not in state.cluster.traits:
        return None
    read = {resource.role for resource in state.limited_resources()}
    everywhere = accepting_ids(state)

    @cache
    def unread(owner: str) -> Sequence[Lack]:
        return (Lack(everywhere - {owner}, say("windows-owners-not-read"), is_certain=False),)

    def lacks_of(role: Role) -> Sequence[Lack]:
        return (
            unread(role.owner) if role.type is RoleType.VIRTUAL_MACHINE and role.owner and role.id not in read else ()
        )

    return lacks_of


def volumes(state: State) -> LacksOf | None:
    """A node must reach the volumes of the role. A volume that no node reaches says nothing about nodes."""
    accesses = defaultdict[str, dict[str, AccessState]](dict)
    for access in state.all(VolumeAccess):
        accesses[access.disk][access.node] = access.state
    nodes = accepting_ids(state)
    shared = (disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME or disk.id in accesses)
    by_volume = {disk.id: found for disk in shared if (found := tuple(_volume_lacks(disk, accesses[disk.id], nodes)))}
    if not by_volume:
        return None
    return lambda role: [lack for disk in sorted(needed_volumes(state, role.id)) for lack in by_volume.get(disk, ())]


def _volume_lacks(disk: Disk, accesses: dict[str, AccessState], nodes: frozenset[str]) -> Iterator[Lack]:
    cut = frozenset(node for node, access in accesses.items() if access is AccessState.UNAVAILABLE)
    if cut & nodes and len(cut) < len(accesses):
        yield Lack(cut, say("volume-not-reached-there", disk=disk.id))
    if (unread := nodes.difference(accesses)) and disk.state is not DiskState.OFFLINE:
        yield Lack(unread, say("volume-access-unknown", disk=disk.id), is_certain=False)


def own_disks(state: State) -> LacksOf | None:
    """Only a failover shows whether a node reaches the disk of a role. That is in doubt if it has lost other paths."""
    owners = {disk.role for disk in state.all(Disk) if disk.use is DiskUse.ROLE}
    cut = without_paths(state) if owners else None
    if not cut:
        return None

    def lacks(role: Role) -> Sequence[Lack]:
        doubts = ((node, say("disk-paths-unknown", node=node, name=role.name)) for node in sorted(cut))
        return [Lack(frozenset({node}), doubt, is_certain=False) for node, doubt in doubts] if role.id in owners else ()

    return lacks


def networks(state: State) -> LacksOf | None:
    """An IP address comes online only on a node that is connected to its network. One address of a role is enough."""
    nodes = accepting_ids(state)
    adapters = state.all(Interface)
    read = nodes.intersection(adapter.node for adapter in adapters)
    working = defaultdict[str, set[str]](set)
    for adapter in adapters:
        if adapter.state not in LINK_DOWN:
            working[adapter.network].add(adapter.node)
    known = state.all(Network)
    cut = {network.id: read - working[network.id] for network in known}
    if not any(cut.values()):
        return None

    def lacks_of(role: Role) -> Sequence[Lack]:
        resources = () if role.type is RoleType.VIRTUAL_MACHINE else state.resources_of(role.id)
        used = [network for network in known if any(_is_address_in(resource, network) for resource in resources)]
        without = frozenset(node for node in nodes if used and all(node in cut[network.id] for network in used))
        return (Lack(without, say("network-not-connected-there", network=used[0].id)),) if without else ()

    return lacks_of


def _is_address_in(resource: Resource, network: Network) -> bool:
    try:
        return resource.type == "ip-address" and ip_address(resource.setting) in ip_network(
            network.subnet, strict=False
        )
    except ValueError:  # not read, or from DHCP
        return False


def migration_network(state: State) -> LacksOf | None:
    """A live migration needs a network that connects both nodes."""
    unconnected = unconnected_for_migrations(state)
    if not unconnected:
        return None

    @cache
    def lacks_of_node(source: str) -> Sequence[Lack]:
        return [
            Lack(frozenset({target}), say("no-migration-network-between", node=source, other=target))
            for target in sorted(unconnected.get(source, ()))
        ]

    return lambda role: lacks_of_node(role.owner)


NEEDS: ListRegistry[Need] = ListRegistry([constraints, read_owners, volumes, own_disks, networks])
LIVE_NEEDS: ListRegistry[Need] = ListRegistry([migration_network])
"""What a live migration needs as well."""
START_NEEDS: ListRegistry[Need] = ListRegistry()
"""What a start needs as well."""
MEMORY_NEEDS: ListRegistry[Need] = ListRegistry()
"""What a role needs to continue with its memory, live or saved."""


def needs_of(way: ArrivalMethod) -> tuple[Need, ...]:
    if way is ArrivalMethod.STARTS:
        return *NEEDS, *START_NEEDS
    return *NEEDS, *(LIVE_NEEDS if way is ArrivalMethod.LIVE else START_NEEDS), *MEMORY_NEEDS
