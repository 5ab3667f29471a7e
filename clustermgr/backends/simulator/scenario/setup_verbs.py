"""The verbs that create a cluster for a scenario."""

from collections.abc import Callable, Mapping
from typing import Any

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.cluster.settings import RESOURCE, ROLE, names
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario import pool_verbs
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine
from clustermgr.backends.simulator.storage.disk_commands import new_volume_path
from clusters.domain.items import Disk, GroupSet, Network, Node, Resource, Role
from clusters.domain.states import DiskUse, NetworkUse, RoleType
from clusters.domain.unclustered_disks import UnclusteredDisk

ROLE_SHORT = {"preferred": "preferred_owners", "apart": "anti_affinity"}
RESOURCE_SHORT = {"possible": "possible_owners"}
POLICIES = (*(ROLE.keys() - {"name"}), *(RESOURCE.keys() - {"name"}), *ROLE_SHORT, *RESOURCE_SHORT)
"""The properties that a line may give to a new role and its resources."""


def node(engine: Engine, line: ScenarioLine) -> None:
    """node N1 memory=64g cpus=16 hardware=R750 site=A: change a node that `cluster` made, or add one."""
    for name in line.words:
        before = engine.facts.find(Node, name) or Node(name, name, memory_mb=65536, cpus=16, hardware="standard")
        changed = Node(
            name, name, cpus=line.count("cpus", before.cpus or 1, minimum=1),
            memory_mb=line.size("memory", f"{before.memory_mb}"),
            hardware=line.values.get("hardware", before.hardware), site=line.values.get("site", before.site),
            assigned_vote=line.count("vote", before.assigned_vote, maximum=1),
            host_memory_mb=line.size("host_memory", f"{before.host_memory_mb}"),
            processor=line.values.get("processor", before.processor),
        )  # fmt: skip
        add_node(engine, changed, line)


def add_node(engine: Engine, node: Node, line: ScenarioLine) -> None:
    """Add a node. Raises ScenarioError if the version supports no more."""
    try:
        building.add_node(engine, node)
    except ValueError as error:
        raise ScenarioError(line.number, str(error)) from error


def disk(engine: Engine, line: ScenarioLine) -> None:
    """disk data1 size=500g: an ordinary clustered disk that is not in use yet."""
    for name in line.words:
        size = line.size("size", "100g")
        building.add_disk(engine, Disk(name, name, capacity_mb=size, file_system="NTFS"))


def unclustered_disk(engine: Engine, line: ScenarioLine) -> None:
    """unclustered-disk spare size=500g: a disk that the nodes can reach, but that is not clustered."""
    for name in line.words:
        engine.put(UnclusteredDisk(name, name, capacity_mb=line.size("size", "100g"), file_system="NTFS"))


def csv(engine: Engine, line: ScenarioLine) -> None:
    """csv vol1 on=N2: a shared volume and its coordinator."""
    for name in line.words:
        size = line.size("size", "1000g")
        path = new_volume_path(engine)
        owner = on_node(engine, line)
        disk = Disk(
            name, name, use=DiskUse.SHARED_VOLUME, owner=owner, capacity_mb=size, path=path, file_system="CSVFS"
        )
        building.add_disk(engine, disk)
        pool_verbs.put_into_pool(engine, line, name, size)


def network(engine: Engine, line: ScenarioLine) -> None:
    """network lan use=none|cluster|cluster-client speed=10000 migration=1."""
    for name in line.words:
        added = Network(
            name, name, use=line.choice("use", NetworkUse.CLUSTER_AND_CLIENT),
            migration_rank=line.count("migration", 0), speed_mbit=line.count("speed", 0),
        )  # fmt: skip
        building.add_network(engine, added)


def role(engine: Engine, line: ScenarioLine) -> None:
    """role files on=N1 type=file-server disk=data1 online=yes ...: a role that is no virtual machine."""
    name = line.word(0)
    kind = line.choice("type", RoleType.GENERIC_SERVICE)
    owner = on_node(engine, line)
    disks = names(line.values.get("disk", ""))
    resources = [_resource(engine, line, disk, "physical-disk", ()) for disk in disks]
    for disk in disks:
        engine.put(Disk(disk, disk, use=DiskUse.ROLE, role=name, owner=owner, capacity_mb=102400))
    address = f"{name}.ip"
    net_name = f"{name}.name"
    main = f"{name}.service"
    resources.append(_resource(engine, line, address, "ip-address", ()))
    resources.append(_resource(engine, line, net_name, "network-name", (address,)))
    resources.append(_resource(engine, line, main, kind.value, (net_name, *disks)))
    building.add_role(engine, role_of(line, name, kind), resources, online=line.switch("online", True))


def start_set(engine: Engine, line: ScenarioLine) -> None:
    """set-of app after=db members=web01,web02 trigger=delay delay=20 count=1."""
    name = line.word(0)
    trigger = line.values.get("trigger", "delay").lower()
    if trigger not in ("delay", "online"):
        raise ScenarioError(line.number, f"trigger={trigger} is neither delay nor online")
    group = GroupSet(
        name, name, names(line.values.get("members", "")), names(line.values.get("after", "")),
        trigger, line.count("delay", 20), line.count("count", 0) or None,
    )  # fmt: skip
    engine.put(group)


def on_node(engine: Engine, line: ScenarioLine) -> str:
    """Return the node of on=, which shared volumes and roles need. Raises ScenarioError."""
    if "on" not in line.values and line.verb == "csv" and engine.facts.nodes():
        return engine.facts.nodes()[0].id
    name = line.value("on")
    if engine.facts.find(Node, name) is None:
        raise ScenarioError(line.number, f"there is no node {name}")
    return name


def role_of(line: ScenarioLine, name: str, kind: RoleType, memory_mb: int = 0) -> Role:
    """Return a role with the policy of the line."""
    return Role(name, name, kind, owner=line.values["on"], memory_mb=memory_mb, **_policy(line, ROLE, ROLE_SHORT))


def _resource(engine: Engine, line: ScenarioLine, name: str, kind: str, depends_on: tuple[str, ...]) -> Resource:
    return Resource(name, name, line.word(0), kind, depends_on=depends_on, **policy_of(line))


def policy_of(line: ScenarioLine) -> dict[str, Any]:
    """Return the resource policy of the line: possible=N1,N2 restart_threshold=3 ..."""
    return _policy(line, RESOURCE, RESOURCE_SHORT)


def _policy(
    line: ScenarioLine, readers: Mapping[str, Callable[[str], Any]], short: Mapping[str, str]
) -> dict[str, Any]:
    """Return the checked policy. Raises ScenarioError."""
    policy = {}
    for name, text in line.values.items():
        field_name = short.get(name, name)
        if field_name in readers and field_name != "name":
            try:
                policy[field_name] = readers[field_name](text)
            except ValueError as error:
                raise ScenarioError(line.number, f"{name}={text} is not a valid value") from error
    return policy
