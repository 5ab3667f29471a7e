"""What the console could not see is no proof that a file is unneeded: the file stays, and the remark says why."""

import os
import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.unused_files import unused_files
from clustermgr.backends.pacemaker.libvirt.offered_items import StoredFiles
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import VolumeAccess, key_of
from clusters.domain.messages import NOTHING, say
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.libvirt.real_tools import RealTools, disk, domain, image, needs_tools, overlay
from vms.domain.commands import (
    ApplyCheckpoint,
    CreateCheckpoint,
    DeleteCheckpoint,
    DeleteMachine,
    DiscardMachine,
    MoveStorage,
    RemoveAnswerFile,
)

pytestmark = needs_tools
WITHOUT_PRIVILEGES = "setpriv --bounding-set=-dac_override,-dac_read_search --inh-caps=-all"


class Cluster(RealTools):
    """Has the machine `web` with the disk `data`. Permissions apply to its searches, also if root runs the tests."""

    def __init__(self, folder):
        super().__init__(folder)
        self.two = self.volumes["two"]
        self.data = Path(image(self.volumes["one"] / "web/data.qcow2"))
        self.add_definition("web", domain("web", disk(f"file='{self.data}'")))
        self.closed = []
        for name in ("find", "qemu-img") if os.geteuid() == 0 else ():
            self.program(name, f'exec {WITHOUT_PRIVILEGES} {shutil.which(name)} "$@"')

    def program(self, name, text):
        (self.programs / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.programs / name).chmod(0o755)

    def write(self, name, text=""):
        """Write a file on the volume `two`. Without a text, it describes a machine that has the disk of `web`."""
        path = self.two / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text or domain("other", disk(f"file='{self.data}'")))
        return path

    def close(self, path):
        self.closed.append(Path(path))
        Path(path).chmod(0)
        return str(path)

    def add_resource(self, agent, **params):
        resource = Definition("share", f"ocf:heartbeat:{agent}", params, {}, {}, None)
        self._change({**self.view.cib.definitions, "share": resource}, self.view.monitor.units)

    async def housekeeping(self, path):
        self.program("df", "echo 1000 100")
        offers = Offers(self.transports, self.cluster.offers._now)
        await offers._read_volumes(self.cluster.volumes, ["node1"], ())
        self.cluster.offers.volumes, self.cluster.offers.images = offers.volumes, offers.images
        return await unused_files([path], self.cluster)


@pytest.fixture
def cluster(tmp_path):
    made = Cluster(tmp_path)
    yield made
    for path in made.closed:
        path.chmod(0o700)


def closed_folder(cluster):
    return cluster.close(cluster.write("private/other.xml").parent)


def failing_search(cluster, script, named):
    cluster.program("find", script)
    return named


def unmounted_volume(cluster):
    state = cluster.state
    cluster.cluster = replace(cluster.cluster, state=lambda: _without_access(state()))
    return "The files on two have not been read"


def _without_access(state):
    return state.with_changes((key_of(one), None) for one in state.all(VolumeAccess) if one.disk == "two")


