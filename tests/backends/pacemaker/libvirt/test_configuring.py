"""Changing settings, disks and adapters: in the definition, and in the running machine where libvirt can do that."""

from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.libvirt.acting import configuring
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import SetRole
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read
from vms.domain.commands import SetMachine
from vms.domain.hardware import BootDevice, Firmware, NetworkAdapter, NewDisk
from vms.domain.items import Power


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    made = LibvirtSimulation(tmp_path)
    made.add_machine("web")
    return made


@pytest.fixture
def running(tmp_path: Path) -> LibvirtSimulation:
    """A running machine, which has the settings of its definition."""
    made = LibvirtSimulation(tmp_path)
    made.add_machine("web", power=Power.RUNNING, owner="2")
    made.answers["dumpxml"] = Finished(0, read(made.volumes["one"] / "web/web.xml"), "")
    return made


def definition(simulation: LibvirtSimulation) -> Domain:
    found = simulation.configuration(str(simulation.volumes["one"] / "web/web.xml"))
    assert found
    return found


def live(simulation: LibvirtSimulation) -> list[str]:
    """Return the changes of running machines."""
    lines = (f"{node} {' '.join(argv[3:])}" for node, argv in simulation.ran if "qemu:///system" in argv)
    return [line for line in lines if not {"dumpxml", "capabilities", "domxml-to-native"} & {*line.split()}]


async def test_settings_of_a_machine_that_is_off_are_in_its_definition(simulation: LibvirtSimulation) -> None:
    values = (
        ("memory_max_mb", "4096"), ("memory_mb", "2048"), ("memory_min_mb", "512"), ("cpus", "4"), ("firmware", "uefi"),
        ("boot_order", "dvd,disk"), ("notes", "The shop\n<b>"), ("tags", "web, Utrecht"), ("priority", "3000"),
    )  # fmt: skip
    assert (await simulation.do(SetMachine("web", values))).phase is Phase.SUCCEEDED
    domain = definition(simulation)
    hardware = domain.hardware
    assert (domain.memory_mb, hardware.startup_mb, hardware.memory_min_mb, domain.cpus) == (4096, 2048, 512, 4)
    assert (hardware.firmware, hardware.boot_order) == (Firmware.UEFI, (BootDevice.DVD, BootDevice.DISK))
    assert (hardware.notes, hardware.tags, hardware.pending) == ("The shop\n<b>", ("web", "Utrecht"), ())
    assert simulation.commands == [SetRole("web", (("priority", "3000"),))]
    assert live(simulation) == []
    await simulation.do(SetMachine("web", (("memory_max_mb", "0"),)), "op-2")
    assert (definition(simulation).memory_mb, definition(simulation).hardware.memory_max_mb) == (2048, 0)


async def test_dynamic_memory_shows_its_startup_size_and_stays_dynamic_at_its_maximum(simulation):
    for number, size_mb in enumerate((2048, 4096, 1024)):
        limits = () if number else (("memory_max_mb", "4096"),)
        await simulation.do(SetMachine("web", (("memory_mb", str(size_mb)), *limits)), f"op-{number}")
        machine = simulation.update("web")
        assert (machine.setting("memory_mb"), machine.memory_max_mb) == (size_mb, 4096)


async def test_a_new_disk_is_created_once_and_grows(simulation: LibvirtSimulation) -> None:
    command = SetMachine("web", new_disks=(NewDisk("My data", 300, "two"),))
    assert (await simulation.do(command)).phase is Phase.SUCCEEDED
    simulation.jobs = Jobs()  # the console was killed before it stored the result
    assert (await simulation.do(command)).phase is Phase.SUCCEEDED
    path = str(simulation.volumes["two"] / "web/My data.qcow2")
    assert [disk.path for disk in definition(simulation).hardware.disks][1:] == [path]
    assert (await simulation.do(SetMachine("web", sizes_mb=(("vdb", "500"),)), "op-2")).phase is Phase.SUCCEEDED
    assert read(Path(path)) == "500\n"
    assert (await simulation.do(SetMachine("web", detached_disks=("vdb",)), "op-3")).phase is Phase.SUCCEEDED
    assert [disk.target for disk in definition(simulation).hardware.disks] == ["vda"]
    assert "two/web/My data.qcow2" in simulation.files()


