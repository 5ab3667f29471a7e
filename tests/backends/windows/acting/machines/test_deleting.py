"""Deleting a machine on a Windows cluster deletes no disk that another machine may need."""

from dataclasses import replace

import pytest

from clusters.domain.items import Resource, Role
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import DB_DISK, TEMPLATE, VOLUME, all_files, lab_with, sent
from vms.domain.commands import DeleteMachine
from vms.domain.items import UnclusteredMachine

pytestmark = pytest.mark.slow
SHARED = f"{VOLUME}\\shared\\quorum.vhdx"


async def delete(console, name="db1"):
    return await console.carry_out(DeleteMachine(console.id(Role, name)))


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("data_disks", "kept"),
    [
        ([("db1", SHARED), ("web2", SHARED.upper())], SHARED),
        ([("db1", f"{VOLUME}\\Templates\\base.vhdx")], f"{VOLUME}\\Templates\\base.vhdx"),
        ([("db1", f"{VOLUME}\\db1\\set.vhds")], f"{VOLUME}\\db1\\set.vhds"),
        ([("db1", "\\\\nas\\disks\\data.vhdx")], "\\\\nas\\disks\\data.vhdx"),
    ],
)
async def test_a_disk_that_others_may_need_is_kept_and_named(data_disks, kept):
    async with controlled(lab_with(data_disks=data_disks)) as console:
        task = await delete(console)
        assert (task.phase, dict(task.message.params)) == (Phase.SUCCEEDED, {"files": kept})
        disks = [path for values in sent(console, "Remove-WsfcFile") for path in values["Path"] if ".vhd" in path]
        assert disks == [DB_DISK]


async def test_parents_of_differencing_disks_are_kept():
    lab = lab_with(data_disks=[("db1", SHARED)])
    lab.view.parents |= {DB_DISK: TEMPLATE, f"{VOLUME}\\web2\\System.vhdx": SHARED}
    async with controlled(lab) as console:
        assert dict((await delete(console)).message.params) == {"files": SHARED}
    assert {DB_DISK, TEMPLATE, SHARED} & all_files(lab.engine.facts) == {TEMPLATE, SHARED}


async def test_the_disk_below_the_checkpoints_is_deleted():
    lab = lab_with()
    lab.run("checkpoint db1 name=first\nsettle")
    lab.view.applied["db1"] = "12345678-1234-4234-8234-123456789abc"
    async with controlled(lab) as console:
        assert not (await delete(console)).message
    assert DB_DISK not in all_files(lab.engine.facts)


async def test_a_machine_that_has_moved_is_deleted_on_its_new_node():
    lab = lab_with()

    def move_away(moment, node, steps):
        if (moment, node.name) == ("before", "N1") and any(name == "Remove-VM" for name, _ in steps):
            with lab.present():
                outside = lab.engine.facts.find(UnclusteredMachine, "db1")
                lab.engine.put(replace(outside, node="N3", machine=replace(outside.machine, owner="N3")))

    async with controlled(lab) as console:
        console.wire = move_away
        assert (await delete(console)).phase is Phase.SUCCEEDED
    assert [node for node, steps in lab.commands.calls if "Remove-VM" in dict(steps)] == ["N1", "N3"]
    assert DB_DISK not in all_files(lab.engine.facts)


@pytest.mark.parametrize(
    ("name", "prepare", "code"),
    [
        ("web1", lambda lab: None, "turn-off-first"),
        ("db1", lambda lab: setattr(lab.nodes["N2"], "failing", {"drives"}), "hyperv-machines-unread"),
        (
            "db1",
            lambda lab: lab.engine.put(Resource("tool", "tool", "db1", "generic-service")),
            "hyperv-role-has-more-resources",
        ),
    ],
)
async def test_nothing_is_deleted_in_case_of_doubt(name, prepare, code):
    async with controlled(lab_with()) as console:
        with console.lab.present():
            prepare(console.lab)
            console.lab.publish()
        task = await delete(console, name)
        assert task.message.code == code
        assert len(console.lab.commands.calls) == console.lab.commands.count("Start-ClusterResource")


@pytest.mark.parametrize(
    ("cmdlet", "code"), [("Remove-VM", "hyperv-machine-not-deleted"), ("Remove-WsfcFile", "hyperv-files-not-deleted")]
)
async def test_a_failure_says_what_is_left(cmdlet, code):
    lab = lab_with()
    lab.commands.refused = {cmdlet: 5}
    async with controlled(lab) as console:
        task = await delete(console)
    assert (task.phase, task.message.code) == (Phase.FAILED, code)
    assert DB_DISK in all_files(lab.engine.facts)
