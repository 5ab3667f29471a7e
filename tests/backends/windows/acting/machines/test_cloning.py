"""Clones on a Windows cluster: the original stays as it is, and a clone is completed or removed."""

import asyncio
from dataclasses import replace

import pytest

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.bookings import memory_in_use
from clusters.domain.commands import StartRole
from clusters.domain.items import Disk, Role
from clusters.domain.messages import from_parameter, say
from clusters.domain.operations import Operation, Phase, Status
from tests.backends.windows.acting.cases.clones import ADAPTERS, DATA, cloning, files_of_clone, lab_with_original
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import DB_DISK, DISK, FOLDER, TEMPLATE, VOLUME, offered, sent
from tests.backends.windows.acting.loop_workers import hold_until
from tests.backends.windows.acting.test_interruptions import Interruption
from tests.support.remembering import Remembering
from tests.winlab import ids
from tests.winlab.disagreeing.switches import disagree
from vms.domain.cloning.refusals import refusal
from vms.domain.commands import DiscardMachine, SetMachine
from vms.domain.hardware import NetworkAdapter, VlanMode
from vms.domain.items import FileType, HostOffer, Power, UnclusteredMachine, VirtualMachine

pytestmark = pytest.mark.slow
MARK = f"{FOLDER}\\console-incomplete-clone.iso"
GB = 2**30


def after(console, cmdlet, act, number=1):
    """Act once, between this call and its answer."""

    def wire(moment, node, steps):
        if moment == "after" and cmdlet in dict(steps) and console.lab.commands.count(cmdlet) == number:
            act()

    console.wire = wire


def reason_of(task):
    return from_parameter(dict(task.message.params)["reason"])[0].code


def assert_removed(lab, task, phase=Phase.FAILED):
    facts = lab.engine.facts
    assert (task.phase, task.message.code) == (phase, "clone-removed"), task
    assert (files_of_clone(facts), [*facts.all(UnclusteredMachine)], facts.find(Role, "shop")) == (set(), [], None)


def leave_free(lab, free_mb):
    with lab.present():
        volume = lab.engine.facts.find(Disk, "CSV1")
        lab.engine.put(replace(volume, used_mb=volume.capacity_mb - free_mb))
        lab.publish()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("settings", "change", "code"), [
    ({}, lambda lab: lab.run("start db1\nsettle"), "clone-needs-off"),
    ({}, lambda lab: leave_free(lab, 2000), "volume-too-small"),
    ({"parent": TEMPLATE}, lambda lab: leave_free(lab, 20_000), "volume-too-small"),
    ({}, lambda lab: setattr(lab.commands, "open_files", {DB_DISK}), "hyperv-clone-file-open"),
    ({}, lambda lab: lab.set(missing_functions={"Get-WsfcDiskStamp"}), "windows-refused-command"),
    ({}, lambda lab: lab.set(empty={"files"}), "machine-read-incomplete"),
    ({"parent": "C:\\Local\\base.vhdx"}, None, "hyperv-clone-file-elsewhere"),
    ({"data_disks": [("db1", f"{VOLUME}\\db1\\set.vhds")]}, None, "hyperv-clone-disk-type"),
    ({"data_disks": [("web2", DB_DISK)]}, None, "clone-disk-shared"),
    ({"data_disks": [("web2", DISK)]}, None, "folder-exists"),
    ({"adapters": (NetworkAdapter("a", "LAN", vlan_mode=VlanMode.TRUNK),)}, None, "hyperv-clone-vlan-mode"),
])  # fmt: skip
async def test_a_clone_is_refused_before_anything_is_written(settings, change, code):
    async with controlled(lab_with_original(**settings)) as console:
        if change:
            change(console.lab)
        task = await console.carry_out(cloning(console))
    assert (task.phase, task.message.code) == (Phase.FAILED, code)
    assert len(console.lab.commands.calls) == console.lab.commands.count("Start-ClusterResource")


