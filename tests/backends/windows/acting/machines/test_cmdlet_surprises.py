"""Cmdlets of Hyper-V that fail after their change, change more than their name says, or refuse certain states."""

import pytest

from clustermgr.backends.simulator.machines.replicas.states import force
from clusters.domain.items import Role
from clusters.domain.operations import Phase
from clusters.domain.values.replication import ReplicationState
from tests.backends.windows.acting.cases import checkpoints, machine_settings, replication
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import VM, codes, command, in_lab, lab_with
from tests.winlab.ids import group_id
from vms.domain.commands import ApplyCheckpoint, ResetMachine, SetMachine, StartTestFailover, TurnOffMachine
from vms.domain.hardware import NewDisk
from vms.domain.items import Power, VirtualMachine

WITH_DRIVES = [case for case in machine_settings.CASES if "disk" in case.name or "DVD" in case.name]


@pytest.mark.slow_variants
@pytest.mark.parametrize("case", WITH_DRIVES, ids=lambda case: case.name)
async def test_a_drive_that_has_changed_is_no_failure_although_its_cmdlet_fails(case):
    async with case.console() as console:
        console.lab.commands.fails_to_refresh = True
        task = await console.carry_out(case.command(console))
        assert task.phase is Phase.SUCCEEDED, task
        assert case.effect(console.lab.engine.facts)
        assert console.lab.commands.count("Update-ClusterVirtualMachineConfiguration") == 1


async def test_a_full_controller_is_not_reported_as_a_machine_that_has_moved():
    async with controlled(lab_with()) as console:
        console.lab.commands.has_full_controllers = True
        task = await console.carry_out(command(console, SetMachine, new_disks=(NewDisk("logs", 2048),)))
        assert (task.phase, codes(task.message)) == (Phase.FAILED, ["new-disk-not-attached", "hyperv-object-not-found"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("before", "kind", "code", "power"),
    [
        ("pause-vm", ResetMachine, "hyperv-reset-needs-running", Power.PAUSED),
        ("save", TurnOffMachine, "hyperv-turn-off-while-changing", Power.SAVING),
    ],
)
async def test_a_refused_state_has_its_own_remedy(before, kind, code, power):
    async with controlled(lab_with()) as console:
        console.lab.run(f"{before} {VM}")
        task = await console.carry_out(command(console, kind), step_s=0)
        assert (task.phase, task.message.code, in_lab(console).power) == (Phase.FAILED, code, power)


async def test_a_replica_that_is_being_resynchronized_cannot_be_tested():
    lab = replication.replica()
    with lab.present():
        force(lab.engine, replication.NAME, ReplicationState.RESYNCING)
        lab.publish()
    async with controlled(lab) as console:
        task = await console.carry_out(StartTestFailover(group_id(replication.NAME)), step_s=0)
    assert (task.phase, task.message.code) == (Phase.FAILED, "hyperv-test-needs-replication")


async def test_a_checkpoint_that_fails_says_that_it_has_left_the_machine_saved():
    name, lab = checkpoints.VM, checkpoints.lab_with("Standard")()
    lab.run(f"{checkpoints.TWO}\npause-vm {name}")
    lab.commands.refused = {"Restore-VMSnapshot": 5}

    def save_first(moment, node, steps):
        if moment == "before" and "Restore-VMSnapshot" in dict(steps):
            lab.run(f"save {name}\nrun 1m")

    async with controlled(lab) as console:
        await console.read_everything(name)
        console.wire = save_first
        first = console.find(VirtualMachine, name).checkpoints[0].id
        task = await console.carry_out(ApplyCheckpoint(console.id(Role, name), first))
    assert (task.phase, task.message.code) == (Phase.FAILED, "checkpoint-failed-and-saved")
