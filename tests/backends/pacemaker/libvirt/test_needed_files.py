"""A file is deleted or overwritten only if no other machine needs it, by any name. With real disk images."""

import asyncio
import subprocess
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.libvirt.acting import power
from clustermgr.backends.pacemaker.libvirt.offer_parsing import FoundFile, Image
from clustermgr.backends.pacemaker.libvirt.offered_items import StoredFiles
from clustermgr.backends.pacemaker.libvirt.offers import VolumeContent
from clustermgr.backends.pacemaker.libvirt.xml.named_files import FileFacts
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Phase
from clusters.domain.requests import harm_gate
from tests.backends.pacemaker.libvirt.libvirt_simulation import MAX_WAIT_SECONDS, read, until
from tests.backends.pacemaker.libvirt.real_tools import CASES, RealTools, disk, domain, image, needs_tools, overlay
from vms.domain.commands import (
    ApplyCheckpoint,
    CreateCheckpoint,
    DeleteCheckpoint,
    DeleteMachine,
    DeleteSavedState,
    DiscardMachine,
    MoveStorage,
    SetMachine,
)
from vms.domain.items import Power

pytestmark = needs_tools
THOROUGH = (pytest.mark.thorough, pytest.mark.slow)


@pytest.fixture
def tools(tmp_path):
    return RealTools(tmp_path)


@pytest.fixture
def data(tools):
    """The disk of the machine `web`. Its folder is also the pool `web`."""
    path = Path(image(tools.volumes["one"] / "web/data.qcow2"))
    tools.add_pool("web", path.parent)
    tools.add_definition("web", domain("web", disk(f"file='{path}'")))
    return path


def link(path, target):
    path.symlink_to(target)
    return path


def second_name(path, target):
    """Give the file a name that no link leads from, as another mount of its volume does."""
    path.hardlink_to(target)
    return path


def by_file(path):
    return disk(f"file='{path}'")


NAMES = {
    "path": lambda data, two: by_file(data),
    "pool": lambda data, two: disk("pool='web' volume='data.qcow2'", kind="volume"),
    "link": lambda data, two: by_file(link(two / "other.img", data)),
    "linked folder": lambda data, two: by_file(link(two / "elsewhere", data.parent) / data.name),
    "detour": lambda data, two: by_file(f"{two}/..//one/web/./data.qcow2"),
    "other mount": lambda data, two: by_file(second_name(two / "data.qcow2", data)),
    "missing mount": lambda data, two: by_file("/not/mounted/web/data.qcow2"),
    "base": lambda data, two: by_file(overlay(two / "clone.qcow2", data)),
    "base of base": lambda data, two: by_file(
        overlay(two / "top.qcow2", Path(overlay(two / "middle.qcow2", "../one/web/data.qcow2")).name)
    ),
    "named base": lambda data, two: disk(
        f"file='{image(two / 'top.qcow2')}'",
        more=f"<backingStore type='file'><format type='qcow2'/><source file='{data}'/></backingStore>",
    ),
    "dvd": lambda data, two: f"<disk device='cdrom'><source file='{data}'/><target dev='hda'/></disk>",
    "server": lambda data, two: disk("protocol='gluster' name='one/web/data.qcow2'", kind="network"),
    "shared folder": lambda data, two: f"<filesystem><source dir='{data.parent}'/><target dir='x'/></filesystem>",
}
PLACES = {
    "role": lambda tools, text: tools.add_definition("other", text),
    "running": lambda tools, text: tools.add_to_host("other", text, is_running=True),
    "defined": lambda tools, text: tools.add_to_host("other", text, is_running=False),
    "file": lambda tools, text: (tools.volumes["two"] / "other.xml").write_text(text),
}
QUICK = {("pool", "role"), ("link", "running"), ("base of base", "defined"), ("other mount", "file")}


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "place"), [
    pytest.param(name, place, marks=() if (name, place) in QUICK else THOROUGH) for name in NAMES for place in PLACES
])  # fmt: skip
async def test_a_disk_stays_if_another_machine_needs_it(tools, data, name, place):
    PLACES[place](tools, domain("other", NAMES[name](data, tools.volumes["two"])))
    task = await tools.do(DeleteMachine("web"))
    assert task.phase is Phase.SUCCEEDED
    assert "one/web/data.qcow2" in tools.files()
    assert str(data) in str(task.message)
    assert "other" in str(task.message)


