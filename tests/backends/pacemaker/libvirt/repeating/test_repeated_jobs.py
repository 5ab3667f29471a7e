"""Each job gives the same result if it is interrupted after any of its commands, and then repeated."""

import inspect
import shutil
from datetime import UTC, datetime
from itertools import product

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.job_table import WORK
from clustermgr.backends.pacemaker.libvirt.acting.stopping import guest_shutdown
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.xml.hardware import read_hardware
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import Platform, new_definition
from clusters.domain.commands import StartRole, StopRole
from tests.backends.pacemaker.libvirt.real_tools import disk, domain, image, needs_tools
from tests.backends.pacemaker.libvirt.repeating.changing_libvirt import attribute, element_of, name_of
from tests.backends.pacemaker.libvirt.repeating.interrupted_cluster import InterruptedCluster
from vms.domain import commands
from vms.domain.commands import DiskSource, SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk

needs_pacemaker = pytest.mark.skipif(not shutil.which("cibadmin", path="/usr/sbin"), reason="needs cibadmin")
THOROUGH = (pytest.mark.thorough, pytest.mark.slow)
UUID = "0b3c1e9a-5d3f-4a53-9b57-6f8f9b1b7a11"
ADAPTER = "<interface type='network'><source network='{}'/></interface>"


@pytest.fixture(autouse=True)
def quick_polling(monkeypatch):
    monkeypatch.setattr(guest_shutdown, "POLL_SECONDS", 0.001)


def web(cluster, is_running=False, dvd=""):
    """Add a machine as the console creates it."""
    create = commands.CreateMachine("web", memory_mb=1024, memory_max_mb=2048, dvd=dvd)
    own = (image(cluster.volumes["one"] / "web/web.qcow2"), "qcow2")
    platform = Platform("pc-q35-7.2", False, switch="default")
    cluster.add_web(new_definition(create, UUID, datetime(2026, 1, 1, tzinfo=UTC), own, "", platform), is_running)


def foreign_web(cluster, is_running=False):
    """Add a machine with two disks, which leaves addresses and the transport of migrations to libvirt."""
    first, second = (image(cluster.volumes["one"] / f"web/{name}.qcow2") for name in ("web", "data"))
    devices = disk(f"file='{first}'") + disk(f"file='{second}'", "vdb")
    devices += ADAPTER.format("default") + ADAPTER.format("trunk")
    cluster.add_web(domain("web", devices), is_running, values=())


async def after(cluster, *earlier):
    for number, command in enumerate(earlier):
        await cluster.complete(command, f"earlier-{number}")


async def checkpoint(cluster, is_running, then=None):
    """Return the id of a checkpoint of `web`, which has been followed by a second one."""
    web(cluster, is_running)
    await after(cluster, commands.CreateCheckpoint("web", "first"), commands.CreateCheckpoint("web", "second"))
    if then:
        await cluster.submit("then", then("web"))
    cluster.observe()
    return cluster.cluster.machine("web").vm.checkpoints[0].id


def of_web(command, is_running=False, add=web):
    async def prepare(cluster):
        add(cluster, is_running)
        return command

    return prepare


def of_checkpoint(make, is_running, then=None):
    async def prepare(cluster):
        return make(await checkpoint(cluster, is_running, then))

    return prepare


async def from_template(cluster):
    template = image(cluster.volumes["one"] / "templates/cloud.qcow2")
    return commands.CreateMachine("web", source=DiskSource.TEMPLATE, image=template, size_mb=16, volume="two", node="2")


async def empty_machine(cluster):
    return commands.CreateMachine("web", size_mb=8, volume="one", start=False, priority=3000)


async def machine_of_a_node(cluster):
    cluster.libvirt.start(domain("web", disk(f"file='{image(cluster.volumes['one'] / 'web/web.qcow2')}'")))
    cluster.libvirt.defined |= cluster.libvirt.running
    return commands.AddMachine("node2:web")


async def incomplete_machine(cluster):
    web(cluster)
    (cluster.volumes["one"] / "web/.console-incomplete").touch()
    return commands.DiscardMachine("web")


async def answer_file(cluster):
    (cluster.volumes["one"] / "web").mkdir()
    web(cluster, is_running=True, dvd=cluster.touch(f"{cluster.volumes['one']}/web/console-answers.iso"))
    return commands.RemoveAnswerFile("web")


async def other_settings(cluster):
    web(cluster, is_running=True)
    values = (("memory_mb", "1536"), ("cpus", "4"), ("dvd", cluster.touch(f"{cluster.volumes['two']}/debian.iso")))
    return SetMachine("web", (*values, ("priority", "3000")), sizes_mb=(("vda", "16"),), switches=(("net0", "br0"),))


async def fewer_devices(cluster):
    web(cluster, is_running=True)
    await after(cluster, MORE_DEVICES)
    return SetMachine("web", detached_disks=("vdb",), removed_adapters=("net0",), sizes_mb=(("vdb", "16"),),
                      switches=(("net0", ""),))  # fmt: skip


def apply(identity):
    return commands.ApplyCheckpoint("web", identity)


def delete(identity):
    return commands.DeleteCheckpoint("web", identity, with_later=True)


