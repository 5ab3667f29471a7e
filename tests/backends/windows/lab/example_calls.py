"""A lab with the objects that the examples in pipelines.json name, and a way to send these examples to it."""

import json
from dataclasses import replace
from datetime import UTC, datetime

from clustermgr.backends.simulator.cluster import building, samples
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, files
from clustermgr.backends.simulator.machines.building import add_machine
from clusters.domain.items import Disk, GroupSet, Network, Node, Resource, Role
from clusters.domain.states import DiskUse, NetworkUse, RoleType, WitnessKind
from clusters.domain.unclustered_disks import UnclusteredDisk
from tests.support.source_code import ROOT
from tests.winlab import binding
from tests.winlab.lab import Lab
from tests.winlab.parts import PARTS
from tests.winlab.server.output import Pause
from vms.domain.hardware import Firmware, SecureBoot
from vms.domain.items import FileType, HostOffer, Power, StoredFile, VirtualMachine

PIPELINES = json.loads((ROOT / "clustermgr/backends/windows/pipelines.json").read_text(encoding="utf-8"))
EXAMPLES = {f"{line['command']}: {line['variant']}".removesuffix(": "): line for line in PIPELINES["commands"]}
VOLUME = "C:\\ClusterStorage\\Volume1"


def example_lab(version="2025", german=False):
    """N1 has the machines web1 (running) and db1 (off) and the file server FILES; N2 has the machine web2."""
    engine = building.new("LAB", version, datetime(2026, 1, 5, tzinfo=UTC), VIRTUAL_MACHINES, 1)
    for name in ("N1", "N2", "N3"):
        building.add_node(engine, Node(name, name, cpus=16, memory_mb=65_536))
        engine.put(HostOffer(name, name, ("LAN", "DMZ"), (Firmware.UEFI, Firmware.BIOS)))
    for number, use in enumerate((NetworkUse.CLUSTER_AND_CLIENT, NetworkUse.CLUSTER_ONLY, NetworkUse.CLUSTER_ONLY)):
        name, subnet = f"Cluster Network {number + 1}", f"10.0.{number}.0/24"
        building.add_network(engine, Network(name, name, use=use, subnet=subnet, migration_rank=number + 1))
    _add_storage(engine)
    for name, owner, power in (("web1", "N1", Power.RUNNING), ("web2", "N2", Power.RUNNING), ("db1", "N1", Power.OFF)):
        machine = VirtualMachine(
            name, name, name, "", power, owner, 1024, 1, 10, "CSV1", disks=files.one_disk("CSV1", 40_960, 10_240),
            adapters=files.one_adapter("LAN"), firmware=Firmware.UEFI, secure_boot=SecureBoot.OFF,
        )  # fmt: skip
        add_machine(engine, Role(name, name, RoleType.VIRTUAL_MACHINE, owner=owner, memory_mb=1024), machine)
    samples.add_file_server(engine, "FS", "N1", "Shares")
    engine.put(replace(engine.facts.find(Disk, "Shares"), path="S:"))
    engine.put(replace(engine.facts.find(Resource, "FS.name"), name="FS name", setting="FILES"))
    engine.put(GroupSet("domain", "domain", ("web2",)))
    return Lab(building.complete(engine), german=german)


def _add_storage(engine):
    for number in (1, 2):
        name, path = f"CSV{number}", f"{VOLUME[:-1]}{number}"
        volume = Disk(name, name, use=DiskUse.SHARED_VOLUME, owner="N1", capacity_mb=2**21, used_mb=2**16, path=path)
        building.add_disk(engine, volume)
    building.add_disk(engine, Disk("Cluster Disk 1", "Cluster Disk 1", owner="N1", capacity_mb=1024))
    building.add_witness(engine, WitnessKind.DISK, "Witness")
    engine.put(UnclusteredDisk("Spare", "Spare", 9, 1024))
    for path, kind in (("iso\\setup.iso", FileType.ISO), ("templates\\debian.vhdx", FileType.TEMPLATE)):
        engine.put(StoredFile(f"{VOLUME}\\{path}", path.partition("\\")[2], kind, "CSV1", 2048))


def send(lab, *steps, node="N1"):
    """Return the output of a pipeline. The clock runs while it waits. Raises Error."""
    assert binding.check(steps) == []
    output = []
    for item in lab.carry_out(node, list(steps)):
        if isinstance(item, Pause):
            lab.advance(5)
        else:
            output.append(item)
    return output


