"""Moving the files of machines on a Windows cluster: progress, cancellation, and files that belong to others."""

import pytest

from clustermgr.backends.simulator.machines import membership
from clusters.domain.items import Disk
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import (
    DB_DISK,
    SECOND_VOLUME,
    TEMPLATE,
    VOLUME,
    all_files,
    lab_with,
    move,
    sent,
    volumes_of,
)
from tests.winlab.lab import Lab
from tests.winlab.tables.jobs import Jobs
from vms.domain.commands import EvacuateVolume
from vms.domain.items import FileType, StoredFile, VirtualMachine
from vms.domain.storage_plans import evacuation_plan, outside_moves
from vms.domain.volume_users import offline_warnings

pytestmark = pytest.mark.slow
WEB_DISK, SHARED = f"{VOLUME}\\web1\\System.vhdx", f"{VOLUME}\\shared\\quorum.vhdx"


async def half_way(console, command, step_s=0):
    key = await console.begin(command)
    await console.until(lambda: sent(console, "Move-VMStorage") and console.lab.engine.jobs, step_s)
    console.lab.advance(13)
    await console.until(lambda: console.tasks[key][-1].progress)
    return key


def evacuation(console):
    return EvacuateVolume(console.id(Disk, "CSV1"), console.id(Disk, "CSV2"))


@pytest.mark.thorough_variants
@pytest.mark.parametrize("restarts", [False, True])
async def test_a_move_shows_its_progress_and_is_cancelled_without_leaving_a_copy(restarts):
    lab, copy = lab_with(), f"{SECOND_VOLUME}\\web1\\Virtual Hard Disks\\System.vhdx"
    async with controlled(lab) as console:
        key = await half_way(console, move(console))
        assert console.tasks[key][-1].progress == 0.48
        with lab.present():
            lab.engine.put(StoredFile(copy, "System.vhdx", FileType.DISK, "CSV2"))
        if restarts:
            await console.restart()
            await console.look()
        await console.backend.cancel(key)
        task = await console.end(key, step_s=0)
    assert (task.phase, task.message.code) == (Phase.CANCELLED, "cancelled-by-user")
    assert (lab.commands.count("Move-VMStorage"), lab.commands.count("Stop-WsfcJob")) == (1, 1)
    assert {WEB_DISK, copy} & all_files(lab.engine.facts) == {WEB_DISK}


async def test_a_move_that_cannot_be_cancelled_succeeds():
    lab = lab_with()
    lab.commands.refused = {"Stop-WsfcJob": 5}
    async with controlled(lab) as console:
        key = await half_way(console, move(console))
        await console.backend.cancel(key)
        await console.until(lambda: sent(console, "Stop-WsfcJob"))
        assert (await console.end(key)).phase is Phase.SUCCEEDED


async def test_a_job_that_names_no_machine_is_awaited_after_a_restart(monkeypatch):
    row = Jobs._row
    monkeypatch.setattr(Jobs, "_row", lambda *arguments: row(*arguments)._replace(VMId=None))
    async with controlled(lab_with()) as console:
        key = await console.begin(move(console))
        await console.until(lambda: console.lab.engine.jobs)
        await console.restart()
        assert (await console.end(key, step_s=0.5)).phase is Phase.SUCCEEDED


async def test_a_move_fails_with_its_node():
    async with controlled(lab_with()) as console:
        key = await half_way(console, move(console))
        console.lab.run("fail power N1")
        task = await console.end(key, step_s=10)
        assert (task.phase, task.message.code) == (Phase.FAILED, "storage-move-interrupted")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "others",
    [
        lambda: lab_with(f"{SECOND_VOLUME}\\WEB1\\Virtual Hard Disks\\system.VHDX"),
        lambda: lab_with(f"{SECOND_VOLUME}\\web1\\console-incomplete.iso"),
        lambda: lab_with(data_disks=[("web2", f"{SECOND_VOLUME}\\Web1\\other.vhdx")]),
    ],
)
async def test_files_move_into_another_folder_than_those_of_others(others):
    async with controlled(others()) as console:
        assert (await console.carry_out(move(console), step_s=10)).phase is Phase.SUCCEEDED
        assert sent(console, "Move-VMStorage")[0]["DestinationStoragePath"] == f"{SECOND_VOLUME}\\web1 (2)"


