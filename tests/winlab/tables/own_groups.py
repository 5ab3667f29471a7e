"""The groups that the cluster has for itself, and the simulator has not: for core resources, disks and pools."""

from collections.abc import Iterable

from clusters.domain.items import Disk, Resource, Role, Witness
from clusters.domain.pools.items import StoragePool
from clusters.domain.states import DiskState, DiskUse, Priority, ResourceState, RoleState, RoleType, WitnessKind
from tests.winlab import ids
from tests.winlab.tables.groups import Group, Member, group_row, member_of
from tests.winlab.tables.view import DOMAIN, View

SHARED_VOLUME_GROUP, POOL_GROUP = 4, 5
CAU_GROUP = "cluster-aware updating"
WITNESS_TYPES = {WitnessKind.SHARE: "file-share-witness", WitnessKind.CLOUD: "cloud-witness"}
ONLINE = ResourceState.ONLINE


def own_groups(view: View) -> dict[str, Group]:
    """Return them by what stands for their role in `ids`."""
    disks, host = sorted(view.state.all(Disk), key=lambda disk: disk.id), view.state.cluster.current_host
    core = Role(ids.CORE_GROUP, view.translated("Cluster Group"), RoleType.CORE, RoleState.ONLINE, owner=host)
    groups = {core.id: _group(view, core, core_resources(view))}
    available = [disk for disk in disks if disk.use is DiskUse.AVAILABLE]
    name, owner = view.translated("Available Storage"), next((disk.owner for disk in available if disk.owner), host)
    storage = Role(ids.AVAILABLE_STORAGE, name, RoleType.AVAILABLE_STORAGE, _state_of(available), owner=owner)
    groups[storage.id] = _group(view, storage, map(disk_resource, available))
    for disk in disks:
        if disk.use is DiskUse.SHARED_VOLUME:
            key = ids.volume_group(disk.id)
            role = Role(key, ids.group_id(key), state=_state_of([disk]), owner=disk.owner or host)
            groups[key] = _group(view, role, [disk_resource(disk)], GroupType=SHARED_VOLUME_GROUP)
    for pool in view.state.all(StoragePool):
        key = f"pool/{pool.id}"
        role = Role(key, ids.group_id(key), state=RoleState(pool.state), owner=pool.owner or host)
        resource = Resource(key, pool.name, key, "storage-pool", pool.state)
        groups[key] = _group(view, role, [resource], GroupType=POOL_GROUP)
    if view.has_cau_role:
        name = f"CAU{view.state.cluster.name[:8]}x7k"
        role = Role(CAU_GROUP, name, RoleType.CLUSTER_AWARE_UPDATING, RoleState.ONLINE, owner=host)
        resource = Resource(f"{CAU_GROUP} resource", f"{role.name}Resource", role.id, "cau", ONLINE)
        member = (group := _group(view, role, [resource])).members[0]
        groups[role.id] = Group(group.row, (Member(member.row._replace(Type="ClusterAwareUpdatingResource")),))
    return groups


def core_resources(view: View) -> list[Resource]:
    cluster, witness, group = view.state.cluster, view.state.find(Witness, "witness"), ids.CORE_GROUP
    name, address = view.translated("Cluster Name"), view.translated("Cluster IP Address")
    addresses = [Resource(ids.CLUSTER_ADDRESS, address, group, "ip-address", ONLINE, setting=cluster.address)]
    addresses *= bool(cluster.address)
    needs = tuple(address.id for address in addresses)
    resources = [
        Resource(ids.CLUSTER_NAME, name, group, "network-name", ONLINE, needs, setting=cluster.name),
        *addresses,
    ]
    if witness and witness.type in WITNESS_TYPES:
        kind, state = WITNESS_TYPES[witness.type], ResourceState(witness.state)
        share = witness.name if witness.name.startswith("\\\\") else f"\\\\files.{DOMAIN}\\witness"
        name = view.translated(kind.replace("-", " ").title())
        resources.append(Resource(ids.WITNESS, name, group, kind, state, restart_action=1, setting=share))
    return resources + [disk_resource(disk) for disk in view.state.all(Disk) if disk.use is DiskUse.WITNESS]


def disk_resource(disk: Disk) -> Resource:
    is_online = disk.state in (DiskState.MAINTENANCE, DiskState.REDIRECTED)
    return Resource(disk.id, disk.name, "", "physical-disk", ONLINE if is_online else ResourceState(disk.state))


def _group(view: View, role: Role, resources: Iterable[Resource], **values: int) -> Group:
    row = group_row(view, role)._replace(Priority=Priority.HIGH, **values)
    return Group(row, tuple(member_of(view, row, resource) for resource in resources))


def _state_of(disks: list[Disk]) -> RoleState:
    states = {disk_resource(disk).state for disk in disks}
    if ResourceState.FAILED in states:
        return RoleState.FAILED
    return RoleState.OFFLINE if ONLINE not in states else RoleState.ONLINE if len(states) == 1 else RoleState.PARTIAL
