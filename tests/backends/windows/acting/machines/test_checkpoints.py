"""Checkpoints on Windows: their type, lost answers, and those of other machines."""

from dataclasses import replace

import pytest

from clusters.domain.items import Role
from clusters.domain.operations import Phase
from tests.backends.windows.acting.cases.checkpoints import TWO, VM, checkpoint, lab_with, names
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.commands.call import TRANSLATIONS
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, DeleteCheckpoint
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.slow


def lose_answer(console, cmdlet, moment="after"):
    """Break the connection at the first call of the cmdlet."""

    def wire(now, node, steps):
        if now == moment and any(name == cmdlet for name, _ in steps):
            console.wire = lambda *call: None
            raise ConnectionResetError

    console.wire = wire


@pytest.mark.thorough_variants
@pytest.mark.parametrize("failure", ["refused", "lost", ""])
async def test_the_checkpoint_type_returns(failure):
    lab = lab_with("Production")()
    lab.commands.refused = {"Checkpoint-VM": 5} if failure == "refused" else {}
    async with controlled(lab) as console:
        if failure == "lost":
            lose_answer(console, "Checkpoint-VM", "before")
        task = await console.carry_out(CreateCheckpoint(console.id(Role, VM), "first", memory=True))
    assert task.phase is (Phase.FAILED if failure else Phase.SUCCEEDED)
    assert (lab.commands.count("Set-VM"), lab.commands.checkpoint_types[VM]) == (2, "Production")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("kind", "has_memory"), [("Production", False), ("ProductionOnly", False), ("Standard", True)])
async def test_a_checkpoint_has_the_type_of_its_machine_by_default(kind, has_memory):
    lab = lab_with(kind)()
    async with controlled(lab) as console:
        role = console.id(Role, VM)
        await console.carry_out(CreateCheckpoint(role, "first"))
        assert lab.commands.count("Set-VM") == 0
        await console.carry_out(ApplyCheckpoint(role, checkpoint(console, "first"), keep_as="kept"))
    assert [one.has_memory for one in lab.engine.facts.find(VirtualMachine, VM).checkpoints] == [has_memory] * 2


async def test_an_applied_checkpoint_does_not_bring_back_the_type_of_its_creation():
    lab = lab_with("Production")()
    async with controlled(lab) as console:
        role = console.id(Role, VM)
        await console.carry_out(CreateCheckpoint(role, "first", memory=True))
        lose_answer(console, "Restore-VMSnapshot")  # only the new files show that it has arrived
        task = await console.carry_out(ApplyCheckpoint(role, checkpoint(console, "first")))
    assert task.phase is Phase.SUCCEEDED
    assert (lab.commands.count("Restore-VMSnapshot"), lab.commands.checkpoint_types[VM]) == (1, "Production")


async def test_a_machine_that_is_saved_after_the_checkpoint_was_applied_continues():
    lab = lab_with()()
    lab.run(TWO)

    def save(moment, node, steps):
        if moment == "after" and any(name == "Restore-VMSnapshot" for name, _ in steps):
            lab.run(f"save {VM}\nsettle")

    async with controlled(lab) as console:
        console.wire = save
        task = await console.carry_out(ApplyCheckpoint(console.id(Role, VM), checkpoint(console, "first")))
    assert (task.phase, lab.engine.facts.find(VirtualMachine, VM).power) == (Phase.SUCCEEDED, Power.RUNNING)
    assert lab.commands.count("Start-ClusterGroup") == 1


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("kind", "version", "code"),
    [("Disabled", "2025", "checkpoints-are-disabled"), ("Standard", "2012R2", "checkpoint-needs-memory")],
)
async def test_an_impossible_checkpoint_changes_nothing(kind, version, code):
    lab = lab_with(kind, version)()
    async with controlled(lab) as console:
        task = await console.carry_out(CreateCheckpoint(console.id(Role, VM), memory=False))
    assert (task.message.code, lab.commands.calls) == (code, [])


async def test_the_checkpoint_of_another_machine_is_not_touched():
    lab = lab_with()()
    lab.run("checkpoint db1 name=other")
    async with controlled(lab) as console:
        for kind in (ApplyCheckpoint, DeleteCheckpoint):
            task = await console.carry_out(kind(console.id(Role, VM), checkpoint(console, "other", "db1")))
            assert task.message.code == "no-such-checkpoint"
    assert (names(lab.engine.facts.find(VirtualMachine, "db1")), lab.commands.calls) == (["other"], [])


@pytest.mark.thorough_variants
@pytest.mark.parametrize("is_applied", [True, False])
async def test_a_lost_answer_is_no_result_while_the_machine_is_saved_for_the_checkpoint(monkeypatch, is_applied):
    """Restore-VMSnapshot first saves a running machine, which can take minutes."""
    lab = lab_with()()
    lab.run(TWO)

    def save(call):
        lab.engine.put(replace(call.item, power=Power.SAVING))

    monkeypatch.setitem(TRANSLATIONS, ("Checkpoint", "Restore-VMSnapshot"), save)
    async with controlled(lab, begin_s=0, unanswered_s=0, no_effect_s=0) as console:
        lose_answer(console, "Restore-VMSnapshot")
        operation = await console.begin(ApplyCheckpoint(console.id(Role, VM), checkpoint(console, "second")))
        await console.until(lambda: console.find(VirtualMachine, VM).power is Power.SAVING)
        reads = []
        console.wire = lambda moment, node, steps: steps[0][0] == "Get-WsfcMachine" and reads.append(moment)
        await console.until(lambda: len(reads) > 6 or operation not in console.store.open)
        assert operation in console.store.open
        if is_applied:
            lab.view.applied[VM] = "55555555-5555-4555-8555-555555555555"
        lab.engine.put(replace(lab.engine.facts.find(VirtualMachine, VM), power=Power.RUNNING))
        lab.publish()
        assert (await console.end(operation)).phase is (Phase.SUCCEEDED if is_applied else Phase.FAILED)