GAPS = {
    "unreadable folder": closed_folder,
    "unreadable definition": lambda cluster: cluster.close(cluster.write("a/b/other.xml")),
    "damaged definition": lambda cluster: str(cluster.write("other.xml", "<!-- <a> -->\n<domain type='kvm'><name>")),
    "unreadable image": lambda cluster: cluster.close(overlay(cluster.two / "clone.qcow2", cluster.data)),
    "failed search": lambda cluster: failing_search(cluster, "echo 'find: Stale file handle' >&2; exit 1", "Stale"),
    "search without a reason": lambda cluster: failing_search(cluster, "exit 1", "rc 1"),
    "killed search": lambda cluster: failing_search(cluster, "exit 137", "did not finish"),
    "unmounted volume": unmounted_volume,
}
"""Each returns what the remark must name."""
USERS = {
    "deep definition": lambda cluster: cluster.write("a/b/c/d/e/f/other.xml"),
    "large definition": lambda cluster: cluster.write(
        "other.xml", domain("other", disk(f"file='{cluster.data}'")) + " " * 2**20
    ),
    "linked definition": lambda cluster: (cluster.two / "other.xml").symlink_to(cluster.write("../elsewhere/text")),
    "definition with an unknown pool": lambda cluster: cluster.write(
        "other.xml", domain("other", disk("pool='gone' volume='data.qcow2'", kind="volume"))
    ),
    "deep linked clone": lambda cluster: overlay(cluster.two / "a/b/c/other.qcow2", cluster.data),
    "mounted image": lambda cluster: cluster.add_resource("Filesystem", device=str(cluster.data), directory="/mnt"),
    "exported folder": lambda cluster: cluster.add_resource("exportfs", directory=f"{cluster.data.parent}/"),
    "option": lambda cluster: cluster.add_resource("podman", run_opts=f"--rm -v {cluster.data}:/disk:ro"),
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("gap", GAPS)
async def test_a_disk_stays_after_an_incomplete_search_and_the_remark_names_the_cause(cluster, gap):
    cause = GAPS[gap](cluster)
    message = (await cluster.do(DeleteMachine("web"))).message
    assert cluster.data.exists()
    assert message.code == "files-kept-for-search"
    assert cause in sentence(message)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("user", USERS)
async def test_a_disk_stays_for_a_user_of_any_kind_and_at_any_depth(cluster, user):
    USERS[user](cluster)
    message = sentence((await cluster.do(DeleteMachine("web"))).message)
    assert cluster.data.exists()
    assert f"{cluster.data} was not deleted, because it is needed by: " in message


@pytest.mark.slow
async def test_an_ordinary_volume_prevents_no_deletion(cluster):
    cluster.close(cluster.write("lost+found/#12").parent)
    cluster.write(".snapshot/hourly.0/other.xml")
    cluster.write("site/broken.xml", "<settings><domain>example.org</domain>")
    cluster.write("site/no-image.qcow2", "text")
    cluster.write("old.xml", domain("old", disk("pool='gone' volume='old.qcow2'", kind="volume")))
    shutil.copy2(cluster.data, cluster.two)
    cluster.add_resource("exportfs", directory=str(cluster.volumes["one"]), options="/")
    assert (await cluster.do(DeleteMachine("web"))).message == NOTHING
    assert not cluster.data.exists()


@pytest.mark.thorough
async def test_every_job_that_deletes_or_overwrites_a_file_names_an_unreadable_folder(cluster):
    await cluster.do(CreateCheckpoint("web", "first"))
    checkpoint = cluster.update("web").checkpoints[0].id
    files = [cluster.data, cluster.data.with_name(f"web.{checkpoint}"), cluster.data.with_name("console-answers.iso")]
    files += [Path(image(cluster.two / "new/new.qcow2")), cluster.two / "new/.console-incomplete"]
    for file in files:
        file.touch()
    folder = closed_folder(cluster)
    commands = (ApplyCheckpoint("web", checkpoint), DeleteCheckpoint("web", checkpoint), RemoveAnswerFile("web"),
                DiscardMachine("new"), MoveStorage("web", "two"))  # fmt: skip
    for command in commands:
        assert f"cannot read {folder}." in sentence((await cluster.do(command, command.name)).message), command
    assert all(file.exists() for file in files)


@pytest.mark.slow
async def test_a_folder_stays_while_a_node_does_not_report_its_pools(cluster):
    cluster.answers["node2 pool-list"] = Finished(1, "", "error: no connection to the storage driver")
    await cluster.do(DeleteMachine("web"))
    assert list(cluster.data.parent.iterdir()) == []


@pytest.mark.slow
@pytest.mark.thorough_variants
@pytest.mark.parametrize("case", [*GAPS, *USERS])
async def test_housekeeping_lists_no_file_that_may_be_needed(cluster, case):
    cluster.data = Path(image(cluster.volumes["one"] / "luns/data.qcow2"))
    assert [file.path for file in (await cluster.housekeeping(str(cluster.data))).unused] == [str(cluster.data)]
    cause = {**GAPS, **USERS}[case](cluster)
    answer = await unused_files([str(cluster.data)], cluster.cluster)
    assert not answer.unused
    assert case in USERS or cause in " ".join(map(sentence, answer.messages))


@pytest.mark.slow
async def test_housekeeping_says_that_it_leaves_out_deep_disks(cluster):
    deep = image(cluster.two / "VMs/old/old.qcow2")
    used = image(cluster.two / "VMs/db/db.qcow2")
    cluster.add_definition("db", domain("db", disk(f"file='{used}'")))
    assert (await cluster.housekeeping(deep)).messages == (say("disks-too-deep", count=1, file=deep),)


async def test_a_disk_of_another_kind_of_resource_is_not_offered_to_machines(cluster):
    cluster.data = Path(image(cluster.two / "luns/share.qcow2"))
    await cluster.housekeeping(str(cluster.data))
    assert [file.id for file in StoredFiles().find(cluster.cluster.offers, [], [])] == [str(cluster.data)]
    USERS["mounted image"](cluster)
    assert StoredFiles().find(cluster.cluster.offers, [], [], cluster.view.cib.definitions.values()) == ()


async def test_a_new_volume_with_only_the_folder_of_fsck_is_read(cluster):
    cluster.close(cluster.write("lost+found/#12").parent)
    assert (await cluster.housekeeping("")).messages == ()
    assert cluster.cluster.offers.volumes["two"].size_mb == 1000