async def test_a_disk_is_deleted_although_others_have_its_name_or_a_backup_describes_its_machine(tools, data):
    tools.add_definition("other", domain("other", by_file(image(tools.volumes["two"] / "web/data.qcow2"))))
    (tools.volumes["two"] / "backup.xml").write_text(read(data.with_name("web.xml")))
    assert (await tools.do(DeleteMachine("web"))).message == NOTHING
    assert tools.files() == ["one/other/other.xml", "two/backup.xml", "two/web/data.qcow2"]
    assert data.parent.exists()  # the folder of a pool


def unreadable_image(tools, monkeypatch):
    (tools.volumes["two"] / "odd.qcow2").write_text("no image")
    tools.add_definition("other", domain("other", by_file(tools.volumes["two"] / "odd.qcow2")))


DOUBTS = {
    "libvirt fails": lambda tools, monkeypatch: tools.answers.update({"node2 list": Finished(1, "", "error: down")}),
    "late answers": lambda tools, monkeypatch: monkeypatch.setattr(harm_gate, "FRESH_FOR", timedelta(0)),
    "no definition": lambda tools, monkeypatch: tools.add_to_host("other", "", is_running=True),
    "unknown pool": lambda tools, monkeypatch: tools.add_definition(
        "other", domain("other", disk("pool='x' volume='y'"))
    ),
    "unreadable image": unreadable_image,
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("doubt", DOUBTS)
async def test_a_disk_stays_if_the_console_cannot_tell(tools, data, monkeypatch, doubt):
    DOUBTS[doubt](tools, monkeypatch)
    message = (await tools.do(DeleteMachine("web"))).message
    assert message.code == (
        "files-kept-for-nodes" if doubt in ("libvirt fails", "late answers") else "files-kept-for-machines"
    )
    assert str(data) in dict(message.params)["files"]
    assert "one/web/data.qcow2" in tools.files()


@pytest.mark.slow
async def test_the_result_names_the_disks_that_the_console_never_deletes(tools, data):
    two = tools.volumes["two"]
    disks = (
        disk("protocol='rbd' name='vms/db'", "vda", "network"),
        disk(f"file='{image(two / 'quorum.qcow2')}'", "vdb", more="<shareable/>"),
        disk(f"file='{link(two / 'link.qcow2', image(two / 'real.qcow2'))}'", "vdc"),
        disk("pool='gone' volume='db.qcow2'", "vdd", "volume"),
    )
    tools.add_definition("db", domain("db", "".join(disks)))
    task = await tools.do(DeleteMachine("db"))
    assert task.message == say("disks-kept", files=f"{two}/link.qcow2, rbd:vms/db, {two}/quorum.qcow2, gone/db.qcow2")
    assert [file for file in tools.files() if "/web/" not in file] == [
        "two/link.qcow2",
        "two/quorum.qcow2",
        "two/real.qcow2",
    ]


@pytest.mark.slow
async def test_a_disk_in_a_pool_is_shown_grown_moved_and_deleted(tools, data):
    file = tools.add_definition("reports", read(CASES / "disk-by-pool.xml"))
    assert [(one.name, one.volume, one.path) for one in tools.update("reports").disks] == [("data", "one", str(data))]
    assert (await tools.do(SetMachine("reports", sizes_mb=(("vda", "16"),)))).phase is Phase.SUCCEEDED
    task = await tools.do(MoveStorage("reports", "two"), "op-2")
    assert (task.phase, task.message) == (Phase.SUCCEEDED, say("file-is-needed", file=data, machines="web"))
    assert [one.path for one in tools.update("reports").disks] == [f"{tools.volumes['two']}/reports/data.qcow2"]
    assert "pool=" not in read(file)
    file.write_text(read(CASES / "disk-by-pool.xml"))
    tools.remove_role("web")
    data.with_name("web.xml").unlink()
    assert (await tools.do(DeleteMachine("reports"), "op-3")).message == NOTHING
    assert tools.files() == ["two/reports/data.qcow2"]


@pytest.mark.parametrize("is_known", [True, False])
def test_a_disk_in_a_pool_is_not_offered_as_unused(tools, data, is_known):
    offers = tools.cluster.offers
    offers.nodes = offers.nodes if is_known else {}
    offers.volumes = {"one": VolumeContent(str(tools.volumes["one"]), files=(FoundFile(str(data), 1, 1, ""),))}
    offers.images = {str(data): Image("qcow2", 8)}
    reports = tools.configuration(str(tools.add_definition("reports", read(CASES / "disk-by-pool.xml"))))
    assert StoredFiles().find(offers, [], [])
    assert not StoredFiles().find(offers, [reports], [])
    assert tools.update("reports").is_hardware_known is is_known


@pytest.mark.parametrize("device", [
    disk("dev='/dev/vg/db'", kind="block"),
    disk("protocol='rbd' name='vms/db'", kind="network"),
    disk("file='/srv/db.qcow2'", more="<shareable/>"),
    disk("file='/srv/db.qcow2'", more="<encryption format='luks'/>"),
])  # fmt: skip
async def test_a_disk_that_a_copy_cannot_replace_is_not_moved(tools, device):
    tools.add_definition("db", domain("db", device))
    assert (await tools.do(MoveStorage("db", "two"))).message.code == "disk-cannot-move"


@pytest.mark.slow
async def test_the_copy_of_an_interrupted_move_stays_if_another_machine_has_got_it(tools, data):
    copy = Path(image(tools.volumes["two"] / "web/data.qcow2"))
    copy.with_name("data.qcow2.moved-from").write_text(f"{data}\nlong ago\n")
    tools.add_definition("other", domain("other", by_file(copy)))
    task = await tools.do(MoveStorage("web", "two"))
    assert (task.phase, task.message) == (Phase.FAILED, say("file-is-needed", file=copy, machines="other"))


async def test_a_cancelled_move_keeps_a_copy_that_the_machine_runs_on(tools, data):
    copy = tools.volumes["two"] / "web/data.qcow2"
    tools.update("web", power=Power.RUNNING, owner="2")
    tools.answers["--raw"] = Finished(0, "cur=1\nend=100\n", "")
    moving = asyncio.create_task(tools.do(MoveStorage("web", "two")))
    await until(lambda: tools.message("op-1") == "copying-disk")
    tools.add_to_host("web", domain("web", by_file(image(copy))), is_running=True)
    tools.jobs.cancel("op-1")
    task = await moving
    assert (task.phase, task.message) == (Phase.CANCELLED, say("file-is-needed", file=copy, machines="web"))


@pytest.mark.slow
async def test_the_disk_of_an_incomplete_machine_stays_if_it_is_a_base(tools):
    base = Path(image(tools.volumes["one"] / "new/new.qcow2"))
    base.with_name(".console-incomplete").touch()
    tools.add_definition("other", domain("other", by_file(overlay(tools.volumes["two"] / "clone.qcow2", base))))
    assert (await tools.do(DiscardMachine("new"))).message == say("file-is-needed", file=base, machines="other")
    assert [file for file in tools.files() if "/new/" in file] == ["one/new/new.qcow2"]


def qemu_io(command, path):
    argv = ["qemu-io", "-c", command, str(path)]
    return subprocess.run(argv, capture_output=True, check=False, timeout=MAX_WAIT_SECONDS).returncode == 0


def has_later_data(path):
    return qemu_io("read -P 7 0 512", path)


@pytest.fixture
async def checkpoint(tools, data):
    """The id of a checkpoint of `web`, after which its disk has changed."""
    await tools.do(CreateCheckpoint("web", "first"), "create")
    assert qemu_io("write -P 7 0 512", data)
    return tools.update("web").checkpoints[0].id


@pytest.fixture
def saved(tools, data):
    """The file with the saved memory of `web`."""
    tools._set_parameter("web", "snapshot", str(data.parent))
    return Path(tools.touch(data.with_name("web.state")))


async def against_deleting_saved_state(tools):
    try:
        await power.submit("saved", DeleteSavedState("web"), tools.cluster)
    except Refused as refused:
        return refused.message
    return NOTHING


def lose_node2(tools, is_unclean):
    nodes = [replace(node, online=False, unclean=is_unclean) if node.name == "node2" else node
             for node in tools.view.monitor.nodes]  # fmt: skip
    tools.view = replace(tools.view, monitor=replace(tools.view.monitor, nodes=tuple(nodes)))
    tools.unmounted.add("node2")
    tools.silent.add("node2")


@pytest.mark.slow
async def test_a_checkpoint_is_not_applied_to_the_base_of_another_machine(tools, data, checkpoint):
    tools.add_definition("other", domain("other", NAMES["base"](data, tools.volumes["two"])))
    task = await tools.do(ApplyCheckpoint("web", checkpoint))
    assert task.message == say("checkpoint-of-needed-disk", file=data, machines="other")


@pytest.mark.slow
async def test_deleting_a_checkpoint_does_not_change_what_another_machine_reads(tools, data, checkpoint):
    clone = overlay(tools.volumes["two"] / "clone.qcow2", data)
    tools.add_definition("other", domain("other", by_file(clone)))
    assert (await tools.do(DeleteCheckpoint("web", checkpoint))).message == NOTHING
    assert not tools.update("web").checkpoints
    assert has_later_data(clone)


@pytest.mark.slow_variants
@pytest.mark.parametrize("doubt", [
    "libvirt fails", "unknown pool",
    *(pytest.param(doubt, marks=THOROUGH) for doubt in ("late answers", "no definition", "unreadable image")),
])  # fmt: skip
async def test_a_disk_and_a_saved_state_are_unchanged_if_the_console_cannot_tell(
    tools, data, checkpoint, saved, monkeypatch, doubt
):
    DOUBTS[doubt](tools, monkeypatch)
    code = "unchanged-for-nodes" if doubt in ("libvirt fails", "late answers") else "unchanged-for-machines"
    assert (await tools.do(ApplyCheckpoint("web", checkpoint))).message.code == code
    assert has_later_data(data)
    assert (await against_deleting_saved_state(tools)).code == code
    assert saved.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_unclean", [True, False])
async def test_a_silent_node_prevents_nothing_if_the_cluster_knows_that_it_is_down(
    tools, data, checkpoint, saved, is_unclean
):
    lose_node2(tools, is_unclean)
    messages = [await against_deleting_saved_state(tools), (await tools.do(ApplyCheckpoint("web", checkpoint))).message]
    refusals = [say("unchanged-for-nodes", files=file, hosts="node2") for file in (saved, data)]
    assert messages == (refusals if is_unclean else [NOTHING, NOTHING])
    assert (saved.exists(), has_later_data(data)) == (is_unclean, is_unclean)


@pytest.mark.slow
async def test_a_node_outside_the_cluster_counts_if_it_answers(tools, data, checkpoint):
    lose_node2(tools, is_unclean=False)
    tools.silent.clear()
    tools.add_to_host("other", domain("other", by_file(data)), is_running=True)
    assert (await tools.do(ApplyCheckpoint("web", checkpoint))).message.code == "checkpoint-of-needed-disk"


async def test_a_checkpoint_is_not_applied_to_the_disk_of_a_namesake(tools, data, checkpoint):
    tools.add_to_host("web", domain("other", by_file(data)).replace(">other<", ">web<"), is_running=False)
    assert (await tools.do(ApplyCheckpoint("web", checkpoint))).message.code == "checkpoint-of-needed-disk"


@pytest.mark.slow
async def test_the_nodes_are_asked_again_after_the_machine_is_turned_off(tools, data, checkpoint, monkeypatch):
    async def submit(key, command, cluster):
        tools.add_definition("other", domain("other", by_file(data)))
        await cluster.submit(key, command)

    monkeypatch.setattr("clustermgr.backends.pacemaker.libvirt.acting.actions.submit", submit)
    tools.update("web", power=Power.RUNNING, owner="2")
    assert (await tools.do(ApplyCheckpoint("web", checkpoint))).message.code == "checkpoint-of-needed-disk"
    assert has_later_data(data)


@pytest.mark.slow
async def test_a_checkpoint_with_memory_is_not_applied_to_a_disk_that_was_given_away(tools, data):
    logs = image(tools.volumes["two"] / "logs.qcow2")
    former = domain("web", by_file(data) + disk(f"file='{logs}'", "vdb"))
    tools.answers["snapshot-dumpxml"] = Finished(0, f"<domainsnapshot>{former}</domainsnapshot>", "")
    tools.update("web", power=Power.RUNNING, owner="2")
    await tools.do(CreateCheckpoint("web", "first"))
    tools.add_definition("other", domain("other", by_file(logs)))
    task = await tools.do(ApplyCheckpoint("web", tools.update("web").checkpoints[0].id), "op-2")
    assert task.message == say("checkpoint-of-needed-disk", file=logs, machines="other")


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_its_memory", [True, False])
async def test_a_saved_state_stays_if_another_machine_needs_its_file(tools, saved, is_its_memory):
    tools.add_definition("other", domain("web", "") if is_its_memory else domain("other", by_file(saved)))
    tools._set_parameter("other", "snapshot", str(saved.parent))
    assert await against_deleting_saved_state(tools) == say("file-is-needed", file=saved, machines="other")
    assert saved.exists()


@pytest.mark.parametrize(("other", "is_same"), [
    (FileFacts("/mnt/b/data.qcow2", "9", "13", "5", "later", "-", ""), True),  # another mount, and written meanwhile
    (FileFacts("/mnt/b/data.qcow2", "9", "77", "4", "noon", "-", ""), True),  # a mount with inodes of its own
    (FileFacts("/mnt/b/data.qcow2", "9", "13", "4", "noon", "May", ""), False),
    (FileFacts("/mnt/b/logs.qcow2", "9", "13", "4", "later", "-", ""), False),  # the same inode on another volume
])  # fmt: skip
def test_a_file_is_recognized_on_another_mount(other, is_same):
    assert FileFacts("/mnt/a/data.qcow2", "8", "13", "4", "noon", "June", "").is_same(other) is is_same
