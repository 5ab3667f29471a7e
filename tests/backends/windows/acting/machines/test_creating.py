"""New machines on a Windows cluster: refusals, what a failure leaves, and that other machines keep their disks."""

from dataclasses import replace

import pytest

from clustermgr.backends.windows.hyperv.procedures import creation_plan
from clusters.domain.items import Role
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import (
    DB_DISK,
    DISK,
    FOLDER,
    FROM_TEMPLATE,
    MARK,
    VOLUME,
    all_files,
    creation,
    lab_with,
    offered,
    sent,
)
from tests.winlab.commands import files as lab_files
from tests.winlab.commands.call import TRANSLATIONS
from vms.domain.commands import DiscardMachine, DiskSource
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import FileType, HostOffer, Power, UnclusteredMachine, VirtualMachine

pytestmark = pytest.mark.slow
PARENT = f"{VOLUME}\\base\\base.vhdx"


def existing(path):
    return {"source": DiskSource.EXISTING, "image": path, "size_mb": 0}


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("fields", "code"),
    [
        ({"machine": "..\\db1"}, "name-has-forbidden-character"),
        ({"machine": "WEB1"}, "name-in-use"),
        ({"machine": "OLD"}, "folder-exists"),
        ({"machine": "Renamed"}, "folder-exists"),
        ({"memory_mb": 1025}, "memory-must-be-even"),
        ({"node": "N3", "switch": "DMZ"}, "switch-missing-there"),
        ({"node": "N3", "switch": "DMZ", "start": False}, "hyperv-switch-not-on-node"),
        (existing(DB_DISK), "no-such-file"),
        (existing(PARENT), "hyperv-file-in-use"),
        (FROM_TEMPLATE | {"image": DB_DISK}, "no-such-file"),
    ],
)
async def test_a_machine_is_refused_before_anything_has_changed(fields, code):
    lab = lab_with(f"{VOLUME}\\old\\old.vhdx", PARENT, data_disks=[("web2", f"{VOLUME}\\renamed\\disks\\a.vhdx")])
    lab.view.parents[DB_DISK] = PARENT
    lab.engine.put(HostOffer("N3", "N3", ("LAN",)))
    async with controlled(lab) as console:
        task = await console.carry_out(creation(console, **fields))
    assert (task.phase, task.message.code, lab.commands.calls) == (Phase.FAILED, code, [])


async def test_the_name_of_a_switch_is_no_pattern():
    lab = lab_with()
    lab.engine.put(HostOffer("N3", "N3", ("LAN", "LAN 1", "LAN [10]")))
    async with controlled(lab) as console:
        await console.carry_out(creation(console, node="N3", switch="LAN [10]", start=False))
        assert console.find(VirtualMachine, "shop").adapters[0].switch == "LAN [10]"


async def test_the_mac_address_is_one_that_no_adapter_has(monkeypatch):
    lab, numbers = lab_with(), iter(["00000000aa", "00000000bb"])
    taken = (NetworkAdapter("adapter-1", "LAN", "0A00000000AA"),)
    lab.engine.put(replace(lab.engine.facts.find(VirtualMachine, "web2"), adapters=taken))
    monkeypatch.setattr(creation_plan, "token_hex", lambda _: next(numbers))
    async with controlled(lab) as console:
        await console.carry_out(creation(console, start=False))
        assert console.find(VirtualMachine, "shop").adapters[0].mac == "0a:00:00:00:00:bb"


@pytest.mark.thorough
async def test_a_repeated_creation_continues_with_its_disk_and_a_larger_template_keeps_its_size():
    lab = lab_with()
    lab.commands.refused = {"Add-ClusterVirtualMachineRole": 5}
    async with controlled(lab) as console:
        command = creation(console, volume="", size_mb=1024, user="admin", **FROM_TEMPLATE)
        assert (await console.carry_out(command)).message.code == "hyperv-creation-left-machine"
        assert {DISK, MARK} < offered(console, FileType.INCOMPLETE)
        assert console.find(UnclusteredMachine, "shop").config == ""
        lab.commands.refused = {}
        other = await console.carry_out(replace(command, size_mb=4096))
        assert other.message.code == "hyperv-other-unfinished-machine"
        assert (await console.carry_out(replace(command, cpus=3))).phase is Phase.SUCCEEDED
        machine = console.find(VirtualMachine, "shop")
        assert (machine.cpus, machine.disks[0].path, machine.disks[0].size_mb) == (3, DISK, 2048)
        assert sum("Source" in values for values in sent(console, "New-WsfcFile")) == 1
        assert not lab.engine.facts.all(UnclusteredMachine)


