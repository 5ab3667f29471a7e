"""The verbs of scenarios for virtual machines."""

from dataclasses import replace

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.cluster.settings import names
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import files, offers
from clustermgr.backends.simulator.machines.building import add_machine
from clustermgr.backends.simulator.machines.scenario import lifecycle_verbs, replica_verbs
from clustermgr.backends.simulator.machines.scenario.layouts import LAYOUTS, SIZE_MB, USED_MB
from clustermgr.backends.simulator.machines.scenario.lifecycle_verbs import offline
from clustermgr.backends.simulator.scenario import usage
from clustermgr.backends.simulator.scenario.forms import ANYTHING, OWNERS, Form, object_id
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine, size_mb
from clustermgr.backends.simulator.scenario.setup_verbs import POLICIES, on_node, policy_of, role_of
from clustermgr.backends.simulator.scenario.vocabulary import Vocabulary
from clusters.domain.commands import Command
from clusters.domain.items import Disk, Role
from clusters.domain.states import DiskUse, RoleType
from vms.domain import commands
from vms.domain.items import GuestService, Power, VirtualMachine
from vms.domain.setting_specs import READERS

SHORT = {
    "memory": "memory_mb",
    "dirty": "dirty_mb_s",
    "protected": "protected_network",
    "heartbeat": "monitor_heartbeat",
}


def vm(engine: Engine, line: ScenarioLine) -> None:
    """vm web01 on=N1 memory=4g dirty=20 csv=vol1|disk=d1 priority= preferred= possible= offline= state=off ..."""
    owner = on_node(engine, line)
    memory = line.size("memory", "2g")
    if len(engine.facts.all(VirtualMachine)) + len(line.words) > engine.profile.max_vms:
        limit = f"{engine.profile.label} has {engine.profile.max_vms} virtual machines at most"
        raise ScenarioError(line.number, limit)
    for name in line.words:
        machine = VirtualMachine(
            name, name, name, memory_mb=memory, cpus=line.count("cpus", 2, minimum=1), owner=owner,
            power=line.choice("state", Power.RUNNING), dirty_mb_s=line.count("dirty", 10),
            disk=_disk(engine, line, name), offline_action=offline(line, line.values.get("offline", "save")),
            monitor_heartbeat=line.switch("heartbeat", True),
            monitored_services=names(line.values.get("services", "")),
            protected_network=line.values.get("protected", ""), adapters=files.one_adapter(offers.SWITCHES[0]),
        )  # fmt: skip
        if machine.disk:
            machine = replace(machine, disks=files.one_disk(machine.disk, SIZE_MB, USED_MB))
        role = role_of(line, name, RoleType.VIRTUAL_MACHINE, memory)
        add_machine(engine, role, machine, **policy_of(line))
        files.take_space(engine, machine.disk, USED_MB)


def guest_cluster(engine: Engine, line: ScenarioLine) -> None:
    """guest-cluster sql nodes=sql01,sql02 on=sql01: a service clustered inside virtual machines."""
    name = line.word(0)
    nodes = names(line.value("nodes"))
    if not nodes:
        raise ScenarioError(line.number, f"{name} needs at least one machine in nodes=")
    owner = line.values.get("on", nodes[0])
    engine.put(GuestService(name, name, line.values.get("cluster", f"{name}-cluster"), nodes, owner))


def _disk(engine: Engine, line: ScenarioLine, vm_name: str) -> str:
    if disk := line.values.get("disk", ""):
        owned = Disk(disk, disk, use=DiskUse.ROLE, role=vm_name, owner=line.values["on"], capacity_mb=102400)
        building.add_disk(engine, owned)
        return disk
    volumes = [volume.id for volume in engine.facts.all(Disk) if volume.use is DiskUse.SHARED_VOLUME]
    return line.values.get("csv", volumes[0] if volumes else "")


def _values(engine: Engine, line: ScenarioLine) -> tuple[tuple[str, str], ...]:
    def value(name: str, text: str) -> str:
        if name == "dvd":
            return files.named_path(engine.facts, text)
        return str(size_mb(text, line.number)) if name == "memory" else text

    return tuple((SHORT.get(name, name), value(name, text)) for name, text in line.pairs())


def _change_outside(engine: Engine, line: ScenarioLine) -> list[Command]:
    return [commands.ChangeOutside(object_id(engine, word), _values(engine, line)) for word in line.words]


def _set_vm(engine: Engine, line: ScenarioLine) -> list[Command]:
    made: list[Command] = []
    for name in (object_id(engine, word) for word in line.words[1:]):
        if wanted := line.values.get("offline"):
            made.append(commands.SetOfflineAction(name, offline(line, wanted)))
        if values := tuple(pair for pair in _values(engine, line) if pair[0] != "offline"):
            made.append(commands.SetMachine(name, values))
    return made


def is_machine(engine: Engine, name: str) -> bool:
    """Return whether the role of that name is a virtual machine."""
    role = engine.facts.find(Role, name)
    return role is not None and role.type is RoleType.VIRTUAL_MACHINE


VOCABULARY = Vocabulary.of(
    {
        "vm": (
            Form(
                ("on", "memory", "cpus", "dirty", "csv", "disk", "state", "offline", "heartbeat", "services",
                 "protected", *POLICIES),
                objects={"on": "node", "csv": "disk", "protected": "network", **OWNERS},
            ),
            vm,
        ),
        "guest-cluster": (
            Form(("nodes", "on", "cluster"), max_words=1, objects={"nodes": "vm", "on": "vm"}),
            guest_cluster,
        ),
        "file": (Form(("type", "csv", "size"), objects=lifecycle_verbs.VOLUME), lifecycle_verbs.stored_file),
        **replica_verbs.SETUP,
    },
    {
        **usage.rows(commands.COMMANDS),
        **lifecycle_verbs.COMMANDS,
        "change-outside": (Form(ANYTHING), _change_outside),
    },
    {"vm": (Form((*READERS, *SHORT, "offline"), min_words=2, objects={"protected": "network"}), _set_vm)},
    LAYOUTS,
)  # fmt: skip
