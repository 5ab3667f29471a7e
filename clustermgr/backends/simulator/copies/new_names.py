"""The names that the objects of a cluster get in a copy for others."""

from collections import Counter
from typing import Any

from clustermgr.backends.simulator.cluster.faults import OF_NODES
from clustermgr.backends.simulator.copies.replacing import Replacements, Rules, each_of, kept, labelled, like_id
from clustermgr.backends.simulator.pools.repairs import HISTORY
from clustermgr.backends.simulator.quorum.witness import NAMES
from clustermgr.backends.simulator.tables import CLUSTER
from clusters.domain.affinity import AffinityRule
from clusters.domain.faults import FaultType
from clusters.domain.items import (
    ActiveFault,
    ClusterInfo,
    Disk,
    GroupSet,
    Interface,
    Network,
    Node,
    Resource,
    Role,
    VolumeAccess,
    Witness,
)
from clusters.domain.messages import Message, say
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.states import StorageStatus
from clusters.domain.states import DiskUse, RoleType
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.domain.values.file_shares import FileShare
from clusters.domain.values.replication import FailoverTest, Replication
from clusters.domain.verdicts.recorded import remarks_on_recording
from clusters.domain.versions.profiles import PROFILES

OF_MACHINES = {
    "virtual-machine": ("vm", "Virtual Machine"),
    "virtual-machine-configuration": ("config", "Virtual Machine Configuration"),
}
"""By type of resource: the end of its id, and the beginning of its name."""
HIDDEN = "…"
NODE = labelled("node")
DISK = labelled("disk")
NETWORK = labelled("network")
POOL = labelled("pool")
VIRTUAL_DISK = labelled("volume")
SITE = labelled("site")


def role_id(names: Replacements, identity: str) -> str:
    """Return VM-0001 or ROLE-0002. Both have one series of numbers."""
    known: dict[str, str] = names.memory.setdefault(Role, {})
    if identity not in known:
        role = names.state.find(Role, identity)
        word = "ROLE" if role and role.type is not RoleType.VIRTUAL_MACHINE else "VM"
        known[identity] = identity and f"{word}-{names.number('role', identity):04}"
    return known[identity]


def volume_path(names: Replacements, disk: str) -> str:
    return f"C:\\ClusterStorage\\Volume{names.number('disk', disk)}"


def _resource_id(names: Replacements, identity: str) -> str:
    if Resource not in names.memory:
        names.memory[Resource] = _resource_ids(names)
    known: dict[str, str] = names.memory[Resource]
    return known.get(identity) or names.label("resource", identity)


def _resource_ids(names: Replacements) -> dict[str, str]:
    """Return ids as the simulator makes them. The resource of a disk has the id of the disk."""
    ids = {}
    counts = Counter[str]()
    disks = {disk.id for disk in names.state.all(Disk)}
    for resource in sorted(names.state.all(Resource), key=lambda resource: resource.id):
        end = OF_MACHINES[resource.type][0] if resource.type in OF_MACHINES else _type(resource)
        stem = f"{role_id(names, resource.role)}.{end}"
        counts[stem] += 1
        own = f"{stem}{counts[stem] if counts[stem] > 1 else ''}"
        ids[resource.id] = names.label("disk", resource.id) if resource.id in disks else own
    return ids


def _resource_name(names: Replacements, resource: Resource, name: str) -> str:
    if resource.type in OF_MACHINES:
        return f"{OF_MACHINES[resource.type][1]} {role_id(names, resource.role)}"
    return _resource_id(names, resource.id)


def _type(resource: Resource) -> str:
    """Return the type as the simulator treats it: others can be named after a company or a product."""
    is_known = resource.type in OF_MACHINES or resource.type in CLUSTER.resource_types
    return resource.type if is_known else "generic-service"


def _properties(names: Replacements, info: ClusterInfo, properties: Any) -> tuple[tuple[str, str], ...]:
    usual = dict(PROFILES[info.profile].properties)
    numbers = {name: text for name, text in properties if name in (*usual, "S2DEnabled") and text.isdecimal()}
    site = {name: names.label("site", text) for name, text in properties if name == "PreferredSite"}
    return tuple((usual | numbers | site).items())


def _network_address(names: Replacements, network: str, host: int) -> str:
    """Return an address from the range for tests, 198.18.0.0/15."""
    number = names.number("network", network)
    return f"198.{18 + number // 256 % 2}.{number % 256}.{host % 256}"


def _link(names: Replacements, adapter: Interface, separator: str) -> str:
    node = names.label("node", adapter.node)
    network = names.label("network", adapter.network)
    return f"{node}{separator}{network}"


def _adapter_id(names: Replacements, adapter: Interface, identity: str) -> str:
    """A node can have several adapters in one network."""
    link = _link(names, adapter, "@")
    return link if names.memory.setdefault(link, identity) == identity else names.label("adapter", identity)


def _processor(names: Replacements, node: Node, processor: str) -> str:
    """Keep which nodes have the same vendor and generation."""
    vendor = names.label("vendor", processor.partition(" ")[0])
    return f"{vendor} {names.label('processor', processor.rpartition(', ')[2])}"


def _failed_nodes(names: Replacements, role: Role, messages: tuple[Message, ...]) -> tuple[Message, ...]:
    return tuple(
        Message(
            message.code,
            tuple((name, names.label(name, text) if name == "node" else HIDDEN) for name, text in message.params),
        )
        for message in messages
    )