async def test_machines_that_are_off_use_no_memory_while_their_configuration_is_online():
    async with controlled(lab_with_original()) as console:
        before = memory_in_use(console.state)
        assert (await console.carry_out(cloning(console))).phase is Phase.SUCCEEDED
        assert memory_in_use(console.state) == before


async def test_a_connected_clone_gets_a_node_with_all_its_switches():
    lab = lab_with_original(adapters=ADAPTERS)
    for node in ("N2", "N3"):
        lab.engine.put(HostOffer(node, node, ("LAN",)))
    async with controlled(lab) as console:
        task = await console.carry_out(cloning(console, node="", connect=True))
        assert task.phase is Phase.SUCCEEDED, task
        assert console.owner("shop") == "N1"


async def test_a_clone_of_a_machine_with_checkpoints_has_the_present_state_and_no_parent():
    lab = lab_with_original(parent=TEMPLATE)
    lab.run("checkpoint db1 name=first\nsettle")
    lab.view.applied["db1"] = ids.guid("first")
    original = lab.engine.facts.find(VirtualMachine, "db1")
    async with controlled(lab) as console:
        assert not refusal(console.state, cloning(console))
        assert (await console.carry_out(cloning(console))).phase is Phase.SUCCEEDED
    [conversion] = sent(console, "Convert-WsfcDisk")
    assert conversion["Source"].endswith(".avhdx")
    assert (files_of_clone(lab.engine.facts), lab.view.parents) == ({DISK}, {DB_DISK: TEMPLATE})
    assert lab.engine.facts.find(VirtualMachine, "db1") == original


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("name", "code"), [("db1", "hyperv-created"), ("web1", "clone-of-saved")])
async def test_an_offline_configuration_is_brought_online_without_a_start(name, code):
    lab = lab_with_original()
    [resource] = (one for one in lab.engine.facts.resources_of(name) if one.type.endswith("configuration"))
    lab.run(f'take-offline "{resource.id}"\nsettle')
    lab.view.unregistered.add(name)
    async with controlled(lab) as console:
        after(console, "Start-ClusterResource", lab.view.unregistered.clear)
        assert name == "web1" or not refusal(console.state, cloning(console))
        assert (await console.carry_out(cloning(console, name))).message.code == code
    assert lab.commands.count("Start-ClusterResource") == 1
    assert lab.engine.facts.find(VirtualMachine, name).power in (Power.OFF, Power.SAVED)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("piece", [1, 2])
@pytest.mark.parametrize("then", ["", "turn-off db1\nsettle"])
async def test_a_start_of_the_original_during_the_copy_removes_the_clone(piece, then):
    lab = lab_with_original()
    async with controlled(lab) as console:
        after(console, "Copy-WsfcDisk", lambda: lab.run(f"start db1\nsettle\n{then}"), piece)
        task = await console.carry_out(cloning(console))
    assert_removed(lab, task)
    assert reason_of(task) == "clone-original-changed"
    assert lab.engine.facts.find(VirtualMachine, "db1").power is (Power.OFF if then else Power.RUNNING)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("cmdlet", "parent"), [("Copy-WsfcDisk", ""), ("Convert-WsfcDisk", TEMPLATE), ("New-VM", "")])
async def test_a_cancelled_clone_is_removed(cmdlet, parent):
    lab = lab_with_original(parent=parent, data_disks=DATA)
    used_mb, is_cancelled = lab.engine.facts.find(Disk, "CSV1").used_mb, asyncio.Event()
    async with controlled(lab) as console:
        after(console, cmdlet, lambda: hold_until(is_cancelled.is_set))
        key = await console.begin(cloning(console))
        await console.until(lambda: lab.commands.count(cmdlet), step_s=2)
        await console.backend.cancel(key)
        is_cancelled.set()
        assert_removed(lab, await console.end(key), Phase.CANCELLED)
        assert not offered(console, FileType.INCOMPLETE)
    assert (lab.commands.count(cmdlet), lab.engine.facts.find(Disk, "CSV1").used_mb) == (1, used_mb)