async def test_another_command_replaces_a_disk_that_no_machine_has_had():
    lab = lab_with()
    lab.commands.refused = {"New-VM": 5}
    async with controlled(lab) as console:
        await console.carry_out(creation(console, size_mb=4096))
        lab.commands.refused = {}
        assert (await console.carry_out(creation(console, size_mb=2048, start=False))).phase is Phase.SUCCEEDED
        assert console.find(VirtualMachine, "shop").disks[0].size_mb == 2048


async def test_an_existing_disk_stays_when_its_incomplete_machine_is_discarded():
    lab = lab_with(DISK)
    before, lab.commands.refused = all_files(lab.engine.facts), {"Set-VMProcessor": 5}
    async with controlled(lab) as console:
        assert (await console.carry_out(creation(console, **existing(DISK)))).phase is Phase.FAILED
        assert (await console.carry_out(DiscardMachine("shop"))).phase is Phase.SUCCEEDED
    assert (all_files(lab.engine.facts), lab.engine.facts.all(UnclusteredMachine)) == (before, ())


async def test_a_machine_that_does_not_start_is_complete():
    lab = lab_with()
    lab.commands.refused = {"Start-ClusterGroup": 5}
    async with controlled(lab) as console:
        assert (await console.carry_out(creation(console))).message.code == "hyperv-created-not-started"
        assert (await console.carry_out(DiscardMachine("shop"))).message.code == "machine-is-a-role"
        assert console.find(Role, "shop")


async def test_a_copy_is_cancelled():
    lab = lab_with()
    async with controlled(lab) as console:
        console.wire = lambda moment, node, steps: "Source" in steps[0][1] and lab.set(hanging={"New-WsfcFile"})
        key = await console.begin(creation(console, **FROM_TEMPLATE))
        await console.until(lambda: len(sent(console, "New-WsfcFile")) == 3)
        assert not console.tasks[key][-1].against_cancelling
        await console.backend.cancel(key)
        task = await console.end(key)
        assert (task.phase, task.message.code) == (Phase.CANCELLED, "hyperv-creation-left-files")
        assert offered(console, FileType.INCOMPLETE) == {MARK}


@pytest.mark.parametrize(("is_locked", "phase"), [(True, Phase.SUCCEEDED), (False, Phase.FAILED)])
async def test_a_copy_waits_for_an_earlier_one_but_not_for_a_full_volume(monkeypatch, is_locked, phase):
    errors = [lab_files.io_error("IOException", "Der Prozess kann nicht auf die Datei zugreifen.")]

    def create(call, path, source="", content=None):
        if source and errors:
            if is_locked:
                lab_files.create(call, f"{path}.part", source)
            raise errors.pop()
        lab_files.create(call, path, source, content)

    monkeypatch.setitem(TRANSLATIONS, ("", "New-WsfcFile"), create)
    async with controlled(lab_with()) as console:
        assert (await console.carry_out(creation(console, start=False, **FROM_TEMPLATE))).phase is phase


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("lab", "code"),
    [
        (lambda: lab_with(DISK, f"{FOLDER}\\console-seed.iso"), "hyperv-nothing-unfinished"),
        (lambda: lab_with(MARK, data_disks=[("web2", f"{FOLDER}\\SHOP.VHDX")]), "hyperv-file-used-by"),
        (lambda: with_running_machine(lab_with(unfinished=True)), "machine-runs-outside"),
    ],
)
async def test_only_unused_files_in_a_marked_folder_are_discarded(lab, code):
    async with controlled(lab()) as console:
        task = await console.carry_out(DiscardMachine("shop"))
        assert (task.message.code, console.lab.commands.calls) == (code, [])


async def test_the_disk_of_an_incomplete_machine_stays_while_its_node_is_down():
    lab = lab_with(unfinished=True)
    lab.run("fail power N2\nrun 10m")
    async with controlled(lab) as console:
        assert (await console.carry_out(DiscardMachine("shop"))).phase is Phase.FAILED
    assert {DISK, MARK} <= all_files(lab.engine.facts)


def with_running_machine(lab):
    outside = lab.engine.facts.find(UnclusteredMachine, "shop")
    lab.engine.put(replace(outside, machine=replace(outside.machine, power=Power.RUNNING)))
    return lab


async def test_the_adapter_gets_its_vlan():
    async with controlled(lab_with()) as console:
        task = await console.carry_out(creation(console, vlan=20))
        assert (task.phase, console.find(VirtualMachine, "shop").adapters[0].vlan) == (Phase.SUCCEEDED, 20)
