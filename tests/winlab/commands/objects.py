"""Get-WsfcObject: finds the item of the simulator that has an id of Windows."""

from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING, Any
from uuid import UUID

from clusters.domain.affinity import AffinityRule
from clusters.domain.items import Disk, GroupSet, Network, Resource, Role
from clusters.domain.states import DiskUse
from clusters.domain.unclustered_disks import UnclusteredDisk
from tests.winlab import errors, ids
from tests.winlab.binding import KINDS
from tests.winlab.commands.call import Call, Found, translates
from tests.winlab.server.output import net_object
from tests.winlab.tables.hardware import SERVICES
from tests.winlab.tables.machines import machines_on
from tests.winlab.tables.own_groups import core_resources, disk_resource
from tests.winlab.tables.roles import TYPES
from tests.winlab.versions import W2016, W2019

if TYPE_CHECKING:
    from tests.winlab.lab import Lab

OF_HYPERV = ("Machine", "Checkpoint", "Device")
SINCE = {"GroupSet": W2016, "AffinityRule": W2019}


@translates("", "Get-WsfcObject")
def find(call: Call, kind: str, id: str) -> Found:  # noqa: A002 (the name of the parameter)
    wanted = ids.plain(id)
    if not wanted.strip() or wanted == str(UUID(int=0)):
        raise errors.of_module("WsfcIdInvalid", f"'{id}' is not an id.", id)
    if call.lab.view.build < SINCE.get(kind, 0):
        raise errors.unknown_command(f"Get-Cluster{kind}")
    for found in OBJECTS[kind](call):
        if ids.plain(found.id) == wanted:
            return found
    if kind in OF_HYPERV:
        raise errors.of_module("WsfcNotOnThisNode", f"This node has no {kind} with the id '{id}'.", id)
    raise errors.of_module("WsfcObjectNotFound", f"There is no {kind} with the id '{id}'.", id)


def output_of(found: Found, lab: Lab) -> Any:
    """Return the object with its id and name. The real ones have more properties."""
    kind = {"CoreGroup": "Group", "StorageGroup": "Group", "CoreResource": "Resource"}.get(found.kind, found.kind)
    name, is_cluster = found.item.name, kind in KINDS and kind not in OF_HYPERV
    if kind == "Checkpoint":
        name = next(checkpoint.name for checkpoint in found.item.checkpoints if checkpoint.id == found.part)
    whole_kind = f"Microsoft.{'FailoverClusters' if is_cluster else 'HyperV'}.PowerShell.{KINDS.get(kind, kind)}"
    identity = UUID(found.id) if kind in ("Machine", "Checkpoint") else found.id
    values = {"Id": identity, "Name": name}
    if kind == "Machine" and lab.view.build >= W2016:
        values["CheckpointType"] = checkpoint_type(lab, found.item)
    return net_object(whole_kind, name, values)


def _groups(call: Call) -> Iterator[Found]:
    yield from _all(call, "Group", Role, ids.group_id)
    for kind, key in (("CoreGroup", ids.CORE_GROUP), ("StorageGroup", ids.AVAILABLE_STORAGE)):
        yield Found(kind, ids.group_id(key), Role(key, call.lab.database.groups[key].row.Name))


def _resources(call: Call) -> Iterator[Found]:
    """A disk outside of roles is a resource without a role."""
    disks = (disk_resource(disk) for disk in call.facts.all(Disk) if disk.use is not DiskUse.ROLE)
    for resource in (*call.facts.all(Resource), *disks):
        yield Found("Resource", ids.resource_id(resource.id), resource)
    for resource in core_resources(call.lab.view):
        yield Found("CoreResource", ids.resource_id(resource.id), resource)


def _machines(call: Call) -> list[Found]:
    return [Found("Machine", ids.machine_id(machine), machine) for machine in machines_on(call.lab.view, call.node.id)]


def _checkpoints(call: Call) -> Iterator[Found]:
    for machine in machines_on(call.lab.view, call.node.id):
        for checkpoint in machine.checkpoints:
            yield Found("Checkpoint", ids.checkpoint_id(machine, checkpoint.id), machine, checkpoint.id)


def _devices(call: Call) -> Iterator[Found]:
    for machine in machines_on(call.lab.view, call.node.id):
        yield Found("DvdDrive", ids.drive_id(machine), machine)
        for disk in machine.disks:
            yield Found("HardDiskDrive", ids.drive_id(machine, disk.id), machine, disk.id)
        for adapter in machine.adapters:
            yield Found("VMNetworkAdapter", ids.device_id(machine, adapter.id), machine, adapter.id)
        for name, service in SERVICES.items():
            yield Found("VMIntegrationComponent", f"Microsoft:{ids.machine_id(machine)}\\{service}", machine, name)


def _all(call: Call, kind: str, items: type, id_of: Callable[[str], str]) -> Iterator[Found]:
    return (Found(kind, id_of(item.id), item) for item in call.facts.all(items))


OBJECTS: dict[str, Callable[[Call], Iterable[Found]]] = {
    "Cluster": lambda call: [Found("Cluster", call.lab.view.cluster_id, call.facts.cluster)],
    "Node": lambda call: (Found("Node", str(call.lab.view.node_numbers[node.id]), node) for node in call.facts.nodes()),
    "Group": _groups,
    "Resource": _resources,
    "ResourceType": lambda call: (Found("ResourceType", name, Resource(name, name, "")) for name in TYPES),
    "Network": lambda call: _all(call, "Network", Network, ids.network_id),
    "Volume": lambda call: (
        found for found in _all(call, "Volume", Disk, ids.resource_id) if found.item.use is DiskUse.SHARED_VOLUME
    ),
    "AvailableDisk": lambda call: _all(call, "AvailableDisk", UnclusteredDisk, ids.available_disk_id),
    "GroupSet": lambda call: (Found("GroupSet", group.name, group) for group in call.facts.all(GroupSet)),
    "AffinityRule": lambda call: (Found("AffinityRule", rule.name, rule) for rule in call.facts.all(AffinityRule)),
    "Machine": _machines,
    "Checkpoint": _checkpoints,
    "Device": _devices,
}


def checkpoint_type(lab, machine):
    return lab.commands.checkpoint_types.get(machine.id, "Production" if lab.view.build >= W2016 else "Standard")
