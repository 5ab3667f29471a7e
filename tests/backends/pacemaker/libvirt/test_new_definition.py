"""The definition of a new machine leaves nothing to libvirt that would differ at the next start."""

import json
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from xml.etree.ElementTree import Element

import pytest

from clustermgr.backends.pacemaker.libvirt.needs.processors import V2
from clustermgr.backends.pacemaker.libvirt.offer_parsing import Capabilities, NetworkKind
from clustermgr.backends.pacemaker.libvirt.offers import NodeOffer
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import read_definition
from clustermgr.backends.pacemaker.libvirt.xml.definition_gaps import find_gaps
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import Platform, adapter_element, new_definition
from clustermgr.backends.pacemaker.libvirt.xml.pci_places import free_place, needs_place, put_in_free_place, used_places
from clustermgr.backends.pacemaker.libvirt.xml.processor_edits import set_processors
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import UefiFiles, common_files, read_uefi_files
from clusters.contract.ssh.transport import Finished
from clusters.domain.operations import Phase
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read
from tests.backends.pacemaker.libvirt.real_tools import RealTools, needs_tools
from vms.domain.commands import CreateMachine, SetMachine
from vms.domain.hardware import Firmware, GuestSystem

SECURE = UefiFiles("/code.secure.fd", "/vars.secure.fd", True, ("pc-q35-*",))
PLAIN = UefiFiles("/code.fd", "/vars.fd", False, ("pc-q35-*", "pc-i440fx-*"))
PC_Q35, PC_I440FX = "pc-q35-7.2", "pc-i440fx-7.2"


def definition(system: GuestSystem, machine_type: str, **platform: object) -> str:
    command = CreateMachine("web", system=system)
    made = Platform(machine_type, **{"accelerated": False, "switch": "lan", **platform})  # type: ignore[arg-type]
    return new_definition(command, "1-2", datetime(2026, 11, 22, tzinfo=UTC), ("/v/web/web.qcow2", "qcow2"), "", made)


def description(files: UefiFiles, architecture: str = "x86_64") -> str:
    """Return how a package describes its firmware."""
    return json.dumps({
        "interface-types": ["uefi"],
        "mapping": {
            "device": "flash", "executable": {"filename": files.code, "format": "raw"},
            "nvram-template": {"filename": files.template, "format": "raw"},
        },
        "targets": [{"architecture": architecture, "machines": list(files.machines)}],
        "features": ["requires-smm"] if files.secure else [],
    })  # fmt: skip


@pytest.mark.parametrize("machine_type", [PC_Q35, PC_I440FX])
@pytest.mark.parametrize("system", GuestSystem)
def test_every_device_has_a_place_and_others_can_be_added(system: GuestSystem, machine_type: str) -> None:
    top = read_definition(definition(system, machine_type))
    assert find_gaps(top) == frozenset()
    before = list(used_places(top))
    assert len(before) == len(set(before))
    for number in range(12):
        device = adapter_element(f"new{number}", "lan", False)
        put_in_free_place(device, top)
        assert device.find("address") is not None
        top.findall("devices")[0].append(device)
    assert len(set(used_places(top))) == len(before) + 12


def test_a_place_is_free_if_neither_the_file_nor_the_running_machine_uses_it() -> None:
    top, running = (read_definition(definition(GuestSystem.OTHER, PC_Q35)) for _ in range(2))
    added = adapter_element("new", "lan", False)
    put_in_free_place(added, running)
    running.findall("devices")[0].append(added)
    first, second = free_place(top), free_place(top, running)
    assert first
    assert second
    assert first < second


def test_windows_gets_devices_for_which_it_has_drivers() -> None:
    text = definition(GuestSystem.WINDOWS, PC_Q35, accelerated=True, firmware=Firmware.UEFI, uefi=SECURE, has_tpm=True)
    top = read_definition(text)
    disks = [(target.get("dev"), target.get("bus")) for target in top.iterfind("devices/disk/target")]
    assert disks == [("sda", "sata"), ("sdb", "sata")]
    assert [model.get("type") for model in top.iterfind("devices/interface/model")] == ["e1000e"]
    assert [clock.get("offset") for clock in top.iterfind("clock")] == ["localtime"]
    assert top.find("features/hyperv/relaxed[@state='on']") is not None
    assert top.find("devices/tpm/backend[@persistent_state='yes']") is not None
    assert top.findtext("os/loader") == SECURE.code
    assert top.find("features/smm[@state='on']") is not None
    assert top.findtext("os/nvram") == "/v/web/web.nvram"


