"""What the copy of a cluster cannot have, and how that changes a rehearsal."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations

from clustermgr.backends.simulator.copies.changes import is_leaving
from clustermgr.backends.simulator.copies.from_state import NEWEST, needs_one_of_two_nodes
from clustermgr.backends.simulator.copies.storage import is_unmounted
from clustermgr.backends.simulator.engine.engine import Tables
from clustermgr.backends.simulator.pools.drives import simulated_pools
from clusters.domain.items import Disk, Interface, Network, Node, Resource, Role, VolumeAccess, Witness
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.items import StoragePool
from clusters.domain.pools.settling import unhealthy_volumes
from clusters.domain.state import State
from clusters.domain.states import NetworkUse, NodeState, RoleState, WitnessKind
from clusters.domain.text.name_lists import listed
from clusters.domain.unread import has_unread_owners
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import windows_version


@dataclass(frozen=True, slots=True)
class CopyDifference:
    """If it `matters`, a rehearsal can end differently from the same failure in the real cluster."""

    what: Message
    effect: Message = NOTHING
    matters: bool = True


def of_cluster(state: State, tables: Tables) -> Iterator[CopyDifference]:
    """Yield the differences that do not concern virtual machines."""
    if Trait.SIMULATED not in state.cluster.traits:
        yield from _of_rules(state)
        yield from _of_real_objects(state, tables)
    yield from _of_moment(state)
    yield CopyDifference(say("copy-without-history"), matters=False)
    yield CopyDifference(say("copy-without-console-settings"), matters=False)
    yield CopyDifference(say("copy-without-remarks"), matters=False)


def _of_rules(state: State) -> Iterator[CopyDifference]:
    info = state.cluster
    version = windows_version(info)
    if version is None:
        yield CopyDifference(say("copy-follows-windows", version=NEWEST.label), say("copy-may-choose-other-nodes"))
        yield CopyDifference(say("copy-without-constraints"), say("copy-ignores-constraints"))
    elif version.name != info.profile:
        yield CopyDifference(say("copy-of-nearest-version", version=version.name), say("copy-lacks-newer-behaviour"))
    if Trait.FENCING in info.traits:
        yield CopyDifference(say("copy-without-fencing"), say("copy-restarts-without-fencing"))
    if needs_one_of_two_nodes(state):
        yield CopyDifference(say("copy-has-witness-for-two-nodes"), say("copy-can-lose-that-witness"))
    if any(witness.type is WitnessKind.DEVICE for witness in state.all(Witness)):
        yield CopyDifference(say("copy-has-share-for-device"), say("copy-may-choose-other-side"))


def _of_real_objects(state: State, tables: Tables) -> Iterator[CopyDifference]:
    yield CopyDifference(say("copy-has-usual-durations"), say("copy-times-differ"))
    roles = state.all(Role)
    if nodes := [node for node in state.all(Node) if not node.memory_mb]:
        yield CopyDifference(say("copy-without-memory-of-nodes", names=listed(nodes)), say("copy-finds-enough-memory"))
    if unknown := [role for role in roles if role.memory_mb is None]:
        yield CopyDifference(
            say("copy-without-memory-of-roles", names=listed(unknown)), say("copy-finds-enough-memory")
        )
    if unread := [role for role in roles if has_unread_owners(state, role.id)]:
        yield CopyDifference(say("copy-without-possible-owners", names=listed(unread)), say("copy-allows-every-node"))
    if others := [resource for resource in state.all(Resource) if resource.type not in tables.resource_types]:
        yield CopyDifference(
            say("copy-has-generic-resources", names=listed(others)), say("copy-starts-resources-anywhere")
        )
    yield from _of_pools(state)
    if not _share_a_network(state):
        yield CopyDifference(say("copy-has-routed-network"), say("copy-keeps-routed-contact"))
    if partial := _partly_mounted(state):
        yield CopyDifference(say("copy-redirects-volumes", names=listed(partial)), say("copy-starts-without-volume"))
    if ownerless := [role for role in roles if state.find(Node, role.owner) is None]:
        yield CopyDifference(say("copy-gives-owners", names=listed(ownerless)), matters=False)
    yield CopyDifference(say("copy-without-accounts"), matters=False)


def _of_pools(state: State) -> Iterator[CopyDifference]:
    simulated = {pool.id for pool in simulated_pools(state)}
    if len(simulated) < len(state.all(StoragePool)):
        yield CopyDifference(say("copy-without-pool-disks"), say("copy-keeps-pool-volumes"))
    if unhealthy := [volume for volume in unhealthy_volumes(state) if volume.pool in simulated]:
        yield CopyDifference(say("copy-guesses-repairs", names=listed(unhealthy)), say("copy-bears-other-failures"))
    if simulated:
        yield CopyDifference(say("copy-derives-pool-health"), matters=False)


def _share_a_network(state: State) -> bool:
    """Return whether every two nodes have an adapter in the same network of the cluster."""
    used = {network.id for network in state.all(Network) if network.use is not NetworkUse.NONE}
    networks: dict[str, set[str]] = {node.id: set() for node in state.all(Node)}
    for adapter in state.all(Interface):
        networks.get(adapter.node, set()).update(used & {adapter.network})
    return all(first & second for first, second in combinations(networks.values(), 2))


def _partly_mounted(state: State) -> list[Disk]:
    """Return the volumes that a member cannot use for a reason that the simulator does not have."""
    members = {node.id for node in state.all(Node) if node.state in IN_SERVICE}
    ids = {access.disk for access in state.all(VolumeAccess) if access.node in members and is_unmounted(access)}
    return [disk for disk in state.all(Disk) if disk.id in ids]


def _of_moment(state: State) -> Iterator[CopyDifference]:
    if changing := [role for role in state.all(Role) if role.state is RoleState.PENDING or is_leaving(role)]:
        yield CopyDifference(say("copy-repeats-changes", names=listed(changing)), say("copy-ends-changes-differently"))
    if failed := [role for role in state.all(Role) if role.state is RoleState.FAILED]:
        yield CopyDifference(say("copy-without-failure-causes", names=listed(failed)), say("copy-starts-failed-roles"))
    if unknown := [node for node in state.all(Node) if node.state is NodeState.UNKNOWN]:
        yield CopyDifference(say("copy-with-unknown-nodes", names=listed(unknown)), say("copy-counts-nodes-as-down"))
    if not state.cluster.has_quorum:
        yield CopyDifference(say("copy-without-quorum"), say("copy-must-be-started"))
