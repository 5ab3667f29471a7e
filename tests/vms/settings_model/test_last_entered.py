"""After each change that is done, a machine has what was last entered: now, or at its next start."""

import pytest

from tests.backends.pacemaker.libvirt.real_tools import needs_tools
from tests.backends.pacemaker.libvirt.repeating.test_repeated_jobs import needs_pacemaker, quick_polling  # noqa: F401
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.lab.example_calls import example_lab
from tests.vms.settings_model.clusters import Libvirt, Simulated, Windows
from tests.vms.settings_model.model import Model
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, SetMachine
from vms.domain.items import VirtualMachine


def seeds(first, further):
    return [*first, *(pytest.param(seed, marks=pytest.mark.thorough) for seed in further)]


def is_varied(done, steps):
    """Return whether the run was no series of refusals."""
    return done.total() > steps / 3 and len(done) > 6


@pytest.mark.parametrize("seed", seeds([0], range(1, 20)))
async def test_in_the_simulator(seed):
    cluster = Simulated(("2025", "2012R2")[seed % 2])
    assert is_varied(await Model(cluster, seed).run(150), 150)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", seeds([0], range(1, 5)))
async def test_on_windows(seed):
    async with controlled(example_lab()) as console:
        assert is_varied(await Model(Windows(console), seed).run(60), 60)


@needs_tools
@needs_pacemaker
@pytest.mark.thorough
@pytest.mark.parametrize("seed", seeds([0], range(1, 7)))
async def test_on_libvirt(tmp_path, seed):
    assert is_varied(await Model(Libvirt(tmp_path / "cluster"), seed).run(60), 60)


@needs_tools
@needs_pacemaker
@pytest.mark.slow
async def test_a_checkpoint_on_libvirt_keeps_the_pending_values(tmp_path):
    cluster = Libvirt(tmp_path / "cluster")
    pending = (("memory_max_mb", "8192"), ("cpus", "3"))
    for command in (SetMachine("web", pending), CreateCheckpoint("web"), SetMachine("web", (("cpus", "2"),))):
        await cluster.state()
        await cluster.do(command)
    checkpoint = (await cluster.state()).find(VirtualMachine, "web").checkpoint
    await cluster.do(ApplyCheckpoint("web", checkpoint))
    assert (await cluster.state()).find(VirtualMachine, "web").pending == pending
