"""The medium with an answer file on Pacemaker and libvirt."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Disk
from clusters.domain.operations import Phase
from clusters.domain.states import DiskUse
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read
from tests.vms.answer_files.media import HIDDEN, PASSWORD, SETUP, has_password, text_on
from vms.domain.commands import CreateCheckpoint, CreateMachine, DeleteMachine, RemoveAnswerFile, SetMachine
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.slow
CREATE = CreateMachine("shop", size_mb=10, volume="one", start=False, windows=SETUP)


@pytest.fixture
async def created(tmp_path):
    async def password(key):
        return PASSWORD

    simulation = LibvirtSimulation(tmp_path)
    simulation.cluster = replace(simulation.cluster, guest_password=password)
    assert (await simulation.do(CREATE, "create")).phase is Phase.SUCCEEDED
    simulation.items = [VirtualMachine("shop", "shop", "shop")]
    return simulation


def definition(simulation):
    return read(simulation.volumes["one"] / "shop/shop.xml")


async def test_the_medium_is_private_and_is_removed_from_the_running_machine(created):
    medium, hardware = created.volumes["one"] / "shop/console-answers.iso", read_domain(definition(created)).hardware
    assert (hardware.dvd, medium.stat().st_mode & 0o007) == (str(medium), 0)
    text = text_on(medium.read_bytes())
    assert HIDDEN in text
    assert hardware.adapters[0].mac.upper().replace(":", "-") in text
    assert not has_password(repr((created.ran, created.changes, created.commands, definition(created))))
    created.items = [replace(created.items[0], power=Power.RUNNING, owner="1")]
    created.answers["dumpxml"] = Finished(0, definition(created), "")
    for key in ("first", "again"):
        assert (await created.do(RemoveAnswerFile("shop"), key)).phase is Phase.SUCCEEDED
    assert sum("--eject" in argv for _, argv in created.ran) == 1
    assert created.files() == ["one/shop/shop.qcow2", "one/shop/shop.xml"]
    assert read_domain(definition(created)).hardware.dvd == ""


async def test_another_medium_stays_in_the_drive(created):
    other = created.touch(f"{created.volumes['one']}/tools.iso")
    await created.do(SetMachine("shop", (("dvd", other),)), "insert")
    await created.do(RemoveAnswerFile("shop"))
    assert read_domain(definition(created)).hardware.dvd == other
    assert created.files() == ["one/shop/shop.qcow2", "one/shop/shop.xml", "one/tools.iso"]


async def test_the_medium_is_deleted_with_its_machine(created):
    await created.do(DeleteMachine("shop"))
    assert created.files() == []


async def test_nothing_is_created_without_the_password(tmp_path):
    simulation = LibvirtSimulation(tmp_path)
    assert ((await simulation.do(CREATE)).message.code, simulation.files()) == ("guest-password-forgotten", [])


async def test_the_medium_stays_for_a_checkpoint_whose_memory_needs_it(created):
    created.items = [replace(created.items[0], power=Power.RUNNING, owner="1")]
    file = created.volumes["one"] / "shop/shop.xml"
    created.answers["snapshot-dumpxml"] = Finished(0, f"<domainsnapshot>{read(file)}</domainsnapshot>", "")
    created.answers["dumpxml"] = Finished(0, read(file), "")
    assert (await created.do(CreateCheckpoint("shop"), "checkpoint")).phase is Phase.SUCCEEDED
    assert (await created.do(RemoveAnswerFile("shop"))).message.code == "answer-file-stays"
    assert "one/shop/console-answers.iso" in created.files()


async def test_the_removal_does_not_wait_for_a_volume_that_is_offline(created):
    created.items.append(Disk("old", "old", use=DiskUse.SHARED_VOLUME, path=f"{created.programs}/old"))
    message = (await created.do(RemoveAnswerFile("shop"))).message
    assert (message.code, "volume-not-listed" in str(message)) == ("answer-file-stays", True)
    assert read_domain(definition(created)).hardware.dvd == ""
    offline = created.items.pop()
    assert (await created.do(RemoveAnswerFile("shop"), "op-2")).phase is Phase.SUCCEEDED
    assert created.files() == ["one/shop/shop.qcow2", "one/shop/shop.xml"]
    created.items.append(offline)
    assert (await created.do(RemoveAnswerFile("shop"), "not found")).message.code == "answer-file-not-found"


async def test_an_ejected_medium_on_a_former_volume_is_deleted_with_its_machine(created):
    (created.volumes["two"] / "shop").mkdir()
    created.touch(f"{created.volumes['two']}/shop/console-answers.iso")
    assert (await created.do(DeleteMachine("shop"))).phase is Phase.SUCCEEDED
    assert created.files() == []
