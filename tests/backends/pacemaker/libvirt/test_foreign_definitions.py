"""Machines that other tools have made survive every change. The real `virsh` judges, with its test driver."""

import subprocess
from math import prod
from random import Random

import pytest

from clustermgr.backends.pacemaker.libvirt.acting import configuring
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import read_definition
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.libvirt.xml.hardware import numbered_boot_devices, size_kib
from clusters.contract.ssh.transport import Finished
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from tests.backends.pacemaker.libvirt.definition_parts import random_definition
from tests.backends.pacemaker.libvirt.libvirt_simulation import MAX_WAIT_SECONDS, read
from tests.backends.pacemaker.libvirt.real_tools import CASES, RealTools, image, needs_tools
from vms.domain import commands
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk
from vms.domain.items import Power

pytestmark = needs_tools
NUMA = read(CASES / "numa-cells.xml")
MAC = "52:54:00:11:22:33"
REASONS = {
    "cpus": {"fewer-processors-than-cells"},
    "memory_mb": {"memory-above-hard-limit", "memory-below-parts", "memory-not-in-pages", "definition-refused"},
    "grow": {"disk-without-path", "program-failed"},
    "switch": {"adapter-of-the-host"},
    "vlan": {"vlan-of-the-switch"},
    "move": {"disk-cannot-move", "disk-with-base-and-checkpoints"},
    "checkpoint": {"disk-without-path", "program-failed"},
}
"""Why a change may be refused. The block devices do not exist, so that qemu-img fails."""
REASONS["memory_max_mb"] = REASONS["memory_mb"]


@pytest.fixture
def tools(tmp_path):
    return RealTools(tmp_path)


def as_libvirt_reads(file):
    """Return the definition after libvirt has checked it, also against its schema."""
    argv = ["virsh", "--quiet", "--connect", "test:///default", f"define --validate {file}; dumpxml db"]
    done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=MAX_WAIT_SECONDS)
    assert not done.stderr, f"{done.stderr}{read(file)}"
    return done.stdout


def setting(name, value):
    return SetMachine("db", ((name, str(value)),))


def changes(random, tools):
    """Return each change that the console offers for the machine now, by name."""
    vm = tools.update("db")
    disk, adapter = (random.choice([part.id for part in parts] or [""]) for parts in (vm.disks, vm.adapters))
    startup = read_domain(read(tools.volumes["one"] / "db/db.xml")).hardware.startup_mb
    sizes = [size for size in (512, 1025, 3072, 6000, 12288, 20480) if size <= (vm.memory_max_mb or size)]
    values = {
        "cpus": random.choice((1, 2, 3, 6, 12)),
        "memory_mb": random.choice(sizes),
        "memory_max_mb": random.choice((0, startup + 1024, startup + 4097)),
        "memory_min_mb": 256,
        "boot_order": random.choice(("dvd,disk", "network,disk", "disk")),
        "firmware": random.choice(("uefi", "bios")),
        "dvd": random.choice(("", f"{tools.volumes['one']}/debian.iso")),
        "notes": "<a> & b",
        "tags": "web",
    }
    assert values.keys() == {*configuring.IN_DEFINITION}
    name, checkpoint = f"new{random.randrange(10**6)}", vm.checkpoint
    return {name: setting(name, value) for name, value in values.items()} | {
        "new disk": SetMachine("db", new_disks=(NewDisk(name, 8),)),
        "attach": SetMachine("db", new_disks=(NewDisk(name, path=f"{tools.volumes['two']}/{name}.qcow2"),)),
        "grow": disk and SetMachine("db", sizes_mb=((disk, "16"),)),
        "detach": len(vm.disks) > 1 and SetMachine("db", detached_disks=(disk,)),
        "new adapter": SetMachine("db", new_adapters=(NetworkAdapter(name, random.choice(("br0", "default", ""))),)),
        "switch": adapter and SetMachine("db", switches=((adapter, random.choice(("br0", "default", "trunk", ""))),)),
        "vlan": adapter and SetMachine("db", vlans=((adapter, random.choice(("0", "7"))),)),
        "remove adapter": adapter and SetMachine("db", removed_adapters=(adapter,)),
        "move": disk and commands.MoveStorage("db", random.choice(("one", "two")), (disk,)),
        "checkpoint": commands.CreateCheckpoint("db", name),
        "apply": checkpoint and commands.ApplyCheckpoint("db", checkpoint),
        "rename": checkpoint and commands.RenameCheckpoint("db", checkpoint, name),
        "delete checkpoint": checkpoint and commands.DeleteCheckpoint("db", checkpoint),
    }


def check_dependent_parts(top):
    """Check what libvirt accepts in a definition, but not at the start, or what it silently changes."""
    count = int(top.findtext("vcpu"))
    assert all(int(pin.get("vcpu")) < count for pin in top.iterfind("cputune/vcpupin"))
    for topology in top.iterfind("cpu/topology"):
        assert prod(map(int, topology.attrib.values())) == count
    for page in top.iterfind("memoryBacking/hugepages/page"):
        assert not any(size_kib(cell, "memory") % size_kib(page, "size") for cell in top.iterfind("cpu/numa/cell"))
    assert size_kib(top.find("memory")) < (size_kib(top.find("memtune/hard_limit")) or 2**63)
    for interface in top.iterfind("devices/interface"):
        if any(interface.find(f"source[@{switch}]") is not None for switch in ("bridge='br0'", "network='default'")):
            assert [part.tag for part in interface if part.tag in ("vlan", "virtualport", "script", "ip")] == []