@pytest.mark.parametrize(
    ("data_disks", "parents", "code"),
    [
        ([("web1", SHARED), ("web2", SHARED.lower())], {}, "hyperv-file-used-by"),
        ([("web1", f"{VOLUME}\\web1\\set.vhds")], {}, "hyperv-disk-is-shared"),
        ([("web1", f"{VOLUME}\\more\\system.vhdx")], {}, "hyperv-disks-with-one-name"),
        ([], {WEB_DISK: TEMPLATE}, "hyperv-disk-is-differencing"),
    ],
)
async def test_disks_that_others_may_need_do_not_move(data_disks, parents, code):
    lab = lab_with(data_disks=data_disks)
    lab.view.parents |= parents
    async with controlled(lab) as console:
        task = await console.carry_out(move(console))
    assert (task.phase, task.message.code, lab.commands.calls) == (Phase.FAILED, code, [])


async def test_an_evacuation_continues_after_a_machine_that_cannot_move():
    lab = lab_with(data_disks=[("web2", f"{SECOND_VOLUME}\\web2\\data.vhdx")])
    lab.view.parents[DB_DISK] = TEMPLATE
    async with controlled(lab) as console:
        task = await console.carry_out(evacuation(console), step_s=10)
        assert (task.phase, dict(task.message.params)["roles"]) == (Phase.FAILED, console.id(VirtualMachine, "db1"))
        moved = [disk["SourceFilePath"] for disk in sent(console, "Move-VMStorage")[1]["Vhds"]]
    assert moved == [f"{VOLUME}\\web2\\System.vhdx"]
    assert [volumes_of(lab.engine.facts, name)[0] for name in ("db1", "web1", "web2")] == ["CSV1", "CSV2", "CSV2"]


@pytest.mark.slow
async def test_a_machine_outside_the_cluster_is_named_before_and_after_an_evacuation():
    lab = lab_with()
    with lab.present():
        membership.take_out(lab.engine, "db1")
    async with controlled(lab) as console:
        command = evacuation(console)
        await console.until(lambda: outside_moves(console.state, command.disk))
        assert [move.machine.name for move in outside_moves(console.state, command.disk)] == ["db1"]
        task = await console.carry_out(command, step_s=10)
        assert (task.phase, dict(task.message.params)["names"]) == (Phase.SUCCEEDED, "db1")
        assert say("outside-machines-need-volume", disk=command.disk, machines="db1") in offline_warnings(
            console.state, command.disk
        )


async def test_an_evacuation_keeps_the_targets_of_its_plan():
    machines = "".join(f"vm web{number} on=N1 csv=CSV1\n" for number in range(4))
    lab = Lab.scenario(f"cluster profile=2022 nodes=2\ncsv CSV1\ncsv CSV2\ncsv CSV3\n{machines}----\nok\n")
    async with controlled(lab) as console:
        command = EvacuateVolume(console.id(Disk, "CSV1"))
        plan = evacuation_plan(console.state, command.disk)
        planned = {move.machine.name: console.state.find(Disk, move.target).name for move in plan}
        key = await half_way(console, command, step_s=1)
        with lab.present():  # somebody else writes to the volume of the last machine
            volume = lab.engine.facts.find(Disk, planned["web3"])
            lab.engine.change(volume, used_mb=volume.capacity_mb // 2)
        await console.read_everything()
        assert (await console.end(key, step_s=10)).phase is Phase.SUCCEEDED
    assert {name: volumes_of(lab.engine.facts, name)[0] for name in planned} == planned


async def test_a_cancelled_evacuation_moves_no_further_machine():
    async with controlled(lab_with()) as console:
        key = await half_way(console, evacuation(console), step_s=1)
        await console.backend.cancel(key)
        assert (await console.end(key, step_s=0)).phase is Phase.CANCELLED
        assert console.lab.commands.count("Move-VMStorage") == 1
