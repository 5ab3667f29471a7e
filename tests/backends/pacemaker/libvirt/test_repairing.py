"""Repairing virtual machines whose definition leaves something to libvirt, as in earlier versions of the console."""

import re
from pathlib import Path
from xml.etree.ElementTree import Element

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Situation
from clustermgr.backends.pacemaker.libvirt.acting.repairs.table import CORRECTIONS, needed
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import read_definition
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clusters.contract.ssh.transport import Finished
from clusters.domain.operations import Phase
from clusters.domain.values.migration_transport import MigrationTransport
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read
from vms.domain.commands import RepairMachine
from vms.domain.items import Power
from vms.words.repairs import BEFORE
from vms.words.repairs import CORRECTIONS as TEXTS

EXAMPLES = Path(__file__).parent / "definitions"


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    return LibvirtSimulation(tmp_path)


def add(simulation: LibvirtSimulation, example: str, **fields: object) -> Path:
    """Add the machine `old` with a definition of an earlier version. Return its file."""
    simulation.add_machine("old", **fields)
    path = simulation.volumes["one"] / "old/old.xml"
    path.write_text(read(EXAMPLES / f"{example}.xml").replace("/srv/ClusterStorage/Volume1", str(path.parent.parent)))
    return path


def places(top: Element) -> dict[str, str]:
    """Return the bus of each device by its name in the guest, or by its tag."""
    found = {}
    for device in top.iterfind("devices/*"):
        target, address = device.find("target"), device.find("address[@type='pci']")
        if address is not None and device.get("type") != "pci":
            name = target.get("dev") if device.tag == "disk" and target is not None else device.get("type", device.tag)
            found[str(name)] = str(address.get("bus"))
    return found


async def test_a_running_machine_keeps_the_addresses_of_its_present_run(simulation: LibvirtSimulation) -> None:
    path = add(simulation, "released", power=Power.RUNNING, owner="1")
    running = read(EXAMPLES / "released-running.xml")
    simulation.answers["dumpxml"] = Finished(0, running, "")
    task = await simulation.do(RepairMachine("old"))
    assert task.phase is Phase.SUCCEEDED, task
    assert dict(task.message.params) == {"what": "mac-addresses,device-places"}
    top = read_definition(read(path))
    assert re.findall(r'mac address="(.*?)"', read(path)) == re.findall("mac address='(.*?)'", running)
    assert places(top) == places(read_definition(running))
    assert needed(Situation(read_domain(read(path)), {})) == ()
    assert len(top.findall("devices/controller[@model='pcie-root-port']")) == 6 + 12  # used and free
    written, simulation.tasks = read(path), {}
    assert (await simulation.do(RepairMachine("old"), "op-2")).message.code == ""
    assert read(path) == written


async def test_a_machine_without_a_transport_gets_the_one_of_the_cluster(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("old")
    simulation.migration_transport = MigrationTransport.TLS
    simulation._set_parameter("old", "migration_transport", "")
    simulation.answers["dumpxml"] = Finished(0, read(simulation.volumes["one"] / "old/old.xml"), "")
    task = await simulation.do(RepairMachine("old"))
    assert dict(task.message.params).get("what", "").endswith("migration-transport"), task
    assert simulation.view.cib.definitions["old"].params["migration_transport"] == "tls"


def test_every_correction_has_texts() -> None:
    assert {correction.code for correction in CORRECTIONS} == TEXTS.keys()
    assert {f"repair-{correction.code}" for correction in CORRECTIONS} <= BEFORE.keys()


async def test_a_machine_that_is_off_gets_the_places_of_its_next_start(simulation: LibvirtSimulation) -> None:
    path = add(simulation, "released")
    running = read(EXAMPLES / "released-running.xml")
    simulation.answers["dumpxml"] = Finished(0, running, "")  # of the definition that libvirt knows for a moment
    assert (await simulation.do(RepairMachine("old"))).phase is Phase.SUCCEEDED
    top = read_definition(read(path))
    assert places(top) == places(read_definition(running))
    assert needed(Situation(read_domain(read(path)), {})) == ()
    assert re.findall(r'mac address="(52:54:00:.*?)"', read(path))
    words = [argv[3] for _, argv in simulation.ran if "qemu:///system" in argv and argv[3] in ("define", "undefine")]
    assert words == ["define", "undefine"]
    assert f"<name>{top.findtext('name')}</name>" in read(path)


@pytest.mark.slow
async def test_firmware_and_its_settings_become_the_same_on_all_nodes(simulation: LibvirtSimulation) -> None:
    path = add(simulation, "released", power=Power.RUNNING, owner="2")
    local = simulation.volumes["two"] / "old_VARS.fd"
    local.write_text("boot entries")
    path.write_text(read(path).replace("<os>", '<os firmware="efi">'))
    firmware = f"<loader type='pflash' secure='yes'>/code.fd</loader><nvram template='/vars.fd'>{local}</nvram>"
    running = read(EXAMPLES / "released-running.xml").replace("<boot dev='hd'/>", f"{firmware}<boot dev='hd'/>")
    simulation.answers["dumpxml"] = Finished(0, running, "")
    task = await simulation.do(RepairMachine("old"))
    assert dict(task.message.params)["what"].endswith("firmware")
    top = read_definition(read(path))
    assert (top.findtext("os/loader"), top.findtext("os/nvram")) == ("/code.fd", str(path.with_name("old.nvram")))
    assert path.with_name("old.nvram").read_text() == "boot entries"
    assert needed(Situation(read_domain(read(path)), {})) == ()