def _storage_status(names: Replacements, item: Any, status: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(word if word.isdecimal() or word in tuple(StorageStatus) else HIDDEN for word in status)


def _without_details(names: Replacements, item: Any, message: Message) -> Message:
    """Keep that a pool was not read, or its old health would count as current."""
    return say("verdict-pool-health-unknown") if message.params else message


def _test_name(names: Replacements, test: FailoverTest, name: str) -> str:
    """A test machine outside the cluster is found by its name."""
    outside = (item.id for item in names.state.kinds.get("unclustered-vm", {}).values() if item.name == name)
    return role_id(names, test.role or next(outside, name))


def _fault_target(names: Replacements, fault: ActiveFault, target: str) -> str:
    first, at, second = target.rpartition("@")
    if fault.type == FaultType.LINK:
        return f"{names.label('node', first)}@{names.label('network', second)}"
    if fault.type == FaultType.STORAGE_PATH:
        return f"{first if first == '*' else names.label('disk', first)}{at}{names.label('node', second)}"
    if fault.type in OF_NODES:
        return names.label("node", target)
    if fault.type == FaultType.DRIVE:
        return names.label("drive", target)
    if fault.type in (FaultType.RESOURCE_FAILS, FaultType.START_FAILS):
        return _resource_id(names, target)
    return names.label("disk", target) if fault.type == FaultType.VOLUME else role_id(names, target)


def _fault_params(names: Replacements, fault: ActiveFault, params: Any) -> tuple[tuple[str, str], ...]:
    def replaced(name: str, text: str) -> str:
        if name in ("node", "side"):
            return ",".join(names.label("node", node.strip()) for node in text.split(","))
        return text if text.isdecimal() else names.label("service", text)

    return tuple((name, replaced(name, text)) for name, text in params)


ROLE = each_of(role_id)
RESOURCE = each_of(_resource_id)
RULES: Rules = {
    ClusterInfo: {
        "id": kept, "profile": kept, "current_host": NODE, "properties": _properties, "empty_sites": SITE,
        "remarks": lambda names, info, _: tuple(note for note in remarks_on_recording(info) if not note.params),
    },
    Node: {**like_id(NODE), "hardware": labelled("hardware"), "processor": _processor, "site": SITE},
    Network: {**like_id(NETWORK), "subnet": lambda names, item, _: f"{_network_address(names, item.id, 0)}/24"},
    Interface: {
        "id": _adapter_id, "name": lambda names, item, _: _link(names, item, " - "), "node": NODE, "network": NETWORK,
        "address": lambda names, item, _: _network_address(names, item.network, names.number("node", item.node)),
    },
    Disk: {
        **like_id(DISK), "role": ROLE, "owner": NODE, "file_system": kept,
        "path": lambda names, item, _: volume_path(names, item.id) if item.use is DiskUse.SHARED_VOLUME else "",
    },
    VolumeAccess: {
        "id": lambda names, item, _: f"{names.label('disk', item.disk)}@{names.label('node', item.node)}",
        "name": lambda names, item, _: names.label("disk", item.disk), "disk": DISK, "node": NODE, "reason": kept,
    },
    UnclusteredDisk: {**like_id(DISK), "file_system": kept, "unreachable_from": NODE},
    StoragePool: {
        **like_id(POOL), "owner": NODE, "status": _storage_status, "unread": _without_details,
        "drives_unread": _without_details,
    },
    PoolVirtualDisk: {
        "name": lambda names, item, name: name if name == HISTORY else names.label("volume", item.id),
        "id": VIRTUAL_DISK, "pool": POOL, "disk": DISK, "status": _storage_status, "outdated_on": NODE,
    },
    PhysicalDisk: {**like_id(labelled("drive")), "pool": POOL, "node": NODE, "status": _storage_status},
    StorageJob: {**like_id(labelled("job")), "pool": POOL, "virtual_disk": VIRTUAL_DISK},
    Witness: {"id": kept, "name": lambda names, item, _: NAMES.get(item.type, ""), "disk": DISK},
    Role: {
        **like_id(ROLE), "status": kept, "owner": NODE, "target": NODE, "home": NODE, "preferred_owners": NODE,
        "anti_affinity": labelled("group"), "apart_always": labelled("group"), "failed_nodes": _failed_nodes,
    },
    Replication: {"primary_server": labelled("server"), "replica_server": labelled("server")},
    FailoverTest: {"name": _test_name, "role": ROLE},
    FileShare: {
        "name": labelled("share"), "disk": DISK, "path": lambda names, item, _: "\\" + names.label("share", item.name),
    },
    Resource: {
        "id": RESOURCE, "name": _resource_name, "role": ROLE, "type": lambda names, item, _: _type(item),
        "depends_on": RESOURCE, "depends_on_any": RESOURCE, "possible_owners": NODE, "owner": NODE,
    },
    GroupSet: {**like_id(labelled("set")), "members": ROLE, "providers": labelled("set"), "trigger": kept},
    AffinityRule: {**like_id(labelled("rule")), "members": ROLE},
    ActiveFault: {
        **like_id(lambda names, item, _: f"{item.type}:{_fault_target(names, item, item.target)}"), "type": kept,
        "target": _fault_target, "params": _fault_params,
    },
}  # fmt: skip
