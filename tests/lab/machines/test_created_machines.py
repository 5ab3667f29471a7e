"""Machines that the console creates have the same hardware after each start, whatever happened to them before."""

import re
import time
from collections.abc import Callable, Iterator, Sequence
from xml.etree.ElementTree import Element

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import read_definition
from clusters.domain.commands import StartRole
from tests.lab.cluster import medium
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_life_of_a_machine import FOLDER, NODES, TEMPLATE, do
from vms.domain.commands import CreateMachine, DiskSource, SetMachine, TurnOffMachine
from vms.domain.hardware import GuestSystem, NetworkAdapter, NewDisk

pytestmark = [pytest.mark.lab, pytest.mark.timeout(900)]

SWITCH = "guests"
MAX_BOOT_SECONDS = 400  # without KVM, on a busy computer
PATIENCE = 1000  # observations: the console is not stopped
Console = Callable[[], Libvirt]


@pytest.fixture
def volume(lab: Lab, machines: dict[str, str]) -> Iterator[str]:
    """A shared volume with a template image, and a virtual switch on every node."""
    lab.run("add-volume", "first")
    for node in NODES:
        lab.run("exec", node, "ip", "link", "add", SWITCH, "type", "bridge")
        lab.run("exec", node, "ip", "link", "set", SWITCH, "up")
    yield "first"
    lab.run("rm-vm", "web")
    lab.run("rm-volume", "first")
    for node in NODES:  # a node that was restarted has lost it
        lab.run("exec", node, "ip", "link", "delete", SWITCH, exit_codes=(0, 1))


def devices(lab: Lab, nodes: Sequence[str] = NODES) -> dict[str, str]:
    """Return the place of each device of the running machine on its PCI bus, and the MAC addresses. Free ports for more
    devices may be added at each start."""
    (node,) = lab.runs("web", *nodes)
    definition = read_definition(lab.run("exec", node, "virsh", "dumpxml", "web"))
    places = {_name(element): element.find("address[@type='pci']") for element in definition.iterfind("devices/*")}
    return {
        name: " ".join(str(place.get(part)) for part in ("bus", "slot", "function"))
        for name, place in places.items()
        if place is not None and not name.startswith("controller pci")
    }


def _name(device: Element) -> str:
    """Return what identifies the device: the MAC address, the name of a disk, or its type and number."""
    if (mac := device.find("mac")) is not None:
        return f"adapter {mac.get('address')}"
    target = device.find("target")
    name = target.get("dev") if device.tag == "disk" and target is not None else device.get("index")
    return f"{device.tag} {device.get('type')} {name}"


def serial_output(lab: Lab) -> str:
    """Return what the machine writes on its serial port within some seconds."""
    (node,) = lab.runs("web", *NODES)
    port = lab.run("exec", node, "virsh", "ttyconsole", "web").strip()
    return lab.run("exec", node, "timeout", "3", "cat", port, exit_codes=(124,))


async def test_a_machine_has_the_same_hardware_after_a_restart_a_crash_and_a_failover(
    lab: Lab, connect: Console, volume: str, repaired: None
) -> None:
    ids = {node.name: node.id for node in (await connect().observe("")).state.nodes()}
    create = CreateMachine("web", memory_mb=128, cpus=1, source=DiskSource.TEMPLATE, image=TEMPLATE, volume=volume,
                           switch=SWITCH, node=ids["node1"])  # fmt: skip
    await do(connect, create, PATIENCE)
    first = devices(lab)
    assert sum(name.startswith("adapter 52:54:00:") for name in first) == 1

    await do(connect, TurnOffMachine("web"), PATIENCE)
    await do(connect, StartRole("web"), PATIENCE)
    assert devices(lab) == first

    added = SetMachine("web", new_disks=(NewDisk("data", 20),), new_adapters=(NetworkAdapter("more", SWITCH),))
    await do(connect, added, PATIENCE)
    second = devices(lab)
    assert first.items() < second.items()
    assert len(second) == len(first) + 2
    (node,) = lab.runs("web", *NODES)
    lab.run("exec", node, "virsh", "destroy", "web")  # as if the guest had crashed
    lab.wait_until(lambda: bool(lab.runs("web", *NODES)))  # Pacemaker notices it only with its next check
    lab.settle()
    assert devices(lab) == second

    (node,) = lab.runs("web", *NODES)
    lab.run("power-off", node)
    others = [member for member in NODES if member != node]
    lab.wait_until(lambda: bool(lab.runs("web", *others)))
    after = devices(lab, others)
    lab.run("power-on", node)
    assert after == second


async def test_a_machine_for_windows_starts_its_installation_medium(lab: Lab, connect: Console, volume: str) -> None:
    lab.run("add-file", volume, medium.build())
    create = CreateMachine("web", memory_mb=256, cpus=1, size_mb=40, volume=volume, switch=SWITCH,
                           dvd=f"{FOLDER}/first/medium.iso", system=GuestSystem.WINDOWS)  # fmt: skip
    await do(connect, create, PATIENCE)
    end = time.monotonic() + MAX_BOOT_SECONDS
    while medium.TEXT not in serial_output(lab):
        assert time.monotonic() < end, "the medium has not started"
    (node,) = lab.runs("web", *NODES)
    running = lab.run("exec", node, "virsh", "dumpxml", "web")
    assert "<target dev='sda' bus='sata'/>" in running
    assert "<model type='e1000e'/>" in running
    assert "<clock offset='localtime'" in running


async def test_processors_are_cores_of_one_socket_and_the_guest_cannot_sleep(
    lab: Lab, connect: Console, volume: str
) -> None:
    def arguments() -> str:
        (node,) = lab.runs("web", *NODES)
        return lab.run("exec", node, "virsh", "domxml-to-native", "qemu-argv", "--domain", "web")

    await do(connect, CreateMachine("web", memory_mb=128, cpus=4, size_mb=20, volume=volume, switch=SWITCH), PATIENCE)
    assert re.search(r"-smp 4,sockets=1,\S*cores=4,threads=1", arguments())
    assert re.findall(r"disable_s([34])=1", arguments()) == ["3", "4"]
    for command in (SetMachine("web", (("cpus", "3"),)), TurnOffMachine("web"), StartRole("web")):
        await do(connect, command, PATIENCE)
    assert re.search(r"-smp 3,sockets=1,\S*cores=3,threads=1", arguments())
