"""Settings and membership of machines on Windows: refusals, half-done changes, and the files of other machines."""

from dataclasses import replace

import pytest

from clusters.domain.items import Disk, Resource, Role
from clusters.domain.operations import Phase
from clusters.domain.states import DiskUse
from tests.backends.windows.acting.cases.machine_settings import DATA, DYNAMIC, OFF, RUNS, SPARE, lab_with, machine_of
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.lab.example_calls import VOLUME
from tests.winlab import ids
from vms.domain.commands import AddMachine, RemoveMachine, SetMachine
from vms.domain.hardware import Firmware, NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import FileType, HostOffer, Power, StoredFile, UnclusteredMachine, VirtualMachine

pytestmark = pytest.mark.slow
NOTES = ("notes", "new")


async def changed(lab, fields, name=RUNS):
    """Return the task of a command whose fields `fields` returns for the console's machine."""
    async with controlled(lab) as console:
        return await console.carry_out(SetMachine(console.id(Role, name), **fields(machine_of(console, name))))


def grow(machine):
    return {"values": (NOTES,), "sizes_mb": ((machine.disks[0].id, "2048"),)}


def change_other(lab, **fields):
    lab.engine.put(replace(lab.engine.facts.find(VirtualMachine, "web2"), **fields))


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("was", "fields", "code"),
    [
        ({}, lambda _: {"values": (NOTES, ("cpus", "4"))}, "only-while-off"),
        (DYNAMIC, lambda _: {"values": (NOTES, ("memory_mb", "4096"))}, "only-while-off"),
        (DATA | {"firmware": Firmware.BIOS}, grow, "disk-only-while-off"),
        ({}, grow, "disk-cannot-shrink"),  # the console had not read the size
        ({"name": OFF, "version": "2012R2"}, lambda _: {"values": (NOTES, ("has_tpm", "on"))}, "tpm-not-in-version"),
    ],
)
async def test_a_refusal_comes_before_the_first_change(was, fields, code):
    lab = lab_with(**was)()
    task = await changed(lab, fields, was.get("name", RUNS))
    assert (task.phase, task.message.code, lab.commands.calls) == (Phase.FAILED, code, [])


async def test_the_files_of_other_machines_are_not_touched():
    shared = f"{VOLUME}\\web1\\shared.vhdx"
    lab = lab_with(disks=(VirtualDisk("disk-1", "shared", "CSV1", 1024, path=shared),))()
    child = VirtualDisk("disk-2", "child", "CSV1", 512, path=f"{VOLUME}\\web2\\child.vhdx")
    change_other(lab, disks=(VirtualDisk("disk-1", "shared", "CSV1", 1024, path=shared.upper()), child))
    lab.view.parents[child.path] = SPARE
    lab.engine.put(StoredFile(f"{VOLUME}\\web1\\Logs.vhdx", "Logs.vhdx", FileType.DISK, "CSV1", 512))
    assert (await changed(lab, grow)).message.code == "disk-of-another-machine"
    assert (await changed(lab, lambda _: {"new_disks": (NewDisk("logs", 512),)})).message.code == "file-exists"
    assert (await changed(lab, lambda _: {"new_disks": (NewDisk("spare", path=SPARE),)})).phase is Phase.FAILED
    assert lab.commands.calls == []


async def test_a_second_device_with_the_same_name_is_refused():
    lab = lab_with()()
    disk, adapter = {"new_disks": (NewDisk("logs", 512),)}, {"new_adapters": (NetworkAdapter("backup", "DMZ"),)}
    assert (await changed(lab, lambda _: disk | adapter)).phase is Phase.SUCCEEDED
    assert (await changed(lab, lambda _: disk)).message.code == "disk-name-in-use"
    assert (await changed(lab, lambda _: adapter)).message.code == "adapter-name-in-use"
    machine = lab.engine.facts.find(VirtualMachine, RUNS)
    assert (len(machine.disks), len(machine.adapters)) == (2, 2)


async def test_the_name_of_a_switch_is_no_pattern():
    lab = lab_with()()
    for offer in lab.engine.facts.all(HostOffer):
        lab.engine.put(replace(offer, switches=("LAN", "LAN 1", "LAN [10]")))
    new = (NetworkAdapter("backup", "LAN [10]"),)
    task = await changed(lab, lambda vm: {"switches": ((vm.adapters[0].id, "LAN [10]"),), "new_adapters": new})
    switches = [adapter.switch for adapter in lab.engine.facts.find(VirtualMachine, RUNS).adapters]
    assert (task.phase, switches) == (Phase.SUCCEEDED, ["LAN [10]"] * 2)


