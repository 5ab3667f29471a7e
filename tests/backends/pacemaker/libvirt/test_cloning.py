"""Clones with real disk images, also with interruptions. libvirt's test driver judges their definitions."""

import asyncio
import shutil
import subprocess
from base64 import b64decode
from dataclasses import replace

import pytest

from clustermgr.backends.cloud_init import seed_medium
from clustermgr.backends.pacemaker.libvirt.acting import jobs
from clustermgr.backends.pacemaker.libvirt.offer_parsing import Image
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StartRole
from clusters.domain.items import ClusterInfo, Disk, Node
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.states import DiskUse
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.libvirt.libvirt_simulation import MAX_WAIT_SECONDS, until
from tests.backends.pacemaker.libvirt.real_tools import RealTools, disk, domain, image, needs_tools, overlay
from vms.domain.commands import CloneMachine, DiscardMachine

pytestmark = [pytest.mark.slow, needs_tools]

CLONE = CloneMachine("web", "twin", "two")
FILES = ["two/twin/twin-2.raw", "two/twin/twin.nvram", "two/twin/twin.qcow2", "two/twin/twin.xml"]
RUNNING = Finished(0, "Domain: 'web'\n  state.state=1\n  state.reason=1\n", "")


def run(*argv):
    return subprocess.run(argv, check=True, capture_output=True, text=True, timeout=MAX_WAIT_SECONDS).stdout


class Cluster(RealTools):
    """Has the machine `web`, with UEFI, a disk that has a base, and a raw one. The file `slow` delays the raw copy."""

    def __init__(self, folder):
        super().__init__(folder)
        self.slow, self.web = folder / "slow", folder / "one/web"
        wait = f'case "$*" in convert*raw*) while [ -e {self.slow} ]; do sleep 0.02; done ;; esac'
        self.program("qemu-img", f'{wait}\nexec {shutil.which("qemu-img")} "$@"')
        self.program("df", "echo Avail 5000")
        run("qemu-io", "-c", "write -P 7 0 3M", base := image(self.web / "base.qcow2"))
        first, second = overlay(self.web / "web.qcow2", base), self.web / "data.raw"
        second.write_bytes(b"data" * 1024)
        (self.web / "web.nvram").write_text("boot entries")
        disks = disk(f"file='{first}'") + disk(f"file='{second}'", "vdb").replace("'qcow2'", "'raw'")
        uefi = f"<loader readonly='yes' type='pflash'>/code.fd</loader><nvram>{self.web}/web.nvram</nvram></os>"
        self.cluster.offers.images |= {first: Image("qcow2", 8), str(second): Image("raw", 1)}
        self.definition = self.add_definition("web", domain("web", disks).replace("</os>", uefi))
        self.update("web", memory_mb=1024, cpus=1)
        self.items += [ClusterInfo("self", "lab"), Node("1", "node1", memory_mb=65536)]
        self.before = self.files()

    def program(self, name, text):
        (self.programs / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.programs / name).chmod(0o755)

    def edit(self, old, new):
        self.definition.write_text(self.definition.read_text().replace(old, new, 1))

    async def begin(self, command=CLONE):
        """Return the operation when the first disk is copied, and the second one is in progress."""
        self.slow.touch()
        doing = asyncio.create_task(self.do(command))
        await until(lambda: doing.done() or any(name.endswith("-2.raw.log") for name in self.files()))
        assert not doing.done(), doing.result()
        return doing

    async def stop_console(self, doing):
        doing.cancel()
        await self.jobs.close()
        self.jobs = jobs.Jobs()


@pytest.fixture
def cluster(tmp_path):
    made = Cluster(tmp_path)
    yield made
    made.slow.unlink(missing_ok=True)


@pytest.mark.thorough
async def test_a_clone_is_completed_once_after_a_restart_and_needs_no_file_of_the_original(cluster):
    await cluster.stop_console(await cluster.begin())
    cluster.slow.unlink()
    for _ in range(2):  # without a volume, it finds the one that it had chosen
        cluster.jobs = jobs.Jobs()
        task = await cluster.do(replace(CLONE, volume=""))
        assert (task.phase, task.message.code, cluster.files()) == (Phase.SUCCEEDED, "", cluster.before + FILES)
    twin = cluster.volumes["two"] / "twin"
    assert "identical" in run("qemu-img", "compare", cluster.web / "web.qcow2", twin / "twin.qcow2")
    assert "backing" not in run("qemu-img", "info", twin / "twin.qcow2")
    assert ((twin / "twin-2.raw").read_bytes(), (twin / "twin.nvram").read_text()) == (b"data" * 1024, "boot entries")
    assert str(cluster.web) not in (twin / "twin.xml").read_text()
    assert (await cluster.do(CLONE, "op-2")).message.code == "name-used-in-cluster"


