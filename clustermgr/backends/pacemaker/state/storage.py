"""Disks and shared volumes, from resource agents for storage. Pure.

A cloned file system is mounted on several nodes, like a Cluster Shared Volume of Windows. Any other file system is a
clustered disk of its role.
"""

from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.instances import InstanceStatus, instance_status
from clustermgr.backends.pacemaker.state.nodes import is_reliable
from clustermgr.backends.pacemaker.state.roles import is_wanted, resource_type
from clusters.domain.items import Disk, VolumeAccess
from clusters.domain.states import NODE_OUT_OF_SERVICE, AccessState, DiskState, DiskUse, ResourceState

STATES = {
    ResourceState.ONLINE: DiskState.ONLINE,
    ResourceState.OFFLINE: DiskState.OFFLINE,
    ResourceState.FAILED: DiskState.FAILED,
}


def storage(chosen: ChosenView) -> Iterator[Disk | VolumeAccess]:
    """Return the disks, and each node's access to shared volumes."""
    for unit in chosen.view.monitor.units:
        disks = (member for member in unit.members if resource_type(member.agent) == "disk")
        for identity in dict.fromkeys(map(configured_id, disks)):
            yield from _disk(identity, unit, chosen)


def _disk(identity: str, unit: Unit, chosen: ChosenView) -> Iterator[Disk | VolumeAccess]:
    shared = unit.kind in ("clone", "bundle")
    cib = chosen.view.cib
    instances = (member for member in unit.members if configured_id(member) == identity)
    statuses = [instance_status(instance, chosen, is_wanted(unit, cib, instance), shared) for instance in instances]
    definition = cib.definitions.get(identity) or Definition(identity, "", {}, {}, {}, None)
    best = min(statuses, key=lambda part: _rank(part.state))
    yield Disk(
        id=identity,
        name=identity,
        state=STATES.get(best.state, DiskState.UNKNOWN),
        use=DiskUse.SHARED_VOLUME if shared else DiskUse.ROLE,
        role="" if shared else unit.id,
        owner=best.owner,
        path=definition.params.get("directory", ""),
        file_system=definition.params.get("fstype", ""),
        information=best.information,
    )
    if shared:
        yield from _access(identity, statuses, chosen)


def _rank(state: ResourceState) -> int:
    """Return the sort key of an instance. A volume has the state of the best one."""
    order = (ResourceState.ONLINE, ResourceState.FAILED, ResourceState.UNKNOWN)
    return order.index(state) if state in order else len(order)


def _access(identity: str, statuses: list[InstanceStatus], chosen: ChosenView) -> Iterator[VolumeAccess]:
    online = {node for part in statuses if part.state is ResourceState.ONLINE for node in part.instance.nodes}
    failed = {node for part in statuses if part.state is ResourceState.FAILED for node in part.instance.nodes}
    for node in chosen.view.monitor.nodes:
        if chosen.trusted and is_reliable(node, chosen.view):
            state = AccessState.DIRECT if node.id in online else AccessState.UNAVAILABLE
            is_emptied = (node.shutdown or node.standby) and not node.standby_onfail
            reason = NODE_OUT_OF_SERVICE if is_emptied and node.id not in online | failed else ""
            yield VolumeAccess(f"{identity}@{node.id}", f"{identity} @ {node.name}", identity, node.id, state, reason)
