"""The model of entered settings, with a real machine: after its next start, QEMU runs with what was last entered."""

import json
import time

import pytest

from clusters.domain.operations import Phase, Task
from tests.lab.machines.test_created_machines import PATIENCE, SWITCH, volume  # noqa: F401 (fixture)
from tests.lab.machines.test_life_of_a_machine import NODES, TEMPLATE, do
from tests.lab.machines.test_machine_actions import is_clean
from tests.lab.test_backend import until
from tests.vms.settings_model.clusters import MB, running_hardware
from tests.vms.settings_model.model import ClusterUnderTest, Model
from vms.domain.commands import CreateMachine, DiskSource

pytestmark = pytest.mark.lab
SEED = 759  # its steps are of every kind
STEPS = 20
MAX_SECONDS = 150  # later steps are left out


class RealCluster(ClusterUnderTest):
    """The guest of the lab neither returns memory nor releases devices while it boots."""

    steps = {
        "memory": 3, "cpus": 3, "notes": 1, "add_disk": 3, "add_adapter": 1, "start": 3, "stop": 2, "move": 2,
        "checkpoint": 1, "apply": 1,
    }  # fmt: skip
    memory_sizes = (128, 160, 192)
    switches = (SWITCH,)
    is_libvirt = True
    detaches_while_running = False

    def __init__(self, lab, connect):
        self._lab, self._connect = lab, connect

    async def state(self):
        backend = self._connect()
        for _ in range(2):  # the second observation has the offers, with the sizes of the disks
            await backend.observe("")
            await backend._offers.finish()
        seen = await backend.observe("")
        await backend.close()
        return seen.state

    async def do(self, command):
        await do(self._connect, command, PATIENCE)
        return Task(Phase.SUCCEEDED)

    async def hardware(self):
        (node,) = self._lab.runs("web", *NODES)

        def size_of(path):
            info = self._lab.run("exec", node, "qemu-img", "info", "--force-share", "--output=json", path)
            return json.loads(info)["virtual-size"] // MB

        return running_hardware(self._lab.run("exec", node, "virsh", "dumpxml", "web"), size_of)


async def test_a_machine_has_what_was_last_entered(lab, connect, volume):  # noqa: F811
    create = CreateMachine("web", memory_mb=128, cpus=1, source=DiskSource.TEMPLATE, image=TEMPLATE, size_mb=40,
                           volume=volume, switch=SWITCH)  # fmt: skip
    await do(connect, create, PATIENCE)
    end = time.monotonic() + MAX_SECONDS
    done = await Model(RealCluster(lab, connect), SEED).run(STEPS, lambda: time.monotonic() > end)
    print(dict(done))
    assert {"memory", "cpus", "add_disk", "start"} <= done.keys()
    await until(connect(), is_clean(lab))
