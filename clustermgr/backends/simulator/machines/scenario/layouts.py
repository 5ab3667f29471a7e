"""The lines for virtual machines in a set-up that describes an observed state."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from clustermgr.backends.simulator.machines import files, offers
from clustermgr.backends.simulator.machines.lookup import MACHINE
from clustermgr.backends.simulator.machines.machine import CONFIGURATION
from clustermgr.backends.simulator.machines.scenario.lifecycle_verbs import OFFLINE_ACTIONS
from clustermgr.backends.simulator.scenario.observed import role_layouts as roles
from clustermgr.backends.simulator.scenario.observed.hardware_layouts import A_DISK, A_NODE, GB
from clustermgr.backends.simulator.scenario.observed.layouts import (
    LayoutPart,
    Scene,
    Shape,
    Values,
    VerbLayout,
    same_as,
)
from clustermgr.backends.simulator.scenario.observed.notations import choice, reference, references
from clustermgr.backends.simulator.storage.volumes import DISK_TYPE
from clusters.domain.items import Disk, Item, Node, Resource, Role
from clusters.domain.observing.lifecycle import ROLE_STATUSES
from clusters.domain.states import DiskUse, RoleState, RoleType
from vms.domain.hardware import Checkpoint, IntegrationService, NetworkAdapter, UnmetNeed, VirtualDisk
from vms.domain.items import (
    FileType,
    GuestService,
    Heartbeat,
    HostOffer,
    Power,
    StoredFile,
    UnclusteredMachine,
    VirtualMachine,
)

# Of the disk of a machine.
SIZE_MB = 40 * GB
USED_MB = 8 * GB
RUNNING = (Power.RUNNING, Power.PAUSED)
WORDS = {
    "power": "state", "dirty_mb_s": "dirty", "offline_action": "offline", "heartbeat": "guest_heartbeat",
    "monitor_heartbeat": "heartbeat", "monitored_services": "services", "protected_network": "protected",
    "memory_min_mb": "memory_min", "memory_max_mb": "memory_max", "migration_left_mb": "migration_left",
    "drift": "changed_outside", "disk": "csv",
}  # fmt: skip
OF_ROLE = {"name": "name", "owner": "on", "memory_mb": "memory", "tags": "tags", "ip_addresses": "ip_addresses"}
"""Fields that a machine and its role both have, with their words. The machine's own are "vm_name" and so on."""
NOTATIONS = {
    "on": A_NODE, "vm_on": A_NODE, "csv": A_DISK, "protected": reference("network"), "offline": choice(OFFLINE_ACTIONS),
}  # fmt: skip
NOT_COPIED = ("repairs", "remarks", "warnings")
OWN_WORDS = {name: f"vm_{word}" for name, word in OF_ROLE.items()}
MACHINE_SHAPE = Shape(VirtualMachine, WORDS | OWN_WORDS, NOTATIONS, NOT_COPIED)
OUTSIDE_SHAPE = Shape(VirtualMachine, WORDS | OWN_WORDS | {"id": "vm_id"}, NOTATIONS, NOT_COPIED)
UNCLUSTERED_SHAPE = Shape(UnclusteredMachine, {"node": "on"}, {"on": A_NODE}, without=["machine"])


def _heartbeat(values: Values, scene: Scene) -> Heartbeat:
    if values["state"] is not Power.RUNNING:
        return Heartbeat.NONE
    is_watched = scene.profile.application_monitoring and values["monitor_applications"] and values["services"]
    return Heartbeat.APPLICATIONS_HEALTHY if is_watched else Heartbeat.OK


def _status(values: Values, scene: Scene) -> str:
    is_failed = values["role_state"] is RoleState.FAILED
    return ROLE_STATUSES[RoleState.FAILED] if is_failed else str(values["state"].value)


def _first_volume(values: Values, scene: Scene) -> str:
    return "" if values["disk"] else scene.first_volume


def _usual_disks(values: Values, scene: Scene) -> tuple[VirtualDisk, ...]:
    volume = values.get("disk") or values["csv"]
    return files.one_disk(volume, SIZE_MB, USED_MB) if volume else ()


def _usual_resources(values: Values, scene: Scene) -> tuple[Resource, ...]:
    identity = values["id"]
    name = values["name"]
    disks = [values["disk"]] if values["disk"] else []
    configuration = f"{identity}.config"
    return roles.in_order([
        roles.usual_resource(values, configuration, f"Virtual Machine Configuration {name}", CONFIGURATION),
        roles.usual_resource(values, f"{identity}.vm", f"Virtual Machine {name}", MACHINE, configuration, *disks),
        *(roles.usual_resource(values, disk, disk, DISK_TYPE) for disk in disks),
    ])  # fmt: skip


def _machines(scene: Scene) -> Iterator[Values]:
    machines = {machine.id: machine for machine in scene.state.all(VirtualMachine)}
    own_disks = {disk.id for disk in scene.state.all(Disk) if disk.use is DiskUse.ROLE}
    for values in roles.role_values(scene, (role for role in scene.state.all(Role) if role.id in machines)):
        machine = machines[values["id"]]
        place = {"disk": machine.disk, "csv": ""} if machine.disk in own_disks else {"disk": ""}
        values.update(MACHINE_SHAPE.values(machine), **place)
        yield values


def _machine(values: Values, scene: Scene) -> list[Item]:
    machine = MACHINE_SHAPE.make(values | {"csv": values["disk"]} if values["disk"] else values)
    return [_with_paths(machine, scene), *roles.role_items(values, scene, [values["disk"]])]


