"""The lines for networks, nodes, disks, the witness and faults."""

from collections import defaultdict
from collections.abc import Iterator

from clustermgr.backends.simulator.quorum.witness import NAMES
from clustermgr.backends.simulator.scenario.observed.layouts import (
    LayoutPart,
    Scene,
    Shape,
    Values,
    VerbLayout,
    of_parent,
    same_as,
)
from clustermgr.backends.simulator.scenario.observed.notations import VOTE, choice, reference, references
from clusters.domain.faults import FaultType
from clusters.domain.items import ActiveFault, Disk, Interface, Item, Network, Node, VolumeAccess, Witness
from clusters.domain.states import AccessState, DiskUse, NodeState, WitnessKind
from clusters.domain.unclustered_disks import UnclusteredDisk

GB = 1024
A_NODE = reference("node")
A_DISK = reference("disk")
A_ROLE = reference("role")
WITNESS_TYPE = choice({kind.value: kind for kind in (*NAMES, WitnessKind.NONE)})
DISK_WORDS = {"owner": "on", "capacity_mb": "size", "used_mb": "used"}
DISK_SHAPE = Shape(Disk, DISK_WORDS, {"on": A_NODE, "role": A_ROLE})
NODE_SHAPE = Shape(
    Node, {"memory_mb": "memory", "host_memory_mb": "host_memory", "assigned_vote": "vote"},
    {"vote": VOTE, "current_vote": VOTE}, without=("memory_used_mb", "remarks"),
)  # fmt: skip


def _adapter_name(values: Values, scene: Scene) -> str:
    network = scene.state.find(Network, values["network"])
    return f"{values['parent']['name']} - {network.name if network else values['network']}"


def _usual_adapters(values: Values, scene: Scene) -> tuple[Interface, ...]:
    node = values["id"]
    networks = sorted(scene.state.all(Network), key=lambda network: network.id)
    return tuple(Interface(f"{node}@{to.id}", f"{values['name']} - {to.name}", node, to.id) for to in networks)


def _nodes(scene: Scene) -> Iterator[Values]:
    adapters = defaultdict(list)
    for adapter in sorted(scene.state.all(Interface), key=lambda adapter: (adapter.network, adapter.id)):
        adapters[adapter.node].append(adapter)
    return (NODE_SHAPE.values(node) | {"adapters": tuple(adapters[node.id])} for node in scene.state.all(Node))


def _volumes(scene: Scene) -> Iterator[Values]:
    """Yield the shared volumes with the access that is unusual. That of a node that is down follows from its state."""
    unusual = defaultdict(list)
    for access in sorted(scene.state.all(VolumeAccess), key=lambda access: access.id):
        node = scene.state.find(Node, access.node)
        if node and (access.state, access.reason) != _usual_access(node):
            unusual[access.disk].append(access)
    volumes = (disk for disk in scene.state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME)
    return (DISK_SHAPE.values(disk) | {"access": tuple(unusual[disk.id])} for disk in volumes)


def _usual_access(node: Node) -> tuple[AccessState, str]:
    return (AccessState.UNAVAILABLE, "NodeDown") if node.state is NodeState.DOWN else (AccessState.DIRECT, "")


def _volume(values: Values, scene: Scene) -> list[Item]:
    disk = DISK_SHAPE.make(values)
    others = (node for node in scene.state.all(Node) if all(access.node != node.id for access in values["access"]))
    usual = (VolumeAccess(f"{disk.id}@{node.id}", disk.name, disk.id, node.id, *_usual_access(node)) for node in others)
    return [disk, *values["access"], *usual]


def first_node(values: Values, scene: Scene) -> str:
    return min((node.id for node in scene.state.all(Node)), default="")


NETWORK = VerbLayout("network", Shape(Network, {"migration_rank": "migration", "speed_mbit": "speed"}), always=["use"])
ADAPTER = VerbLayout(
    "adapter",
    Shape(Interface, notations={"network": reference("network")}),
    title="network",
    implied=["node"],
    usual={
        "node": of_parent("id"),
        "id": lambda values, scene: f"{values['node']}@{values['network']}",
        "name": _adapter_name,
    },
)
NODE = VerbLayout(
    "node",
    NODE_SHAPE,
    usual={
        "memory": 64 * GB, "cpus": 16, "hardware": "standard", "current_vote": same_as("vote"),
        "paused": lambda values, scene: values["state"] is NodeState.PAUSED,
    },
    always=["memory", "cpus"],
    parts=[LayoutPart("adapters", ADAPTER, _usual_adapters)],
    select=_nodes,
    build=lambda values, scene: [NODE_SHAPE.make(values), *values["adapters"]],
)  # fmt: skip
ACCESS = VerbLayout(
    "access",
    Shape(VolumeAccess, notations={"node": A_NODE}),
    title="node",
    implied=["id", "name", "disk"],
    usual={
        "disk": of_parent("id"),
        "name": of_parent("name"),
        "id": lambda values, scene: f"{values['disk']}@{values['node']}",
    },
)
CSV = VerbLayout(
    "csv",
    DISK_SHAPE,
    usual={
        "use": DiskUse.SHARED_VOLUME, "size": 1000 * GB, "file_system": "CSVFS", "on": first_node,
        "path": lambda values, scene: f"C:\\ClusterStorage\\{values['name']}",
    },
    always=["on", "size"],
    implied=["use"],
    parts=[LayoutPart("access", ACCESS)],
    select=_volumes,
    build=_volume,
)  # fmt: skip
DISK = VerbLayout(
    "disk",
    DISK_SHAPE,
    usual={
        "size": 100 * GB, "file_system": "NTFS",
        "use": lambda values, scene: DiskUse.ROLE if values["role"] else DiskUse.AVAILABLE,
    },
    always=["size"],
    select=lambda scene: (
        DISK_SHAPE.values(disk) for disk in scene.state.all(Disk) if disk.use is not DiskUse.SHARED_VOLUME
    ),
)  # fmt: skip
UNCLUSTERED_DISK = VerbLayout(
    "unclustered-disk",
    Shape(UnclusteredDisk, DISK_WORDS, {"unreachable_from": references("node")}),
    usual={"size": 100 * GB, "file_system": "NTFS"},
    always=["size"],
)
WITNESS = VerbLayout(
    "witness",
    Shape(
        Witness, {"vote": "current_vote"},
        {"disk": A_DISK, "current_vote": VOTE, "type": WITNESS_TYPE},
    ),
    title="type",
    implied=["id"],
    usual={"id": "witness", "name": lambda values, scene: NAMES.get(values["type"], "")},
)  # fmt: skip
FAULT = VerbLayout(
    "fault",
    Shape(ActiveFault, notations={"type": choice({kind.value: kind for kind in FaultType})}),
    title="type",
    implied=["id", "name"],
    usual={"id": lambda values, scene: f"{values['type']}:{values['target']}", "name": same_as("id")},
)