async def test_a_different_device_with_the_name_of_a_present_one_is_refused(simulation):
    assert (await simulation.do(SetMachine("web", new_disks=(NewDisk("web", 300),)))).message.code == "file-exists"
    task = await simulation.do(SetMachine("web", new_adapters=(NetworkAdapter("net0", ""),)), "op-2")
    assert task.message.code == "adapter-name-in-use"


@pytest.mark.slow
async def test_a_running_machine_gets_devices_at_once_and_the_rest_at_its_next_start(
    running: LibvirtSimulation,
) -> None:
    medium = str(running.volumes["one"] / "debian.iso")
    command = SetMachine(
        "web", (("cpus", "4"), ("memory_max_mb", "2048"), ("memory_mb", "512"), ("dvd", medium)),
        new_disks=(NewDisk("data", 300),), new_adapters=(NetworkAdapter("guests", "default"),),
        removed_adapters=("net0",), sizes_mb=(("vda", "700"),),
    )  # fmt: skip
    assert (await running.do(command)).phase is Phase.SUCCEEDED
    words = [line.removeprefix("node2 ").partition(" ")[0] for line in live(running)]
    assert words == ["attach-device", "blockresize", "attach-device", "detach-device", "setmem", "change-media"]
    domain = definition(running)
    assert (domain.cpus, domain.hardware.startup_mb, domain.hardware.pending) == (4, 512, ("memory_max_mb", "cpus"))
    assert [adapter.id for adapter in domain.hardware.adapters] == ["guests"]
    assert domain.hardware.adapters[0].mac.startswith("52:54:00:")
    assert domain.hardware.dvd.endswith("debian.iso")
    assert not domain.hardware.needs_dvd  # a missing file must not keep the machine off after a failover


async def test_the_static_memory_of_a_running_machine_changes_at_its_next_start(running: LibvirtSimulation) -> None:
    assert (await running.do(SetMachine("web", (("memory_mb", "512"),)))).phase is Phase.SUCCEEDED
    assert live(running) == []
    running.update("web")
    assert definition(running).hardware.pending == ("memory_mb",)


async def test_an_error_of_the_host_is_reported_and_the_definition_does_not_change(running: LibvirtSimulation) -> None:
    before = read(running.volumes["one"] / "web/web.xml")
    running.answers["attach-device"] = Finished(1, "", "error: No more available PCI slots")
    task = await running.do(SetMachine("web", new_adapters=(NetworkAdapter("guests", "default"),)))
    assert "No more available PCI slots" in str(task.message)
    assert read(running.volumes["one"] / "web/web.xml") == before


