"""Creating virtual machines step by step, also after the console was killed, and discarding incomplete ones."""

import asyncio
from pathlib import Path

import pycdlib
import pytest

from clustermgr.backends.pacemaker.libvirt.acting import machine_folder
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.libvirt.xml.mac_addresses import fixed_mac
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StartRole
from clusters.domain.messages import from_parameter
from clusters.domain.operations import Phase
from clusters.domain.states import Priority
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read, remove, until
from vms.domain.commands import CreateMachine, DiscardMachine, DiskSource
from vms.domain.hardware import Firmware, NetworkAdapter
from vms.domain.items import FileType, StoredFile, VirtualMachine


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    return LibvirtSimulation(tmp_path)


@pytest.fixture
def template(simulation: LibvirtSimulation) -> str:
    path = simulation.volumes["one"] / "templates/debian.qcow2"
    path.parent.mkdir()
    path.write_text("100\nDebian\n")
    return str(path)


async def test_a_machine_with_an_empty_disk_is_created_where_most_space_is_free(simulation: LibvirtSimulation) -> None:
    task = await simulation.do(CreateMachine("web", memory_mb=512, cpus=2, size_mb=2000, memory_max_mb=1024, node="2"))
    assert task.phase is Phase.SUCCEEDED, task
    assert simulation.files() == ["two/web/web.qcow2", "two/web/web.xml"]
    domain = read_domain(read(simulation.volumes["two"] / "web/web.xml"))
    assert (domain.name, domain.cpus, domain.acpi) == ("web", 2, True)
    hardware = domain.hardware
    assert (hardware.startup_mb, hardware.memory_max_mb, hardware.firmware) == (512, 1024, Firmware.BIOS)
    assert hardware.adapters == (NetworkAdapter("net0", "default", fixed_mac(domain.uuid, "net0")),)
    assert domain.gaps == frozenset()
    assert hardware.created_at
    assert simulation.commands == [StartRole("web")]
    assert [(arrival.node, arrival.is_fixed) for arrival in simulation.arrivals] == [("2", True)]


@pytest.mark.slow
async def test_a_machine_from_a_template_gets_a_larger_copy(simulation: LibvirtSimulation, template: str) -> None:
    command = CreateMachine("web", source=DiskSource.TEMPLATE, image=template, size_mb=500, volume="one", start=False)
    assert (await simulation.do(command)).phase is Phase.SUCCEEDED
    assert read(simulation.volumes["one"] / "web/web.qcow2") == "500\nDebian\n"
    assert simulation.files() == ["one/templates/debian.qcow2", "one/web/web.qcow2", "one/web/web.xml"]
    assert simulation.commands == []


@pytest.mark.slow
async def test_an_existing_disk_is_used_where_it_is_and_stays_when_the_machine_is_discarded(
    simulation: LibvirtSimulation,
) -> None:
    disk = simulation.volumes["one"] / "data.qcow2"
    disk.write_text("10\n")
    command = CreateMachine("web", source=DiskSource.EXISTING, image=str(disk), priority=Priority.HIGH)
    assert (await simulation.do(command)).message.code == "no-such-file"
    assert simulation.files() == ["one/data.qcow2"]
    simulation.items.append(StoredFile(str(disk), "data.qcow2", FileType.DISK))
    simulation.answers["list --all --persistent"] = Finished(0, "web\n", "")  # another machine of that name
    simulation.answers["dumpxml"] = Finished(0, "<domain><name>web</name></domain>", "")
    task = await simulation.do(command, "op-2")
    assert (task.message.code, dict(task.message.params)["exists"]) == ("machine-incomplete", "folder,definition")
    assert (await simulation.do(DiscardMachine("web"), "op-3")).phase is Phase.SUCCEEDED
    assert simulation.files() == ["one/data.qcow2"]
    assert not (simulation.volumes["one"] / "web").exists()


@pytest.mark.slow
async def test_a_copy_continues_without_the_console_and_is_not_made_twice(
    simulation: LibvirtSimulation, template: str
) -> None:
    slow = simulation.touch(f"{template}.slow")
    command = CreateMachine("web", source=DiskSource.TEMPLATE, image=template, volume="two")
    first = asyncio.create_task(simulation.do(command))
    await until(lambda: "two/web/web.qcow2.lock" in simulation.files())
    first.cancel()
    await simulation.jobs.close()  # the console is killed
    simulation.jobs = Jobs()
    again = asyncio.create_task(simulation.do(command))
    await asyncio.sleep(0)
    remove(slow)
    assert (await again).phase is Phase.SUCCEEDED
    assert simulation.files() == ["one/templates/debian.qcow2", "two/web/web.qcow2", "two/web/web.xml"]
    assert len([change for change in simulation.changes if "--create" in change]) == 1