@pytest.mark.thorough
async def test_a_cancelled_clone_is_removed_but_not_the_file_of_somebody_else(cluster):
    doing = await cluster.begin()
    (cluster.volumes["two"] / "twin/twin-3.qcow2").touch()
    cluster.jobs.cancel("op-1")
    task = await doing
    assert (task.phase, task.message.code) == (Phase.CANCELLED, "clone-removed")
    assert cluster.files() == [*cluster.before, "two/twin/twin-3.qcow2"]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("change", ["started", "written while the console was stopped"])
async def test_a_clone_is_removed_if_its_original_changes(cluster, change):
    doing = await cluster.begin()
    if change == "started":
        cluster.answers["node2 domstats --nowait --state web"] = RUNNING
        cluster.slow.unlink()
    else:
        await cluster.stop_console(doing)
        (cluster.web / "data.raw").write_bytes(b"more" * 1024)
        doing = cluster.do(CLONE)
    task = await doing
    assert (task.phase, task.message.code, cluster.files()) == (Phase.FAILED, "clone-removed", cluster.before)
    assert sentence(say("clone-original-changed")) in sentence(task.message)


@pytest.mark.thorough
async def test_a_clone_that_could_not_be_removed_is_not_replaced_but_can_be_discarded(cluster):
    doing = await cluster.begin()
    cluster.silent.add("node2")
    cluster.jobs.cancel("op-1")
    assert (await doing).message.code == "clone-left"
    cluster.silent.clear()
    (cluster.volumes["two"] / "twin/twin-2.raw.part").touch()
    assert (await cluster.do(CLONE, "op-2")).message.code == "clone-name-incomplete"
    await cluster.do(DiscardMachine("twin"), "op-3")
    assert cluster.files() == cluster.before


@pytest.mark.thorough
async def test_a_clone_that_does_not_start_stays(cluster):
    cluster.failing = StartRole
    task = await cluster.do(replace(CLONE, node="1", start=True))
    assert (task.message.code, cluster.files()) == ("created-not-started", cluster.before + FILES)
    assert cluster.commands[-1:] == [StartRole("twin")]


async def test_the_wait_for_a_volume_that_may_have_the_clone_can_be_cancelled(cluster):
    cluster.items.append(Disk("old", "old", use=DiskUse.SHARED_VOLUME, path=f"{cluster.programs}/old"))
    doing = asyncio.create_task(cluster.do(replace(CLONE, volume="")))
    await until(lambda: cluster.message("op-1") == "volume-not-mounted")
    assert not cluster.jobs.with_tasks({})["op-1"].against_cancelling
    cluster.jobs.cancel("op-1")
    task = await doing
    assert (task.phase, task.message.code, cluster.files()) == (Phase.CANCELLED, "clone-volume-unread", cluster.before)


OBSTACLES = {
    "volume-too-small": lambda cluster: cluster.program("df", "echo Avail 1027"),  # enough without the base
    "clone-space-unknown": lambda cluster: cluster.program("df", "echo Avail -"),
    "clone-needs-off": lambda cluster: cluster.answers.update({"--state web": RUNNING}),
    "another-machine-there": lambda cluster: cluster.add_to_host("twin", domain("twin", ""), False),
    "clone-base-differs": lambda cluster: cluster.edit("</disk>", "<backingStore/></disk>"),
    "clone-disk-not-copyable": lambda cluster: cluster.edit("</disk>", "<encryption format='luks'/></disk>"),
    "clone-disk-shared": lambda cluster: cluster.edit("</disk>", "<shareable/></disk>"),
    "clone-parts-shared": lambda cluster: cluster.edit("</disk>", "</disk><filesystem/>"),
}


@pytest.mark.parametrize("code", OBSTACLES)
async def test_the_nodes_are_queried_before_the_first_change(cluster, code):
    OBSTACLES[code](cluster)
    assert (await cluster.do(CLONE)).message.code == code
    assert not [*cluster.volumes["two"].iterdir()]


async def test_a_cancelled_job_pauses_while_the_cluster_does_not_respond():
    attempts = []

    async def work(job):
        attempts.append(job)
        assert len(attempts) == 1
        raise Unreachable(say("no-quorum"))

    running = jobs.Jobs()
    running.begin("op", work)
    running.cancel("op")
    await asyncio.sleep(0)
    await running.close()
    assert len(attempts) == 1


@pytest.mark.thorough_variants
@pytest.mark.parametrize("new_identity", [True, False])
async def test_a_clone_gets_its_own_cloud_init_medium_on_request(cluster, new_identity):
    seed, twin = cluster.web / "cloud-init.iso", cluster.web.parents[1] / "two/twin"
    seed.write_bytes(b64decode(seed_medium("web", "first", "alice", "")))
    cluster.edit("</devices>", disk(f"file='{seed}'", "vdz").replace("'qcow2'", "'raw'") + "</devices>")
    cluster.update("web", files=(str(seed),))
    task = await cluster.do(replace(CLONE, new_identity=new_identity))
    assert task.phase is Phase.SUCCEEDED, task
    own, definition = twin / seed.name, (twin / "twin.xml").read_text()
    assert (str(seed) in definition, str(own) in definition, own.exists()) == (False, new_identity, new_identity)
    assert not new_identity or b"alice" in own.read_bytes()