async def test_a_device_that_the_guest_still_uses_stays_in_the_definition(
    running: LibvirtSimulation, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(configuring, "RELEASE_CHECK_SECONDS", 0)
    running.releases_devices = False
    running.answers["dumpxml"] = Finished(0, read(running.volumes["one"] / "web/web.xml"), "")
    command = SetMachine("web", new_disks=(NewDisk("data", 300),), removed_adapters=("net0",))
    assert (await running.do(command)).message == say("device-in-use", role="web", device="net0")
    hardware = definition(running).hardware
    assert [adapter.id for adapter in hardware.adapters] == ["net0"]
    assert [disk.target for disk in hardware.disks] == ["vda", "vdb"]  # attached before the error
    running.answers["detach-device"] = Finished(1, "", "error: Device net0 is already in the process of unplug")
    assert (await running.do(command, "op-2")).message.code == "device-in-use"


async def test_an_adapter_is_disconnected_and_connected_again(running: LibvirtSimulation) -> None:
    sent = []
    answer = running.virsh
    running.virsh = lambda node, argv, stdin: (sent.append(stdin), answer(node, argv, stdin))[1]  # type: ignore[assignment, func-returns-value]
    assert (await running.do(SetMachine("web", switches=(("net0", ""),)))).phase is Phase.SUCCEEDED
    assert [adapter.switch for adapter in definition(running).hardware.adapters] == [""]
    assert '<link state="down"' in sent[-1]
    assert (await running.do(SetMachine("web", switches=(("net0", "default"),)), "op-2")).phase is Phase.SUCCEEDED
    assert [adapter.switch for adapter in definition(running).hardware.adapters] == ["default"]
    assert "<link" not in sent[-1]


async def test_a_new_adapter_may_be_disconnected(simulation: LibvirtSimulation) -> None:
    assert (await simulation.do(SetMachine("web", new_adapters=(NetworkAdapter("x", ""),)))).phase is Phase.SUCCEEDED
    assert [adapter.switch for adapter in definition(simulation).hardware.adapters] == ["default", ""]


async def test_a_disk_grows_in_the_format_of_its_definition(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("cloud", "noble.img")  # of the format qcow2, like Ubuntu's images
    path = simulation.volumes["one"] / "cloud/cloud.xml"
    path.write_text(read(path).replace('type="raw" cache', 'type="qcow2" cache'))
    assert (await simulation.do(SetMachine("cloud", sizes_mb=(("vda", "500"),)))).phase is Phase.SUCCEEDED
    assert read(path.with_name("noble.img")) == "500\n"


@pytest.mark.slow_variants
@pytest.mark.parametrize(("marks", "expected"), [((), "qcow2"), (("is-raw",), "raw"), (("needs",), "image-incomplete")])
async def test_the_content_of_an_unused_image_shows_its_format(
    simulation: LibvirtSimulation, marks: tuple[str, ...], expected: str
) -> None:
    disk = simulation.volumes["two"] / "noble.img"
    disk.write_text("100\n")
    for mark in marks:
        disk.with_name(f"noble.img.{mark}").write_text("/etc/shadow")
    task = await simulation.do(SetMachine("web", new_disks=(NewDisk("x", path=str(disk)),)))
    assert expected in (task.message.code, definition(simulation).hardware.disks[-1].format)
    assert len(definition(simulation).hardware.disks) == (1 if task.message else 2)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("command", "code"), [
    (SetMachine("web", (("protected_network", "lan"),)), "setting-not-with-pacemaker"),
    (SetMachine("web", (("notes", "new"),), macs=(("a", "0A0000000001"),)), "setting-only-on-windows"),
    (SetMachine("web", integration_services=(("Heartbeat", "off"),)), "setting-only-on-windows"),
    (SetMachine("web", monitored=(("Spooler", "on"),)), "setting-only-on-windows"),
    (SetMachine("web", (("cpus", "many"),)), "not-a-value"),
    (SetMachine("web", (("notes", "a\x0bb"),)), "text-with-control-characters"),
    (SetMachine("web", new_disks=(NewDisk("../db/db", 10),)), "not-a-value"),
    (SetMachine("web", new_disks=(NewDisk("x", path="/etc/shadow"),)), "no-such-file"),
    (SetMachine("web", sizes_mb=(("vdq", "10"),)), "no-such-disk"),
    (SetMachine("web", new_adapters=(NetworkAdapter("x", "dmz"),)), "no-such-switch"),
    (SetMachine("ghost"), "role-unknown"),
])  # fmt: skip
async def test_settings_that_are_not_possible_are_refused(
    simulation: LibvirtSimulation, command: SetMachine, code: str
) -> None:
    before = simulation.files()
    assert (await simulation.do(command)).message.code == code
    assert simulation.files() == before


async def test_an_adapter_of_open_vswitch_gets_a_vlan(running: LibvirtSimulation) -> None:
    path = running.volumes["one"] / "web/web.xml"
    path.write_text(read(path).replace("</interface>", '<virtualport type="openvswitch"/></interface>'))
    running.answers["dumpxml"] = Finished(0, read(path), "")
    assert (await running.do(SetMachine("web", vlans=(("net0", "20"),)))).phase is Phase.SUCCEEDED
    adapter = definition(running).hardware.adapters[0]
    assert (adapter.vlan, adapter.port) == (20, "openvswitch")
    assert live(running)[-1].startswith("node2 update-device")