MORE_DEVICES = SetMachine(
    "web", new_disks=(NewDisk("data", 8, "two"), NewDisk("logs", 8)), new_adapters=(NetworkAdapter("guests", "trunk"),)
)
MOVE = commands.MoveStorage("web", "two")
JOBS = {
    commands.ShutDownMachine: {"running": of_web(commands.ShutDownMachine("web"), is_running=True)},
    commands.AddMachine: {"running": machine_of_a_node},
    commands.CreateMachine: {"from a template": from_template, "empty": empty_machine},
    commands.CloneMachine: {"and start": of_web(commands.CloneMachine("web", "twin", "two", start=True))},
    commands.DiscardMachine: {"with its role": incomplete_machine},
    commands.DeleteMachine: {"with disks": of_web(commands.DeleteMachine("web"), add=foreign_web)},
    commands.RemoveAnswerFile: {"running": answer_file},
    SetMachine: {
        "more devices, running": of_web(MORE_DEVICES, is_running=True),
        "more devices, off": of_web(MORE_DEVICES),
        "fewer devices, running": fewer_devices,
        "adapter without a name, off": of_web(SetMachine("web", removed_adapters=("net0",)), add=foreign_web),
        "settings, running": other_settings,
    },
    commands.RepairMachine: {
        "running": of_web(commands.RepairMachine("web"), is_running=True, add=foreign_web),
        "off": of_web(commands.RepairMachine("web"), add=foreign_web),
    },
    commands.CreateCheckpoint: {
        "running": of_web(commands.CreateCheckpoint("web", "first"), is_running=True),
        "off": of_web(commands.CreateCheckpoint("web", "first"), add=foreign_web),
    },
    commands.ApplyCheckpoint: {
        "with memory, running": of_checkpoint(apply, is_running=True),
        "with memory, off": of_checkpoint(apply, is_running=True, then=StopRole),
        "without memory, running": of_checkpoint(
            lambda identity: commands.ApplyCheckpoint("web", identity, "before"), is_running=False, then=StartRole
        ),
    },
    commands.DeleteCheckpoint: {
        "running": of_checkpoint(delete, is_running=True),
        "off": of_checkpoint(delete, is_running=False),
    },
    commands.RenameCheckpoint: {
        "off": of_checkpoint(lambda identity: commands.RenameCheckpoint("web", identity, "new"), is_running=False)
    },
    commands.MoveStorage: {"running": of_web(MOVE, is_running=True), "off": of_web(MOVE)},
    commands.EvacuateVolume: {"running": of_web(commands.EvacuateVolume("one", "two"), is_running=True)},
}
"""By command and situation: the function that prepares a cluster, and returns the command."""
NOT_IN_TABLE = (commands.AddMachine, commands.ShutDownMachine)
IN_CI = {
    (SetMachine, "more devices, running"),
    (commands.ApplyCheckpoint, "with memory, running"),
}
CASES = [
    pytest.param(job, situation, only_changes, marks=pytest.mark.slow if only_changes else THOROUGH)
    for job in JOBS
    for situation in JOBS[job]
    for only_changes in ((True, False) if (job, situation) in IN_CI else (False,))
]
"""CI interrupts a few jobs after the commands that change something. The long tests leave out no job and no command."""


def devices(top):
    """Return the disks and adapters as the guest sees them."""
    found = (*top.iterfind("devices/disk"), *top.iterfind("devices/interface"))
    parts = (("source", "file"), ("source", "network"), ("source", "bridge"), ("link", "state"), ("address", "bus"))
    return {name_of(device): [attribute(device, *part) for part in parts] for device in found}


async def run(folder, job, situation, **interruption):
    """Carry out the job on a new cluster, and compare the stored definitions with the running ones."""
    cluster = InterruptedCluster(folder)
    command = await JOBS[job][situation](cluster)
    assert type(command) is job
    before = None if interruption else cluster.result()
    await cluster.complete(command, **interruption)
    result = cluster.result()
    shutil.rmtree(folder)
    assert (result != before, cluster.harm, cluster.libvirt.stray_definitions) == (True, [], set())
    for name, running in cluster.libvirt.running.items():
        (stored,) = (element_of(text) for path, text in result.items() if path.endswith(f"/{name}.xml"))
        present = element_of(result[f"node2 running {name}"])
        assert devices(stored) == devices(present)
        assert read_hardware(stored).startup_mb == read_hardware(running).startup_mb
    return result, cluster.history


def test_every_job_is_interrupted():
    assert {job for job, situations in JOBS.items() if situations} == {*WORK, *NOT_IN_TABLE}
    starters = inspect.getsource(Libvirt) + inspect.getsource(guest_shutdown)
    assert starters.count("_jobs.begin(") == 1 + len(NOT_IN_TABLE)


@pytest.mark.thorough
@needs_tools
@needs_pacemaker
@pytest.mark.parametrize(("job", "situation", "only_changes"), CASES)
async def test_a_job_gives_the_same_result_after_an_interruption(tmp_path, job, situation, only_changes):
    undisturbed, history = await run(tmp_path / "cluster", job, situation)
    for (number, (command, has_changed)), is_killed in product(enumerate(history, 1), (False, True)):
        # A console that is killed after a query leaves the same as one that is killed before it.
        if has_changed or not (only_changes or is_killed):
            print(f"{'killed' if is_killed else 'answer lost'} after command {number}: {command[:300]!r}")
            result, _ = await run(tmp_path / "cluster", job, situation, lost=number, is_killed=is_killed)
            assert result == undisturbed