async def test_a_repeated_command_changes_nothing_more(simulation: LibvirtSimulation) -> None:
    command = CreateMachine("web", size_mb=10)
    await simulation.do(command)
    simulation.jobs, written = Jobs(), read(simulation.volumes["two"] / "web/web.xml")
    simulation.tasks.clear()
    assert (await simulation.do(command)).phase is Phase.SUCCEEDED
    assert read(simulation.volumes["two"] / "web/web.xml") == written
    assert len(simulation.commands) == 1


@pytest.mark.slow
async def test_a_failed_copy_is_explained_and_can_be_tried_again(simulation: LibvirtSimulation, template: str) -> None:
    broken = simulation.touch(f"{template}.broken")
    command = CreateMachine("web", source=DiskSource.TEMPLATE, image=template, volume="two")
    task = await simulation.do(command)
    params = dict(task.message.params)
    assert (task.message.code, params["exists"]) == ("machine-incomplete", "folder")
    assert dict(from_parameter(params["why"])[0].params)["reason"] == "qemu-img: error while reading"
    remove(broken)
    assert (await simulation.do(command, "op-2")).phase is Phase.SUCCEEDED


@pytest.mark.slow
async def test_a_machine_that_did_not_start_is_discarded_with_its_role(simulation: LibvirtSimulation) -> None:
    simulation.failing = StartRole
    task = await simulation.do(CreateMachine("web", size_mb=10))
    assert dict(task.message.params)["exists"] == "folder,disk,definition,role"
    simulation.items.append(VirtualMachine("web", "web", "web"))
    assert (await simulation.do(DiscardMachine("web"), "op-2")).phase is Phase.SUCCEEDED
    assert (simulation.files(), "web" in simulation.view.cib.definitions) == ([], False)
    simulation.add_machine("db")
    assert (await simulation.do(DiscardMachine("db"), "op-3")).message.code == "machine-is-a-role"
    assert simulation.files() == ["one/db/db.qcow2", "one/db/db.xml"]


async def test_the_folder_of_another_machine_is_neither_used_nor_discarded(simulation: LibvirtSimulation) -> None:
    folder = simulation.volumes["two"] / "web"
    folder.mkdir()
    (folder / "web.qcow2").write_text("the only copy")
    assert (await simulation.do(CreateMachine("web", size_mb=10))).message.code == "folder-exists"
    assert (await simulation.do(DiscardMachine("web"), "op-2")).phase is Phase.SUCCEEDED
    assert (folder / "web.qcow2").read_text() == "the only copy"


@pytest.mark.slow_variants
@pytest.mark.parametrize(("command", "code"), [
    (CreateMachine("a b", size_mb=1), "name-not-valid-for-role"),
    (CreateMachine("vm1", size_mb=1), "name-used-in-cluster"),
    (CreateMachine("web"), "disk-needs-size"),
    (CreateMachine("web", size_mb=1, volume="three"), "volume-not-online"),
    (CreateMachine("web", size_mb=1, switch="dmz"), "switch-not-everywhere"),
    (CreateMachine("web", size_mb=1, firmware=Firmware.UEFI), "no-uefi"),
    (CreateMachine("web", size_mb=1, dvd="/etc/passwd"), "no-such-file"),
])  # fmt: skip
async def test_a_machine_that_cannot_be_created_leaves_nothing(
    simulation: LibvirtSimulation, command: CreateMachine, code: str
) -> None:
    assert (await simulation.do(command)).message.code == code
    assert simulation.files() == []


async def test_a_cloud_image_gets_a_medium_with_its_user(simulation: LibvirtSimulation) -> None:
    command = CreateMachine("web", size_mb=10, user="anna", ssh_key="ssh-ed25519 AAAA anna@home")
    assert (await simulation.do(command)).phase is Phase.SUCCEEDED
    medium = simulation.volumes["two"] / "web" / machine_folder.SEED_FILE
    iso = pycdlib.PyCdlib()
    iso.open(str(medium))
    try:
        assert iso.pvd.volume_identifier.strip() == b"cidata"
        iso.get_file_from_iso(str(medium.with_name("user-data")), rr_path="/user-data")
    finally:
        iso.close()
    assert '"name": "anna"' in read(medium.with_name("user-data"))
    assert read_domain((medium.parent / "web.xml").read_text()).hardware.seed == str(medium)


@pytest.mark.parametrize("name", ["../two/db", "..", "a/b"])
async def test_a_name_cannot_lead_to_another_folder(simulation: LibvirtSimulation, name: str) -> None:
    (simulation.volumes["two"] / "db").mkdir()
    simulation.touch(str(simulation.volumes["two"] / "db/disk.qcow2"))
    for key, command in (("op-1", CreateMachine(name, size_mb=10, volume="one")), ("op-2", DiscardMachine(name))):
        assert (await simulation.do(command, key)).message.code == "not-a-value"
    assert simulation.files() == ["two/db/disk.qcow2"]
