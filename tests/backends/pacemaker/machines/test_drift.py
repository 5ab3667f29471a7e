"""Where a running machine differs from the definition that the cluster holds (F21)."""

import asyncio

import pytest

from clustermgr.backends.pacemaker.libvirt.domain_stats import Stats
from clustermgr.backends.pacemaker.libvirt.drift import drift
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain, read_domain
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster, machine
from tests.backends.pacemaker.recordings import text
from vms.domain.items import Power

XML = text("vm2.dumpxml.xml")
DEFINITION = read_domain(XML)
TIMEOUT_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer
SECOND = "<disk device='disk'><source dev='/dev/sdb'/><target dev='vdb'/></disk>"


def differences(old: str, new: str, memory_mb: int = 96, cpus: int = 1) -> tuple[tuple[str, str], ...]:
    assert old in XML
    running = Stats("vm2", Power.RUNNING, memory_mb, cpus)
    return drift(DEFINITION, running, read_domain(XML.replace(old, new)))


def test_an_unchanged_machine_shows_no_difference() -> None:
    assert differences("", "") == ()


def test_changed_memory_and_processors_are_shown_with_the_running_values() -> None:
    assert differences("", "", memory_mb=64, cpus=2) == (("cpus", "2"), ("memory_mb", "64"))


@pytest.mark.parametrize(
    ("old", "new", "difference"),
    [
        ("<devices>", f"<devices>{SECOND}", ("disk", "vda /srv/ClusterStorage/Volume1/vm2/vm2.qcow2, vdb /dev/sdb")),
        ("vm2/vm2.qcow2", "vm2/snapshot.qcow2", ("disk", "vda /srv/ClusterStorage/Volume1/vm2/snapshot.qcow2")),
        ("bridge='vmbr0'", "bridge='other'", ("network", "other")),
        ("<devices>", "<devices><interface type='user'/>", ("network", "user, vmbr0")),
    ],
)
def test_changed_devices_are_shown_with_the_running_values(old: str, new: str, difference: tuple[str, str]) -> None:
    assert differences(old, new) == (difference,)


def test_a_medium_in_a_drive_is_no_difference() -> None:
    medium = "<disk device='cdrom'><source file='/srv/install.iso'/><target dev='hda'/></disk>"
    assert differences("<devices>", f"<devices>{medium}") == ()


def test_a_value_that_is_unknown_on_one_side_is_no_difference() -> None:
    running = Stats("vm2", Power.RUNNING)
    assert (
        drift(DEFINITION, running, None)
        == drift(None, running, DEFINITION)
        == drift(DEFINITION, None, DEFINITION)
        == ()
    )
    assert differences("<source bridge='vmbr0'/>", "<source mystery='x'/>") == ()


def test_a_machine_that_is_off_shows_no_difference() -> None:
    assert drift(DEFINITION, Stats("vm2", Power.OFF, memory_mb=1, cpus=9), Domain("")) == ()


async def test_a_changed_machine_shows_its_differences() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    changed = XML.replace("bridge='vmbr0'", "bridge='other'")
    node = nodes["node2"]
    node.answers = {**node.answers, (*VIRSH_READ, "dumpxml", "--domain", "vm2"): Finished(0, changed, "")}
    assert machine(await backend.observe(""), "vm2").drift == (("network", "other"),)


async def test_without_definitions_from_the_host_no_difference_is_shown() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    for node in nodes.values():
        node.default = Finished(1, "", "error: forbidden\n")
    assert machine(await backend.observe(""), "vm2").drift == ()


async def test_a_changed_machine_is_read_again_at_the_next_observation() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    assert machine(await backend.observe(""), "vm2").drift == ()
    changed = XML.replace("bridge='vmbr0'", "bridge='other'")
    node = nodes["node2"]
    node.answers = {**node.answers, (*VIRSH_READ, "dumpxml", "--domain", "vm2"): Finished(0, changed, "")}
    assert machine(await backend.observe(""), "vm2").drift == ()
    node.lines = ("event 'device-added' for domain 'vm2': net1",)
    triggered = asyncio.Event()
    backend.watch(triggered.set)
    async with asyncio.timeout(TIMEOUT_SECONDS):
        await triggered.wait()
    assert machine(await backend.observe(""), "vm2").drift == (("network", "other"),)
    await backend.close()
