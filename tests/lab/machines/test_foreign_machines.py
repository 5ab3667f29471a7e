"""Machines that other tools have made, and a paused node from which the console observes the cluster."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import count

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.options import transports
from clusters.domain.commands import StartRole
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Phase
from tests.lab.machines.test_life_of_a_machine import FOLDER, NODES, volumes  # noqa: F401 a fixture
from tests.lab.machines.test_machine_actions import is_clean
from tests.lab.test_backend import ended, until
from vms.domain.commands import CreateMachine, DeleteMachine, MoveStorage, SetMachine, TurnOffMachine
from vms.domain.items import VirtualMachine

pytestmark = [pytest.mark.lab, pytest.mark.timeout(600), pytest.mark.usefixtures("volumes")]

WEB = CreateMachine("web", memory_mb=128, cpus=4, size_mb=16, volume="first", start=False)
DEFINITION, DISK = f"{FOLDER}/first/web/web.xml", f"{FOLDER}/first/web/web.qcow2"
BY_POOL = "<source pool='web' volume='web.qcow2'/>"
REPORTS = f"""<domain type='qemu'><name>reports</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices>
<disk type='volume'><driver name='qemu' type='qcow2'/>{BY_POOL}<target dev='vda'/></disk></devices></domain>"""
CELLS = "<numa><cell id='0' cpus='0-1' memory='65536'/><cell id='1' cpus='2-3' memory='65536'/></numa>"
numbers = count()


async def observed(backend):
    """Return the machine `web` after everything was read."""
    await backend.observe("")
    await backend._offers.finish()
    return (await backend.observe("")).state.find(VirtualMachine, "web")


async def do(backend, command, phase=Phase.SUCCEEDED):
    """Carry out a command, and return its message."""
    key = f"foreign-{next(numbers)}"
    await observed(backend)
    await backend.submit(key, command)
    task = (await until(backend, ended(key)))[-1].tasks[key]
    assert task.phase is phase, task
    return task.message


def edit_definition(lab, *scripts):
    lab.run("exec", "node1", "sed", "-i", "-z", "-E", *(f"--expression={script}" for script in scripts), DEFINITION)


@pytest.fixture
def pool(lab) -> Iterator[None]:
    """The folder of the machine `web` is a pool on every node."""
    for node in NODES:
        lab.run("exec", node, "virsh", "pool-define-as", "web", "dir", "--target", f"{FOLDER}/first/web")
    yield
    lab.run("exec", "node3", "virsh", "undefine", "reports", exit_codes=(0, 1))
    for node in NODES:
        lab.run("exec", node, "virsh", "pool-undefine", "web")


async def test_machines_keep_their_disks_while_the_observed_node_is_paused(lab, connect, closing):
    later = timedelta()
    cluster = Pacemaker(transports(lab.options()), "lab")
    closing(backend := Libvirt(cluster, lambda: datetime.now(UTC) + later))
    await do(backend, WEB)
    standby = ("exec", "node1", "crm_attribute", "--node", cluster.view.node, "--name=standby", "--lifetime=reboot")
    lab.run(*standby, "--update=on")
    try:
        lab.settle()
        later = timedelta(minutes=6)  # everything is read again
        for console in (backend, connect()):
            vm = await observed(console)
            assert ([disk.volume for disk in vm.disks], vm.cpus, vm.is_hardware_known) == (["first"], 4, True)
    finally:
        lab.run(*standby, "--delete")
        lab.settle()
    await do(backend, DeleteMachine("web"))
    await until(backend, is_clean(lab))


async def test_a_machine_with_numa_cells_starts_after_a_change(lab, backend):
    await do(backend, WEB)
    edit_definition(lab, "s|<cpu .*</cpu>||", f"s|</vcpu>|</vcpu><cpu>{CELLS}</cpu>|")
    await do(backend, SetMachine("web", (("cpus", "2"), ("memory_mb", "192"))))
    too_many = SetMachine("web", (("cpus", "2000"),))  # only the driver for QEMU knows the limit
    assert (await do(backend, too_many, Phase.FAILED)).code == "definition-refused"
    await do(backend, StartRole("web"))
    (node,) = lab.runs("web", *NODES)
    assert "<cell id='1' cpus='1' memory='98304'" in lab.run("exec", node, "virsh", "dumpxml", "web")
    await do(backend, TurnOffMachine("web"))
    assert await do(backend, DeleteMachine("web")) == NOTHING
    await until(backend, is_clean(lab))


async def test_a_disk_stays_while_another_machine_names_it_by_pool_and_volume(lab, backend, pool):
    await do(backend, WEB)
    lab.run("exec", "node3", "sh", "-c", 'echo "$1" | virsh define /dev/stdin', "define", REPORTS)
    assert await do(backend, DeleteMachine("web")) == say("file-is-needed", file=DISK, machines="reports")
    lab.run("exec", "node1", "test", "-f", DISK)
    await until(backend, is_clean(lab))


async def test_a_disk_in_a_pool_is_shown_and_moved(lab, connect, backend, pool):
    await do(backend, WEB)
    edit_definition(
        lab,
        's|<disk type="file" device="disk">|<disk type="volume" device="disk">|',
        f's|<source file="{DISK}"|<source pool="web" volume="web.qcow2"|',
    )
    assert [(disk.volume, disk.path) for disk in (await observed(connect())).disks] == [("first", DISK)]
    assert await do(backend, MoveStorage("web", "second")) == NOTHING
    lab.run("exec", "node1", "test", "-e", DISK, exit_codes=(1,))
    assert await do(backend, DeleteMachine("web")) == NOTHING
    await until(backend, is_clean(lab))
