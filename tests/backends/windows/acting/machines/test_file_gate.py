"""No file is deleted, moved or merged while another machine needs it, or while the console cannot tell."""

from dataclasses import replace

import pytest

from clusters.domain.commands import StopRole
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, say, to_parameter
from clusters.domain.operations import Phase
from clusters.domain.values.file_shares import FileShare
from tests.backends.windows.acting.cases.checkpoints import checkpoint
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import DB_DISK, TEMPLATE, VOLUME, all_files, lab_with, move, sent
from tests.backends.windows.acting.two_machines import codes
from vms.domain.commands import DeleteCheckpoint, DeleteMachine, DiscardMachine
from vms.domain.items import UnclusteredMachine
from vms.domain.windows.windows_paths import may_be_same

pytestmark = pytest.mark.slow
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


@pytest.mark.thorough_variants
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


async def test_a_parent_stays_if_the_node_of_its_child_lists_no_disks():
    lab = lab_with_child()
    lab.nodes["N2"].empty = {"drives"}
    async with controlled(lab) as console:
        task = await console.carry_out(deletion(console))
    assert codes(task.message) == ["hyperv-files-kept-in-doubt", "hyperv-machines-unread"]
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


CHECKPOINT = "checkpoint db1 name=first"
WEB2_DISK = f"{VOLUME}\\web2\\System.vhdx"
THROUGH_SHARE = "\\\\files\\machines\\DB1\\System.vhdx"
IN_USE = say("hyperv-file-in-use", file=DB_DISK)
UNREAD = say("hyperv-disks-of-machine-unread", name="web2")


def merge(console):
    return DeleteCheckpoint(console.id(Role, "db1"), checkpoint(console, "first", "db1"))


async def stop_web2(console):
    """Hyper-V does not have the machine afterwards."""
    await console.carry_out(StopRole(console.id(Role, "web2")))
    console.lab.view.unregistered.add("web2")


@pytest.mark.parametrize("lines", ["", "remove web2"])
async def test_a_checkpoint_of_a_parent_is_not_deleted(lines):
    async with controlled(lab_with_child(f"{CHECKPOINT}\n{lines}")) as console:
        task = await console.carry_out(merge(console))
        assert (task.phase, task.message, sent(console, "Remove-VMSnapshot")) == (Phase.FAILED, USED, [])


@pytest.mark.thorough_variants
@pytest.mark.parametrize("failing", [set(), {"files"}])
async def test_a_common_template_or_an_unreadable_role_does_not_keep_a_checkpoint(failing):
    lab = lab_with()
    lab.view.parents |= {DB_DISK: TEMPLATE, WEB2_DISK: TEMPLATE}
    lab.run(CHECKPOINT)
    lab.nodes["N2"].failing = failing
    async with controlled(lab) as console:
        assert (await console.carry_out(merge(console))).phase is Phase.SUCCEEDED


async def test_a_checkpoint_stays_if_its_own_files_cannot_be_read():
    lab = lab_with()
    lab.run(CHECKPOINT)
    lab.nodes["N1"].failing = {"files"}
    async with controlled(lab) as console:
        assert (await console.carry_out(merge(console))).message == say("hyperv-disks-of-machine-unread", name="db1")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("command", [merge, lambda console: move(console, "db1")], ids=["merge", "move"])
@pytest.mark.parametrize("is_parent", [True, False])
async def test_a_role_whose_configuration_is_offline_keeps_only_its_parents(command, is_parent):
    lab = lab_with_child() if is_parent else lab_with()
    lab.run(CHECKPOINT)
    async with controlled(lab) as console:
        await stop_web2(console)
        task = await console.carry_out(command(console))
    assert (task.phase, task.message) == ((Phase.FAILED, IN_USE) if is_parent else (Phase.SUCCEEDED, NOTHING))


async def test_a_checkpoint_stays_if_the_node_cannot_check_for_an_offline_role():
    lab = lab_with()
    lab.run(CHECKPOINT)
    async with controlled(lab) as console:
        await stop_web2(console)
        lab.set(failing={"Get-WsfcFile"})
        assert ((await console.carry_out(merge(console))).message, sent(console, "Remove-VMSnapshot")) == (UNREAD, [])


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("disk", "parent", "stays"), [
    (THROUGH_SHARE, "", True),
    ("\\\\files\\machines\\child.vhdx", THROUGH_SHARE, True),
    ("\\\\files\\machines\\web2\\System.vhdx", "", False),
])  # fmt: skip
async def test_a_file_stays_if_a_path_on_a_share_can_mean_it(disk, parent, stays):
    lab = lab_with(data_disks=[("web2", disk)])
    lab.view.parents[disk] = parent
    async with controlled(lab) as console:
        task = await console.carry_out(deletion(console))
    assert codes(task.message) == ["hyperv-files-kept-in-doubt", "hyperv-file-may-be-on-share"] or not stays
    assert (task.phase, DB_DISK in all_files(lab.engine.facts)) == (Phase.SUCCEEDED, stays)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("folder", "stays"), [("\\db1", True), ("\\db", False)])
async def test_permissions_prove_nothing_for_a_file_in_a_share_of_the_cluster(folder, stays):
    lab = lab_with()
    lab.engine.put(replace(lab.engine.facts.find(Role, "FS"), shares=(FileShare("machines", "CSV1", folder),)))
    lab.publish()
    async with controlled(lab) as console:
        await stop_web2(console)
        task = await console.carry_out(deletion(console))
    doubt = say("hyperv-files-kept-in-doubt", files=DB_DISK, why=to_parameter([UNREAD]))
    assert (task.message, DB_DISK in all_files(lab.engine.facts)) == (doubt if stays else NOTHING, stays)


@pytest.mark.parametrize(("one", "other", "expected"), [
    (DB_DISK, "\\\\n1\\c$\\ClusterStorage\\Volume1\\db1\\System.vhdx", True),
    (DB_DISK, "\\\\?\\UNC\\files\\db\\SYSTEM.VHDX", True),
    (DB_DISK, "//files/all/db1/System.vhdx", True),
    (DB_DISK, "\\\\files\\all\\b1\\System.vhdx", False),
    (DB_DISK, "\\\\?\\D:\\db1\\System.vhdx", False),
    ("\\\\files\\all\\db1\\a.vhdx", "\\\\files.example.com\\db1\\a.vhdx", True),
    ("\\\\files\\all\\db1\\a.vhdx", "\\\\files\\all\\a.vhdx", False),
])  # fmt: skip
def test_which_paths_can_mean_one_file(one, other, expected):
    assert may_be_same(one, other) == may_be_same(other, one) == expected


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("name", "node"), [("db1", "N1"), ("web2", "N2")])
async def test_a_parent_stays_as_it_is_if_a_node_lists_no_files_of_checkpoints(name, node):
    lab = lab_with_child("checkpoint db1 name=first\nsettle\ncheckpoint web2 name=first")
    lab.view.applied[name] = "11111111-1111-4111-8111-111111111111"
    lab.nodes[node].empty = {"files"}
    async with controlled(lab) as console:
        task = await console.carry_out(deletion(console))
        assert (task.phase, sent(console, "Remove-VMSnapshot")) == (Phase.FAILED, [])
        task = await console.carry_out(move(console, "db1"))
        assert (task.phase, sent(console, "Move-VMStorage")) == (Phase.FAILED, [])
