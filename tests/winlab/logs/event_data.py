"""The values that Windows stores with an event."""

from collections.abc import Callable
from dataclasses import dataclass

from clusters.domain.items import Disk, Interface, Item, Network, Node, Resource, Role
from clusters.domain.log import LogEntry
from clusters.domain.state import State
from tests.winlab import ids
from tests.winlab.tables.cluster import NO_NODE_AVAILABLE
from tests.winlab.tables.own_groups import core_resources
from tests.winlab.tables.roles import library_of
from tests.winlab.tables.view import View, type_name
from vms.domain.items import VirtualMachine

VOLUME_ERRORS = {5120: "STATUS_CONNECTION_DISCONNECTED(c000020c)", 5142: "(1460)"}
MIGRATION_FAILED = "Live migration of '{}' failed.", "Fehler bei der Livemigration von '{}'."


@dataclass(frozen=True)
class Event:
    """An event of the simulator. `before` is the state shortly before it, which still has what it removed."""

    view: View
    before: State
    entry: LogEntry

    def value(self, name: str) -> str:
        """Return the value that Windows has under this name."""
        return VALUES[name](self)

    def param(self, name: str) -> str:
        return dict(self.entry.params).get(name, "")

    def find[T: Item](self, kind: type[T], identity: str = "") -> T | None:
        """Return the item with this id, or else the subject."""
        identity = identity or (self.entry.subject.id if self.entry.subject else "")
        return self.view.state.find(kind, identity) or self.before.find(kind, identity)

    def name_of(self, kind: type[Item], identity: str = "") -> str:
        item = self.find(kind, identity)
        return item.name if item else identity

    def resource(self) -> Resource | None:
        """Return the subject, or the resource that stands for it."""
        subject = self.entry.subject
        if subject.kind == "witness":
            return next((resource for resource in core_resources(self.view) if resource.id == ids.WITNESS), None)
        if subject.kind == "role":
            resources = self.before.resources_of(subject.id)
            return next((resource for resource in resources if resource.type == "virtual-machine"), None)
        return self.find(Resource)


def _resource_name(event: Event) -> str:
    if event.entry.subject.kind == "disk":
        return event.name_of(Disk)
    resource = event.resource()
    return event.view.resource_name(resource) if resource else ""


def _type(event: Event) -> str:
    resource = event.resource()
    return type_name(resource.type) if resource else ""


def _node(event: Event) -> str:
    kind = event.entry.subject.kind
    if kind == "interface":
        return event.name_of(Node, event.find(Interface).node)
    return event.param("node") if kind == "node" else event.name_of(Node, event.entry.node)


def _source(event: Event) -> str:
    if event.entry.code == 1154:  # a failback is logged by its target
        owners = (role.owner for role in event.before.all(Role) if role.name == event.param("role"))
        return event.name_of(Node, next(owners, ""))
    return event.name_of(Node, event.param("source") or event.entry.node)


def _machine_names(event: Event) -> str:
    if event.entry.subject.kind == "role":
        return event.name_of(Role)
    return ", ".join(vm.name for vm in event.before.all(VirtualMachine) if vm.owner == event.entry.subject.id)


def _network(event: Event) -> str:
    interface = event.find(Interface) if event.entry.subject.kind == "interface" else None
    return event.name_of(Network, interface.network if interface else "")


def _quarantine_end(event: Event) -> str:
    node = event.find(Node)
    return f"{node.until:%Y/%m/%d-%H:%M:%S}.000" if node and node.until else ""


VALUES: dict[str, Callable[[Event], str]] = {
    "ClusterName": lambda event: event.view.state.cluster.name,
    "NodeName": _node,
    "SourceNode": _source,
    "DestinationNode": lambda event: event.name_of(Node, event.param("target")),
    "NumberOfFailures": lambda event: str(event.view.engine.setting("QuarantineThreshold", 3)),
    "QuarantineEnd": _quarantine_end,
    "ResourceGroup": lambda event: event.param("role") or event.name_of(Role),
    "PreemptorGroup": lambda event: event.param("by"),
    "ResourceName": _resource_name,
    "ResourceType": _type,
    "ResTypeDll": _type,
    "DllName": lambda event: library_of(_type(event)),
    "ShareName": lambda event: resource.setting if (resource := event.resource()) else "",
    "InterfaceName": lambda event: event.name_of(Interface),
    "NetworkName": _network,
    "VolumeName": lambda event: ids.folder_of(event.view.state, event.entry.subject.id).rpartition("\\")[2],
    "ErrorCode": lambda event: VOLUME_ERRORS.get(event.entry.code, hex(NO_NODE_AVAILABLE)),
    "VmName": lambda event: event.param("vm") or event.name_of(VirtualMachine),
    "VmId": lambda event: ids.machine_id(vm).upper() if (vm := event.find(VirtualMachine)) else "",
    "VmNames": _machine_names,
    "Seconds": lambda event: f"{int(event.param('blackout_ms') or event.find(VirtualMachine).blackout_ms) / 1000:.1f}",
    "Parameter1": lambda event: MIGRATION_FAILED[event.view.is_german].format(_resource_name(event)),
}