def _with_paths(machine: VirtualMachine, scene: Scene) -> VirtualMachine:
    """Return the machine with the paths of the files that its lines name."""

    def found(disk: VirtualDisk) -> VirtualDisk:
        file = scene.state.find(StoredFile, files.named_path(scene.state, disk.path))
        return replace(disk, path=file.id, volume=file.volume) if file and file.id != disk.path else disk

    if not (machine.dvd or machine.files or any(disk.path for disk in machine.disks)):
        return machine
    return replace(
        machine, dvd=machine.dvd and files.named_path(scene.state, machine.dvd), disks=tuple(map(found, machine.disks)),
        files=tuple(files.named_path(scene.state, text) for text in machine.files),
    )  # fmt: skip


def _unclustered_machines(scene: Scene) -> Iterator[Values]:
    outside = scene.state.all(UnclusteredMachine)
    return (OUTSIDE_SHAPE.values(item.machine) | UNCLUSTERED_SHAPE.values(item) for item in outside)


def _unclustered_machine(values: Values, scene: Scene) -> list[Item]:
    return [UNCLUSTERED_SHAPE.make(values, machine=_with_paths(OUTSIDE_SHAPE.make(values), scene))]


def _node_name(values: Values, scene: Scene) -> str:
    node = scene.state.find(Node, values["id"])
    return node.name if node else ""


def _unusual_offers(scene: Scene) -> Iterator[Values]:
    """Yield the offers that the simulator would not give a node by itself."""
    for offer in scene.state.all(HostOffer):
        node = scene.state.find(Node, offer.id)
        if node and offer != offers.usual(node, scene.profile):
            yield OFFER.shape.values(offer)


def _file_path(values: Values, scene: Scene) -> str:
    disk = scene.state.find(Disk, values["csv"])
    return f"{disk.path if disk else ''}\\{values['name']}"


DISK = VerbLayout(
    "vm-disk",
    Shape(VirtualDisk, {"volume": "csv", "size_mb": "size", "used_mb": "used"}, {"csv": A_DISK}),
    usual={"csv": lambda values, scene: values["parent"].get("disk") or values["parent"]["csv"]},
    always=["size"],
)
PARTS = (
    LayoutPart("disks", DISK, _usual_disks),
    LayoutPart(
        "adapters",
        VerbLayout("vm-adapter", Shape(NetworkAdapter), title="id"),
        lambda values, scene: files.one_adapter(offers.SWITCHES[0]),
    ),
    LayoutPart("checkpoints", VerbLayout("vm-checkpoint", Shape(Checkpoint, {"size_mb": "size", "parent": "after"}))),
    LayoutPart("integration_services", VerbLayout("vm-service", Shape(IntegrationService))),
    LayoutPart("unmet_needs", VerbLayout("vm-need", Shape(UnmetNeed, notations={"nodes": references("node")}))),
)
USUAL: Mapping[str, Any] = {"state": Power.RUNNING, "cpus": 2, "dirty": 10, "on": ..., "guest_heartbeat": _heartbeat}
VM = VerbLayout(
    "vm",
    roles.ROLE_SHAPE,
    MACHINE_SHAPE,
    extra={**roles.POLICY_NOTATIONS, "disk": roles.OWN_DISK},
    usual={
        **USUAL, "type": RoleType.VIRTUAL_MACHINE, "memory": 2 * GB, "disk": "", "csv": _first_volume,
        "role": same_as("id"), **{f"vm_{word}": same_as(word) for word in OF_ROLE.values()},
        "online": lambda values, scene: values["state"] in RUNNING, **roles.USUAL_OF_ROLES, "status": _status,
        "started_at": lambda values, scene: scene.at if values["state"] in RUNNING else None,
    },
    always=["on", "memory", "cpus", "csv"],
    parts=[LayoutPart("resources", roles.RESOURCE, _usual_resources), roles.SHARES, *PARTS],
    select=_machines,
    build=_machine,
    kinds=["role", "vm"],
)  # fmt: skip
UNCLUSTERED_VM = VerbLayout(
    "unclustered-vm",
    UNCLUSTERED_SHAPE,
    OUTSIDE_SHAPE,
    usual={
        **USUAL, "config": same_as("name"), "vm_id": same_as("id"), "role": same_as("id"), "vm_name": same_as("name"),
        "vm_on": same_as("on"), "vm_memory": 2 * GB,
    },
    parts=PARTS,
    select=_unclustered_machines,
    build=_unclustered_machine,
)  # fmt: skip
GUEST_CLUSTER = VerbLayout(
    "guest-cluster",
    Shape(
        GuestService, {"guest_cluster": "cluster", "owner": "on"}, {"nodes": references("vm"), "on": reference("vm")}
    ),
    usual={
        "nodes": ...,
        "cluster": lambda values, scene: f"{values['name']}-cluster",
        "on": lambda values, scene: next(iter(values["nodes"]), ""),
    },
)
FILE = VerbLayout(
    "file",
    Shape(StoredFile, {"volume": "csv", "size_mb": "size"}, {"csv": A_DISK}),
    usual={"type": FileType.TEMPLATE, "size": 2 * GB, "csv": ..., "id": _file_path},
    always=["type", "csv", "size"],
)
OFFER = VerbLayout(
    "host-offer",
    Shape(HostOffer, notations={"id": A_NODE}),
    title="id",
    usual={"name": _node_name},
    select=_unusual_offers,
)
LAYOUTS = (FILE, VM, UNCLUSTERED_VM, GUEST_CLUSTER, OFFER)  # files first, because machines name them