def check_result(command, before, after):
    """Check that libvirt reads the wanted value, and that memory and processors are otherwise as before."""
    old, new = (
        {"cpus": one.cpus, "memory_mb": one.hardware.startup_mb, "memory_max_mb": one.hardware.memory_max_mb}
        for one in (before, after)
    )
    wanted = old | {name: int(value) for name, value in getattr(command, "values", ()) if name in old}
    if wanted["memory_max_mb"] == wanted["memory_mb"]:
        wanted["memory_max_mb"] = 0
    assert new == wanted


@pytest.mark.thorough
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=(pytest.mark.thorough, pytest.mark.slow)) for seed in range(1, 20))]
)
async def test_a_definition_with_any_parts_survives_every_change(tools, seed):
    random = Random(seed)
    tools.add_pool("pool", tools.volumes["one"] / "db")
    file = tools.add_definition("db", random_definition(random, tools.volumes["one"] / "db"))
    seen = read_domain(as_libvirt_reads(file))
    names = [*changes(random, tools)]
    for name in [*random.sample(names[:-3], len(names) - 3), *names[-3:]]:
        if not (command := changes(random, tools)[name]):
            continue
        if name == "attach":
            image(command.new_disks[0].path)
        text, task = read(file), await tools.do(command, name)
        if task.phase is not Phase.SUCCEEDED:
            assert task.message.code in REASONS.get(name, ()), (seed, command, task.message, text)
            assert task.message.code != "definition-refused" or "maximum memory" in str(task.message)
            assert read(file) == text
            continue
        judged = as_libvirt_reads(file)
        check_dependent_parts(read_definition(judged))
        check_result(command, seen, seen := read_domain(judged))
    assert (await tools.do(commands.DeleteMachine("db"), "delete")).phase is Phase.SUCCEEDED


async def test_numa_cells_and_topology_follow_processors_and_memory(tools):
    file = tools.add_definition("db", NUMA)
    assert (await tools.do(SetMachine("db", (("cpus", "4"), ("memory_mb", "2048"))))).phase is Phase.SUCCEEDED
    top = read_definition(as_libvirt_reads(file))
    assert [(cell.get("cpus"), cell.get("memory")) for cell in top.iter("cell")] == [
        ("0-1", "1048576"),
        ("2-3", "1048576"),
    ]
    assert [top.find("cpu/topology").get(part) for part in ("sockets", "cores")] == ["2", "2"]
    assert (await tools.do(setting("cpus", 1), "op-2")).message == say("fewer-processors-than-cells", cells=2)


async def test_a_machine_that_libvirt_refuses_can_be_corrected_but_not_changed_otherwise(tools):
    file = tools.add_definition("db", NUMA.replace(">8</vcpu>", ">4</vcpu>"))
    tools.answers["domxml-to-native"] = Finished(1, "", "error: CPU topology doesn't match maximum vcpu count\n")
    assert "exceeds the <vcpu> count" in str((await tools.do(setting("notes", "a"))).message)
    assert (await tools.do(setting("cpus", 4), "op-2")).phase is Phase.SUCCEEDED
    as_libvirt_reads(file)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("switch", "vlan", "port"), [("br0", 0, ""), ("default", 0, ""), ("trunk", 20, "openvswitch")])
async def test_only_open_vswitch_keeps_the_port_and_vlan_of_an_adapter(tools, switch, vlan, port):
    file = tools.add_definition("db", NUMA)
    task = await tools.do(SetMachine("db", switches=((MAC, switch),)))
    assert read_domain(as_libvirt_reads(file)).hardware.adapters == (NetworkAdapter(MAC, switch, MAC, vlan, port),)
    assert task.message.code == ("" if vlan else "vlans-removed")


async def test_a_machine_still_starts_from_its_second_disk(tools):
    second = "<disk type='file'><source file='/srv/os.raw'/><target dev='vdb'/><boot order='1'/></disk></devices>"
    file = tools.add_definition("db", NUMA.replace("</devices>", second))
    await tools.do(SetMachine("db", (("boot_order", "dvd,disk"), ("dvd", "/srv/a.iso"))))
    devices = numbered_boot_devices(read_definition(as_libvirt_reads(file)))
    assert [device.find("target").get("dev") for device in devices] == ["hda", "vdb"]


async def test_a_change_that_only_the_driver_for_qemu_refuses_does_not_reach_the_running_machine(tools):
    file, answer = tools.add_definition("db", NUMA), tools.virsh
    tools.update("db", power=Power.RUNNING, owner="2")
    tools.answers["dumpxml"] = Finished(0, NUMA, "")
    refusal = Finished(1, "", "error: unsupported configuration: more than 255 vCPUs require extended interrupt mode\n")
    tools.virsh = lambda node, argv, stdin: refusal if ">300</vcpu>" in stdin else answer(node, argv, stdin)
    task = await tools.do(SetMachine("db", (("cpus", "300"),), new_adapters=(NetworkAdapter("more", "br0"),)))
    assert task.message == say("definition-refused", reason=refusal.err.removeprefix("error:").strip())
    assert read(file) == NUMA
    assert not [argv for _, argv in tools.ran if "attach-device" in argv]


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["web", "test"])
async def test_libvirt_accepts_the_machines_that_the_console_creates(tools, name):
    tools.answers["domxml-to-native"] = Finished(1, "", "error: not here")
    assert (await tools.do(commands.CreateMachine(name, size_mb=8, start=False))).phase is Phase.SUCCEEDED