async def test_a_later_refusal_says_that_a_part_was_changed():
    lab = lab_with()()
    lab.commands.refused = {"Connect-VMNetworkAdapter": 5}
    task = await changed(lab, lambda vm: {"values": (NOTES,), "switches": ((vm.adapters[0].id, "DMZ"),)})
    assert (task.phase, task.message.code) == (Phase.FAILED, "settings-partly-changed")
    assert lab.commands.count("Update-ClusterVirtualMachineConfiguration") == 1


async def test_a_failure_names_the_file_that_it_leaves():
    lab = lab_with()()
    lab.commands.refused = {"Add-VMHardDiskDrive": 5}
    task = await changed(lab, lambda _: {"new_disks": (NewDisk("logs", 512),)})
    assert (task.message.code, dict(task.message.params)["file"]) == (
        "new-disk-not-attached",
        f"{VOLUME}\\web1\\logs.vhdx",
    )


async def test_an_ignored_change_has_an_unknown_result():
    lab = lab_with()()
    lab.commands.ignored = {"Set-VMMemory"}
    task = await changed(lab, lambda _: {"values": (("memory_mb", "2048"),)})
    assert (task.phase, task.message.code) == (Phase.UNKNOWN, "windows-no-effect-yet")


async def test_the_key_of_a_tpm_is_created_only_once():
    lab = lab_with(OFF)()
    tasks = [
        await changed(lab, lambda _, text=text: {"values": (("has_tpm", text),)}, OFF) for text in ("on", "off", "on")
    ]
    assert [task.message.code for task in tasks] == ["tpm-key-on-one-node", "", ""]
    assert (lab.commands.count("Set-VMKeyProtector"), lab.commands.count("Enable-VMTPM")) == (1, 2)


async def test_protected_adapters_stay_unless_the_protected_network_changes():
    adapters = (NetworkAdapter("a", "LAN"), NetworkAdapter("b", "DMZ"))
    lab = lab_with(adapters=adapters, protected_network="Cluster Network 1")()
    for switch, unprotected in (("LAN", set()), ("DMZ", {(RUNS, "a")})):
        task = await changed(lab, lambda _, switch=switch: {"values": (("protected_network", switch),)})
        assert (task.phase, lab.view.unprotected_adapters) == (Phase.SUCCEEDED, unprotected)


async def test_the_configuration_of_a_stopped_role_is_brought_online():
    lab = lab_with()()
    lab.run(f"turn-off {RUNS}\nsettle\ntake-offline {RUNS}.config\nsettle")

    def register(moment, node, steps):
        if any(name == "Start-ClusterResource" for name, _ in steps):
            lab.set(failing=set())

    async with controlled(lab) as console:
        lab.set(failing={"Get-WsfcMachine"})
        console.wire = register
        task = await console.carry_out(SetMachine(console.id(Role, RUNS), (("cpus", "4"),)))
    machine = lab.engine.facts.find(VirtualMachine, RUNS)
    assert (task.phase, machine.cpus, machine.power) == (Phase.SUCCEEDED, 4, Power.OFF)


async def test_the_priority_changes_although_the_owner_cannot_read_the_machine():
    lab = lab_with()()
    lab.set(failing={"Get-WsfcMachine"})
    task = await changed(lab, lambda _: {"values": (("priority", "3000"),)})
    assert (task.phase, lab.engine.facts.role(RUNS).priority) == (Phase.SUCCEEDED, 3000)


async def test_membership_is_refused_before_anything_changes():
    lab = lab_with()()
    lab.run("remove web2")
    outside = lab.engine.facts.find(UnclusteredMachine, "web2")
    lab.engine.put(replace(outside, machine=replace(outside.machine, name="WEB1")))
    lab.engine.put(replace(lab.engine.facts.find(Disk, "Cluster Disk 1"), use=DiskUse.ROLE, role=RUNS))
    lab.engine.put(Resource("Cluster Disk 1", "Cluster Disk 1", RUNS, "physical-disk"))
    lab.publish()
    async with controlled(lab) as console:
        added = await console.carry_out(AddMachine(ids.machine_id(outside.machine).upper()))
        removed = await console.carry_out(RemoveMachine(console.id(Role, RUNS)))
    assert (added.message.code, removed.message.code) == ("role-name-in-use", "machine-has-cluster-disk")
    assert lab.commands.calls == []
