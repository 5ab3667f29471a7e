"""No file is deleted, moved or merged while another machine needs it, or while the console cannot tell."""

from dataclasses import replace

import pytest

from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import DB_DISK, VOLUME, all_files, lab_with, move, sent
from tests.backends.windows.acting.two_machines import codes
from vms.domain.commands import DeleteMachine, DiscardMachine
from vms.domain.items import UnclusteredMachine

pytestmark = pytest.mark.simulation
USED = say("hyperv-file-used-by", file=DB_DISK, name="web2")


def lab_with_child(lines=""):
    """The disk of db1 is the grandparent of the disk of web2, which is on another node."""
    lab = lab_with()
    lab.view.parents |= {f"{VOLUME}\\web2\\System.vhdx": f"{VOLUME}\\middle.vhdx", f"{VOLUME}\\middle.vhdx": DB_DISK}
    lab.run(f"{lines}\nsettle")
    return lab


def deletion(console):
    return DeleteMachine(console.id(Role, "db1"))


@pytest.mark.parametrize("lines", ["", "remove web2"])
async def test_a_parent_is_not_deleted(lines):
    async with controlled(lab_with_child(lines)) as console:
        task = await console.carry_out(deletion(console))
        assert (task.phase, task.message) == (Phase.SUCCEEDED, say("hyperv-files-kept", files=DB_DISK))
        assert DB_DISK in all_files(console.lab.engine.facts)


@pytest.mark.parametrize("lines", ["", "remove web2"])
async def test_a_parent_is_not_moved(lines):
    async with controlled(lab_with_child(lines)) as console:
        task = await console.carry_out(move(console, "db1"))
        assert (task.phase, task.message, sent(console, "Move-VMStorage")) == (Phase.FAILED, USED, [])


async def test_no_checkpoint_is_merged_into_a_parent():
    async with controlled(lab_with_child("checkpoint db1 name=first")) as console:
        task = await console.carry_out(deletion(console))
        assert (task.message, sent(console, "Remove-VMSnapshot"), sent(console, "Remove-VM")) == (USED, [], [])


@pytest.mark.parametrize(("lines", "failing", "why"), [
    ("remove web2", {"files"}, "hyperv-disks-of-machine-unread"),
    ("shut-down-node N3", set(), "hyperv-machines-unread"),
])  # fmt: skip
async def test_a_file_stays_if_the_console_cannot_tell(lines, failing, why):
    lab = lab_with()
    lab.run(f"{lines}\nsettle")
    lab.nodes["N2"].failing = failing
    async with controlled(lab) as console:
        task = await console.carry_out(deletion(console))
    assert (task.phase, codes(task.message)) == (Phase.SUCCEEDED, ["hyperv-files-kept-in-doubt", why])
    assert dict(task.message.params)["files"] == DB_DISK
    assert DB_DISK in all_files(lab.engine.facts)


async def test_a_node_whose_cluster_service_is_stopped_is_asked_too():
    lab = lab_with()
    lab.run("stop-node N3\nsettle")
    async with controlled(lab) as console:
        assert not (await console.carry_out(deletion(console))).message
    assert DB_DISK not in all_files(lab.engine.facts)


async def test_a_restart_of_the_console_does_not_replay_which_files_were_free():
    lab = lab_with()
    lab.run("remove web2")
    lab.nodes["N1"].hanging = {"Remove-VM"}
    async with controlled(lab) as console:
        key = await console.begin(deletion(console))
        await console.until(lambda: lab.commands.count("Remove-VM"), 2)
        await console.restart()
        with lab.present():
            other = lab.engine.facts.find(UnclusteredMachine, "web2")
            disks = (*other.machine.disks, replace(other.machine.disks[0], id="data", path=DB_DISK))
            lab.engine.change(other, machine=replace(other.machine, disks=disks))
        lab.nodes["N1"].hanging = ()
        assert (await console.end(key)).message == say("hyperv-files-kept", files=DB_DISK)


async def test_the_disk_of_an_unfinished_machine_stays_if_it_has_become_a_parent():
    lab, disk = lab_with(unfinished=True), f"{VOLUME}\\shop\\shop.vhdx"
    lab.run("remove web2")
    lab.view.parents[f"{VOLUME}\\web2\\System.vhdx"] = disk
    async with controlled(lab) as console:
        task = await console.carry_out(DiscardMachine("shop"))
    assert task.message == say("hyperv-file-used-by", file=disk, name="web2")
    assert disk in all_files(lab.engine.facts)
