"""A virtual machine from its creation to its deletion, also while the console is stopped again and again."""

import asyncio
import re
from collections.abc import Callable, Iterator
from itertools import count

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.domain.commands import Command
from clusters.domain.operations import Phase
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do as done
from tests.lab.machines.test_machine_actions import is_clean
from tests.lab.test_backend import ended, until
from vms.domain.commands import (
    ApplyCheckpoint,
    CreateCheckpoint,
    CreateMachine,
    DeleteCheckpoint,
    DeleteMachine,
    DiskSource,
    LiveMigrate,
    MoveStorage,
    PauseMachine,
    ResumeMachine,
    SetMachine,
    TurnOffMachine,
)
from vms.domain.hardware import NewDisk
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.lab

FOLDER = "/srv/ClusterStorage"
NODES = ("node1", "node2", "node3")
TEMPLATE = f"{FOLDER}/first/templates/lab-cloud.qcow2"
numbers = count()
Console = Callable[[], Libvirt]


@pytest.fixture
def volumes(lab: Lab, machines: dict[str, str]) -> Iterator[None]:
    """Two shared volumes that the cluster mounts, with a template image. A new machine migrates as existing ones do."""
    for name in ("first", "second"):
        lab.run("add-volume", name)
    yield
    lab.run("rm-vm", "web")
    for name in ("first", "second"):
        lab.run("rm-volume", name)


def screen(lab: Lab, name: str) -> str:
    """Return the text on the screen of a machine."""
    (node,) = lab.runs(name, *NODES)
    memory = lab.run("exec", node, "virsh", "qemu-monitor-command", name, "--hmp", "xp /4000bx 0xb8000")
    codes = re.findall(r" 0x([0-9a-f]{2})", memory)[::2]
    return "".join(chr(int(code, 16)) for code in codes)


def files(lab: Lab) -> list[str]:
    """Return the files of machines on both volumes."""
    folders = (f"{FOLDER}/first", f"{FOLDER}/second")
    found = lab.run("exec", "node1", "find", *folders, "-mindepth", "1").splitlines()
    return sorted(line.removeprefix(f"{FOLDER}/") for line in found if "/templates" not in line)


async def do(connect: Console, command: Command, patience: int) -> VirtualMachine | None:
    """Carry out a command, and return the machine. The console is stopped after some observations, and its successor
    sends the command again and works a little longer."""
    key = f"life-{next(numbers)}"
    for observations in count(patience):
        backend = connect()
        await backend.observe("")
        await backend._offers.finish()
        await backend.observe("")
        await backend.submit(key, command)
        for _ in range(observations):
            seen = await backend.observe("")
            if ended(key)(seen):
                assert seen.tasks[key].phase is Phase.SUCCEEDED, seen.tasks[key]
                await backend._offers.finish()
                seen = await backend.observe("")
                await backend.close()
                return seen.state.find(VirtualMachine, "web")
            await asyncio.sleep(0.2)
        await backend.close()
    raise AssertionError


@pytest.mark.timeout(900)
@pytest.mark.parametrize(
    "patience",
    [
        pytest.param(1000, id="undisturbed"),
        pytest.param(1, id="console stopped again and again"),
    ],
)
async def test_a_machine_is_created_changed_moved_and_deleted_and_leaves_nothing(
    lab: Lab, connect: Console, volumes: None, patience: int
) -> None:
    ids = {node.name: node.id for node in (await connect().observe("")).state.nodes()}
    create = CreateMachine("web", memory_mb=128, cpus=1, source=DiskSource.TEMPLATE, image=TEMPLATE, volume="first",
                           size_mb=40, node=ids["node2"])  # fmt: skip
    vm = await do(connect, create, patience)
    assert vm
    assert (vm.power, vm.owner, [disk.volume for disk in vm.disks]) == (Power.RUNNING, ids["node2"], ["first"])
    lab.wait_until(lambda: "login:" in screen(lab, "web"))

    vm = await do(connect, SetMachine("web", (("notes", "Shop"), ("cpus", "2")), (NewDisk("data", 20),)), patience)
    assert vm
    assert ([disk.name for disk in vm.disks], vm.notes, vm.pending) == (["web", "data"], "Shop", (("cpus", "2"),))
    assert "vdb" in lab.run("exec", "node2", "virsh", "domblklist", "web")

    vm = await do(connect, CreateCheckpoint("web", "before"), patience)
    assert vm
    (checkpoint,) = vm.checkpoints
    types(lab, "web", "root")
    lab.wait_until(lambda: "login: root" in screen(lab, "web"))
    vm = await do(connect, LiveMigrate("web", ids["node3"]), patience)
    assert vm
    assert (vm.owner, vm.checkpoints) == (ids["node3"], (checkpoint,))
    vm = await do(connect, ApplyCheckpoint("web", checkpoint.id), patience)
    assert vm
    assert (vm.power, vm.owner) == (Power.RUNNING, ids["node3"])
    assert "login: root" not in screen(lab, "web")

    await do(connect, DeleteCheckpoint("web", checkpoint.id), patience)
    vm = await do(connect, MoveStorage("web", "second"), patience)
    assert vm
    assert (vm.power, {disk.volume for disk in vm.disks}) == (Power.RUNNING, {"second"})
    await do(connect, TurnOffMachine("web"), 1000)
    assert await do(connect, DeleteMachine("web"), patience) is None
    assert files(lab) == []
    await until(connect(), is_clean(lab))


async def test_pacemaker_accepts_a_paused_machine_as_running(lab: Lab, backend: Libvirt, third: str) -> None:
    await backend.observe("")
    await done(backend, "pause", PauseMachine(third))
    check = lab.run("exec", "node3", "crm_resource", "--resource", third, "--force-check", exit_codes=(0,))
    assert "returned 0" in check
    seen = await backend.observe("")
    vm = seen.state.find(VirtualMachine, third)
    assert vm
    assert vm.power is Power.PAUSED
    await done(backend, "resume", ResumeMachine(third))


def types(lab: Lab, name: str, text: str) -> None:
    """Type on the keyboard of the machine."""
    (node,) = lab.runs(name, *NODES)
    for letter in text:
        lab.run("exec", node, "virsh", "send-key", name, f"KEY_{letter.upper()}")
