"""Moving the disks of virtual machines to another volume, also with interruptions."""

import asyncio
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clusters.contract.ssh.transport import Finished
from clusters.domain.operations import Phase
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read, remove, until
from vms.domain.commands import CreateCheckpoint, EvacuateVolume, MoveStorage
from vms.domain.items import Power


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    made = LibvirtSimulation(tmp_path)
    made.add_machine("web", "web.qcow2", "data.qcow2")
    return made


def disks(simulation: LibvirtSimulation, machine: str = "web") -> list[str]:
    """Return the volume and the name of each disk."""
    return [f"{disk.volume}/{disk.name}" for disk in simulation.update(machine).disks]


@pytest.mark.thorough
async def test_the_disks_of_a_machine_that_is_off_are_copied_and_the_old_ones_deleted(
    simulation: LibvirtSimulation,
) -> None:
    assert (await simulation.do(MoveStorage("web", "two", ("vdb",)))).phase is Phase.SUCCEEDED
    assert disks(simulation) == ["one/web", "two/data"]
    assert (await simulation.do(MoveStorage("web", "two"), "op-2")).phase is Phase.SUCCEEDED
    assert disks(simulation) == ["two/web", "two/data"]
    assert simulation.files() == ["one/web/web.xml", "two/web/data.qcow2", "two/web/web.qcow2"]


@pytest.mark.slow
async def test_a_cancelled_copy_leaves_the_machine_where_it_was(simulation: LibvirtSimulation) -> None:
    before = simulation.files()
    slow = simulation.touch(str(simulation.volumes["one"] / "web/web.qcow2.slow"))
    moving = asyncio.create_task(simulation.do(MoveStorage("web", "two")))
    await until(lambda: "two/web/web.qcow2.lock" in simulation.files())
    simulation.jobs.cancel("op-1")
    assert (await moving).phase is Phase.CANCELLED
    remove(slow)
    assert (simulation.files(), disks(simulation)) == (before, ["one/web", "one/data"])


@pytest.mark.thorough
async def test_a_move_continues_after_the_console_was_killed_before_it_deleted_the_old_disk(
    simulation: LibvirtSimulation,
) -> None:
    old = simulation.volumes["one"] / "web/web.qcow2"
    await simulation.do(MoveStorage("web", "two", ("vda",)))
    simulation.touch(str(old))
    (simulation.volumes["two"] / "web/web.qcow2.moved-from").write_text(f"{old}\n-\n")
    simulation.jobs = Jobs()
    simulation.update("web")
    assert (await simulation.do(MoveStorage("web", "two", ("vda",)))).phase is Phase.SUCCEEDED
    assert simulation.files() == ["one/web/data.qcow2", "one/web/web.xml", "two/web/web.qcow2"]


@pytest.mark.thorough
async def test_checkpoints_move_with_the_disks_only_while_the_machine_is_off(simulation: LibvirtSimulation) -> None:
    await simulation.do(CreateCheckpoint("web", "first"))
    simulation.update("web", power=Power.RUNNING, owner="2")
    assert (await simulation.do(MoveStorage("web", "two"), "op-2")).message.code == "storage-with-checkpoints"
    simulation.update("web", power=Power.OFF, owner="")
    assert (await simulation.do(MoveStorage("web", "two"), "op-3")).phase is Phase.SUCCEEDED
    copies = [argv for _, argv in simulation.ran if "--sparse=always" in argv]
    assert len(copies) == 2  # and not qemu-img, which leaves the checkpoints out


@pytest.mark.slow
async def test_the_disk_of_a_running_machine_is_switched_to_its_copy(simulation: LibvirtSimulation) -> None:
    simulation.update("web", power=Power.RUNNING, owner="2")
    simulation.answers["--raw"] = Finished(0, " type=Block Copy\n bandwidth=0\n cur=100\n end=100\n", "")
    assert (await simulation.do(MoveStorage("web", "two", ("vda",)))).phase is Phase.SUCCEEDED
    assert read(simulation.programs / "virsh.log") == "--connect qemu:///system blockjob web vda --pivot\n"
    assert disks(simulation) == ["two/web", "one/data"]


@pytest.mark.thorough
async def test_a_copy_is_made_again_if_the_machine_was_started_meanwhile(simulation: LibvirtSimulation) -> None:
    """Its disk was copied, then the console was killed, and the machine wrote to its old disk."""
    old, new = simulation.volumes["one"] / "web/web.qcow2", simulation.volumes["two"] / "web/web.qcow2"
    new.parent.mkdir()
    new.write_text("100\nold\n")
    new.with_name("web.qcow2.moved-from").write_text(f"{old}\n2026-11-22 12:00:00.000000000 +0000\n")
    old.write_text("100\nnew\n")
    assert (await simulation.do(MoveStorage("web", "two", ("vda",)))).phase is Phase.SUCCEEDED
    assert read(new) == "100\nnew\n"


async def test_a_file_of_the_same_name_is_not_overwritten(simulation: LibvirtSimulation) -> None:
    (simulation.volumes["two"] / "web").mkdir()
    simulation.touch(str(simulation.volumes["two"] / "web/web.qcow2"))
    assert (await simulation.do(MoveStorage("web", "two"))).message.code == "file-exists"
    assert disks(simulation) == ["one/web", "one/data"]


@pytest.mark.thorough
async def test_a_volume_is_evacuated_machine_by_machine(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("db")
    task = await simulation.do(EvacuateVolume("one"))
    assert (task.phase, task.message.code, dict(task.message.params)["roles"]) == (
        Phase.SUCCEEDED, "definitions-stay", "db, web",
    )  # fmt: skip
    assert (disks(simulation), disks(simulation, "db")) == (["two/web", "two/data"], ["two/db"])


@pytest.mark.thorough
async def test_a_machine_that_cannot_leave_a_volume_does_not_stop_the_others(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("db")
    await simulation.do(CreateCheckpoint("db", "first"))
    simulation.update("db", power=Power.RUNNING, owner="2")
    task = await simulation.do(EvacuateVolume("one", "two"), "op-2")
    assert (task.message.code, dict(task.message.params)["roles"]) == ("evacuation-incomplete", "db")
    assert (disks(simulation), disks(simulation, "db")) == (["two/web", "two/data"], ["one/db"])


async def test_a_running_disk_is_copied_although_another_one_has_a_similar_path(tmp_path: Path) -> None:
    simulation = LibvirtSimulation(tmp_path)
    simulation.add_machine("db", "db", str(simulation.volumes["two"] / "db-data"), power=Power.RUNNING, owner="2")
    target = simulation.volumes["two"] / "db/db"
    simulation.answers["domblklist"] = Finished(0, f" Target   Source\n---\n vda   /old/db\n vdb   {target}-data\n", "")
    simulation.answers["--raw"] = Finished(1, "", "error: no job")
    assert (await simulation.do(MoveStorage("db", "two", ("vda",)))).phase is Phase.FAILED
    assert "one/db/db" in simulation.files()