async def test_after_a_restart_the_copy_waits_for_its_piece_and_continues_there():
    lab = lab_with_original(used_mb=4096)
    async with controlled(lab) as console:
        after(console, "Copy-WsfcDisk", lambda: setattr(lab.commands, "open_files", {DISK}), 2)
        key = await console.begin(cloning(console))
        await console.until(lambda: lab.commands.count("Copy-WsfcDisk") > 3, step_s=2)
        await console.until(lambda: console.tasks[key][-1].progress == 0.4)
        await console.restart()
        lab.commands.open_files = ()
        assert (await console.end(key)).phase is Phase.SUCCEEDED
    assert [call["Offset"] for call in sent(console, "Copy-WsfcDisk") if call["Offset"] != 2 * GB] == [0, GB, 3 * GB]


async def test_a_power_cut_during_the_copy_leaves_a_clone_or_nothing():
    lab = lab_with_original()
    async with controlled(lab) as console:
        Interruption(console, 4, "after", "node")
        task = await console.carry_out(cloning(console))
    assert files_of_clone(lab.engine.facts) == ({DISK} if task.phase is Phase.SUCCEEDED else set()), task


async def test_a_clone_is_removed_if_hyperv_does_not_convert_its_disk():
    lab = lab_with_original(parent=TEMPLATE)
    disagree(lab, "disk-conversion")
    async with controlled(lab) as console:
        assert_removed(lab, await console.carry_out(cloning(console)))


@pytest.mark.thorough_variants
@pytest.mark.parametrize("moment", [pytest.param("before", marks=pytest.mark.thorough), "after"])
@pytest.mark.parametrize("number", [12, 13, 14, 15])
async def test_a_restart_during_the_removal_completes_the_removal(number, moment):
    lab = lab_with_original()
    lab.commands.refused = {"Add-ClusterVirtualMachineRole": 5}
    async with controlled(lab) as console:
        interruption = Interruption(console, number, moment, "console")
        assert_removed(lab, await console.carry_out(cloning(console)))
    assert interruption.node
    assert lab.commands.calls[10][1][0][0] == "Add-ClusterVirtualMachineRole"


async def test_a_clone_that_could_not_be_removed_is_discarded_later():
    lab = lab_with_original(data_disks=DATA)
    lab.commands.refused = {"Add-ClusterVirtualMachineRole": 5, "Remove-VM": 5}
    async with controlled(lab) as console:
        assert (await console.carry_out(cloning(console))).message.code == "clone-left"
        assert offered(console, FileType.INCOMPLETE) == files_of_clone(lab.engine.facts)
        lab.commands.refused = {}
        assert (await console.carry_out(cloning(console))).message.code == "hyperv-clone-unfinished"
        await console.carry_out(DiscardMachine("shop"))
        assert not files_of_clone(lab.engine.facts)
        assert (await console.carry_out(cloning(console))).phase is Phase.SUCCEEDED


async def test_files_with_the_mark_of_another_operation_stay():
    lab = lab_with_original()
    lab.commands.refused = {"New-VM": 5}
    async with controlled(lab) as console:
        after(console, "New-VM", lambda: lab.commands.origins.update({MARK: b"other"}))
        assert (await console.carry_out(cloning(console))).message.code == "clone-left"
    assert files_of_clone(lab.engine.facts) == {DISK, MARK}


async def test_a_disconnected_clone_is_recognized_and_only_its_connection_warns():
    async with controlled(lab_with_original()) as console:
        command, known = cloning(console), Remembering()
        known.see(console.state.values(), Operation("clone", command, Status.RUNNING))
        await console.carry_out(command)
        known.see(console.state.values(), Operation("clone", command, Status.SUCCEEDED))
        clone = console.find(VirtualMachine, "shop")
    connect = SetMachine(clone.id, switches=((clone.adapters[0].id, "LAN"),))
    assert Assessment([StartRole(clone.id)], known.state).content_effects == ()
    assert Assessment([connect], known.state).content_effects == (
        say("clone-first-connected", machine="shop", name="db1"),
    )