def test_the_firmware_is_the_first_that_all_nodes_have() -> None:
    both = read_uefi_files(description(SECURE) + "\n" + description(PLAIN) + description(SECURE, "aarch64") + "{")
    assert both == (SECURE, PLAIN)
    assert common_files([both, both], PC_Q35) == SECURE
    assert common_files([both, (PLAIN,)], PC_Q35) == PLAIN
    assert common_files([both, both], PC_I440FX) == PLAIN
    assert common_files([both, ()], PC_Q35) is None
    assert read_uefi_files('{"mapping": 1} [') == ()


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    made = LibvirtSimulation(tmp_path)
    capabilities = Capabilities((PC_Q35,), (Firmware.BIOS, Firmware.UEFI), True, (SECURE,), ("vga", "virtio"))
    made.cluster.offers.nodes = {node: NodeOffer(capabilities, ("default",)) for node in made.transports}
    return made


@pytest.mark.slow_variants
@pytest.mark.parametrize(("baseline", "model"), [
    (Finished(0, "<cpu><model>EPYC</model></cpu>", ""), "EPYC"),
    (Finished(0, "<cpu><model>qemu64</model></cpu>", ""), "x86-64-v2"),  # nodes with processors of AMD and Intel
    (Finished(1, "", "error"), "x86-64-v2"),
])  # fmt: skip
async def test_the_processor_is_good_enough_for_present_systems(
    simulation: LibvirtSimulation, baseline: Finished, model: str
) -> None:
    simulation.answers["hypervisor-cpu-baseline"] = baseline
    assert (await simulation.do(CreateMachine("web", size_mb=10))).phase is Phase.SUCCEEDED
    top = read_definition(read(simulation.volumes["two"] / "web/web.xml"))
    if model == "x86-64-v2":
        features = {feature.get("name") for feature in top.iterfind("cpu/feature[@policy='require']")}
        assert features >= set(V2)
    else:
        assert top.findtext("cpu/model") == model
    assert top.find("devices/video/model[@type='virtio']") is not None


async def test_a_new_installation_of_windows_gets_uefi(simulation: LibvirtSimulation) -> None:
    command = CreateMachine("web", size_mb=10, system=GuestSystem.WINDOWS)
    assert (await simulation.do(command)).phase is Phase.SUCCEEDED
    assert SECURE.code in read(simulation.volumes["two"] / "web/web.xml")


async def test_uefi_that_is_chosen_later_has_its_settings_beside_the_disk(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("db")
    assert (await simulation.do(SetMachine("db", (("firmware", "uefi"),)))).phase is Phase.SUCCEEDED
    path = simulation.volumes["one"] / "db/db.xml"
    top = read_definition(read(path))
    assert (top.findtext("os/loader"), top.findtext("os/nvram")) == (SECURE.code, str(path.with_name("db.nvram")))
    assert find_gaps(top) == frozenset()
    assert (await simulation.do(SetMachine("db", (("firmware", "bios"),)), "op-2")).phase is Phase.SUCCEEDED
    assert "nvram" not in read(path)


@pytest.mark.parametrize("cpu", ["", "<cpu><model>qemu64</model></cpu>"])
def test_a_new_machine_has_cores_and_no_sleep_states(cpu: str) -> None:
    top = read_definition(definition(GuestSystem.WINDOWS, PC_Q35, cpu=cpu))
    assert [part.tag for part in top.iterfind("pm/*[@enabled='no']")] == ["suspend-to-mem", "suspend-to-disk"]
    assert top.find("cpu/topology").attrib == {"sockets": "1", "cores": "2", "threads": "1"}
    set_processors(top, 5)
    assert top.find("cpu/topology").attrib == {"sockets": "1", "cores": "5", "threads": "1"}


@pytest.mark.slow_variants
@needs_tools
@pytest.mark.parametrize(
    ("fields", "expected"),
    [({"switch": "trunk", "vlan": 20}, ("trunk", 20)), ({"unplugged": True}, ("", 0)), ({}, ("default", 0))],
)
async def test_libvirt_accepts_the_requested_adapter(tmp_path, fields, expected) -> None:
    tools = RealTools(tmp_path)
    offers = tools.cluster.offers
    kinds = {"trunk": NetworkKind(is_local=False, is_open_vswitch=True)}
    offers.nodes = {node: replace(offer, network_kinds=kinds) for node, offer in offers.nodes.items()}
    task = await tools.do(CreateMachine("web", size_mb=8, volume="one", start=False, **fields))
    assert task.phase is Phase.SUCCEEDED, task
    (adapter,) = read_domain(read(tools.volumes["one"] / "web/web.xml")).hardware.adapters
    assert (adapter.switch, adapter.vlan) == expected


@pytest.mark.parametrize(("model", "is_needed"), [("none", False), ("virtio", True)])
def test_a_device_that_is_switched_off_needs_no_place(model, is_needed):
    assert needs_place(Element("memballoon", model=model)) is is_needed