def rows(lab, table, **values):
    """Return the rows with these values that a node with a running Cluster service reports."""
    node = next(name for name, node in lab.nodes.items() if node.is_member)
    if part := next((part for part in ("Cluster", "Roles", "Storage", "Jobs") if table in PARTS[part]), None):
        found = _read(lab, node, table, "Get-WsfcSnapshot", Part=[part])
    else:
        found = [row for name in lab.nodes for row in _read(lab, name, table, "Get-WsfcMachine")]
    return [row for row in found if values.items() <= row.items()]


def details(lab, machine, table):
    """Return a table that only the owner of the machine has."""
    identity = rows(lab, "hardware", Name=machine)[0]["Id"]
    # A new machine has no group yet, and is on the node that receives the examples.
    owner = next((group["OwnerNode"] for group in rows(lab, "groups", Name=machine)), "N1")
    return _read(lab, owner, table, "Get-WsfcMachine", Id=identity, Files=table == "files")


def find(lab, kind, name):
    """Return the first step of a pipeline for the object with this name."""
    table = {"Group": "groups", "Resource": "resources", "Volume": "volumes", "Machine": "hardware", "Node": "nodes"}
    return ("Get-WsfcObject", {"Kind": kind, "Id": rows(lab, table[kind], Name=name)[0]["Id"]})


def _read(lab, node, table, function, **parameters):
    parts = [part for part in map(json.loads, lab.answer(node, [(function, parameters)])) if part["table"] == table]
    assert parts, f"{function} has no table {table}"
    return [dict(zip(part["columns"], row, strict=True)) for part in parts for row in part["rows"] or ()]


def send_example(lab, name, node="", **names):
    """Send the steps of an example, with the ids of the objects that have these names."""
    example = EXAMPLES[name]
    usual = {"group": "web1", "machine": "web1", "resource": "Virtual Machine web1"}
    names = {kind: list(value) if isinstance(value, tuple) else [value] for kind, value in (usual | names).items()}
    for place, steps in enumerate(example["steps"]):
        lab.advance(30 if place else 0)  # a step with -Wait 0 must end before the next one
        text = json.dumps(steps)
        for mark, identity in IDS.items():
            while mark in text:
                text = text.replace(mark, json.dumps(identity(lab, lambda kind: _next(names[kind])))[1:-1], 1)
        send(lab, *map(tuple, json.loads(text)), node=node or ("N2" if example["node"] == "itself" else "N1"))


def _next(names):
    """Return the names one after the other, and then the last one."""
    return names.pop(0) if len(names) > 1 else names[0]


def _guid(digit):
    return f"{digit * 8}-{digit * 4}-4{digit * 3}-8{digit * 3}-{digit * 12}"


def _id(table, kind):
    return lambda lab, name: rows(lab, table, Name=name(kind))[0]["Id"]


def _other_id(lab, name):
    """The examples use the same marks for resources, volumes and networks."""
    wanted = name("resource")
    return (rows(lab, "resources", Name=wanted) or rows(lab, "networks", Name=wanted))[0]["Id"]


DEVICE = f"Microsoft:{_guid('4')}\\\\"
IDS = {
    f"{DEVICE}8f8f\\\\0\\\\0\\\\D": lambda lab, name: details(lab, name("machine"), "drives")[-1]["Id"],
    f"{DEVICE}8f8f\\\\0\\\\1\\\\D": lambda lab, name: details(lab, name("machine"), "dvds")[0]["Id"],
    f"{DEVICE}ad01": lambda lab, name: details(lab, name("machine"), "adapters")[0]["Id"],
    _guid("1"): _id("groups", "group"),
    _guid("2"): _other_id,
    _guid("3"): _other_id,
    _guid("4"): _id("hardware", "machine"),
    _guid("5"): lambda lab, name: (rows(lab, "jobs") or rows(lab, "checkpoints"))[0]["Id"],
    _guid("6"): _other_id,
    _guid("7"): lambda lab, name: rows(lab, "available")[0]["Id"],
    "c0c0c0c0-c0c0-40c0-80c0-c0c0c0c0c0c0": lambda lab, name: rows(lab, "cluster", Name="Id")[0]["Value"],
}
