"""Without a person, a node leaves only after fresh answers about backups and the pool."""

import pytest

from clusters.domain.actions.node_effects import drain_effects
from clusters.domain.commands import EvictNode, MoveDisk, PauseNode, ShutDownNode, StopNode
from clusters.domain.items import Disk, Node
from clusters.domain.messages import say, to_parameter
from clusters.domain.operations import Phase
from clusters.domain.values.backups import Backup
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.machines.test_backups import BACKUP, CLUSTER
from tests.backends.windows.acting.patched_lab import PatchedLab
from tests.maintenance.pools import patched_pool
from tests.winlab.disagreeing.distortions import blank
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow


@pytest.fixture
def lab():
    return Lab.scenario(CLUSTER)


def back_up_volume(lab, backup):
    lab.engine.change(lab.engine.facts.find(Disk, "vol2"), backup=backup)
    lab.publish()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("name", "table"), [("N1", "machines"), ("N1", "checkpoints"), ("N3", "machines"), ("N3", "volumes")]
)
async def test_only_a_person_drains_without_an_answer(lab, name, table):
    async with controlled(lab) as console:
        await console.read_everything()
        for node in lab.nodes.values():
            node.failing = (table,)
        of_machines = say("backups-unread", nodes=console.id(Node, "N1"))
        why = to_parameter([say("backup-state-unread", names="vol1, vol2") if table == "volumes" else of_machines])
        task = await console.carry_out(PauseNode(console.id(Node, name), needs_proof=True))
        assert task.message == say("backups-unproven", why=why)
        assert not lab.commands.calls
        by_person = PauseNode(console.id(Node, name))
        assert say("drain-may-miss-backups") in drain_effects(console.state, by_person.subject)
        task = await console.carry_out(by_person)
    assert (task.phase, task.message) == (Phase.SUCCEEDED, say("drained-with-unread-backups", why=why))


async def test_an_unattended_run_leaves_a_silent_node_alone(lab):
    async with controlled(lab) as console:
        await console.read_everything()
        lab.nodes["N1"].failing = ("machines",)
        patching = PatchedLab(console, ["N1"], unattended=True, restarts=True)
        await patching.until(lambda: patching.work("N1").has_failed)
        assert patching.work("N1").message.code == "backups-unproven"
    assert not lab.commands.calls


@pytest.mark.thorough_variants
@pytest.mark.parametrize("kind", [StopNode, ShutDownNode, EvictNode])
async def test_only_a_person_stops_a_coordinator_during_a_backup(lab, kind):
    async with controlled(lab) as console:
        lab.run(BACKUP)
        task = await console.carry_out(kind(console.id(Node, "N3"), needs_proof=True))
        assert task.message == say("being-backed-up", names="web")
        assert not lab.commands.calls
        assert (await console.carry_out(kind(console.id(Node, "N3")))).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize("kind", [StopNode, ShutDownNode])
async def test_only_a_person_stops_a_node_while_the_pool_is_unread(kind):
    lab = Lab.scenario(patched_pool.CLUSTER.format("2025"))
    async with controlled(lab) as console:
        await console.read_everything()
        for node in lab.nodes.values():
            node.failing = ("Get-WsfcPool",)
        task = await console.carry_out(kind(console.id(Node, "N4"), needs_proof=True))
        assert task.message.code == "pool-unread"
        assert not lab.commands.calls
        assert (await console.carry_out(kind(console.id(Node, "N4")))).phase is Phase.SUCCEEDED


async def test_a_volume_stays_during_a_backup_that_no_machine_reports(lab):
    async with controlled(lab) as console:
        back_up_volume(lab, Backup.REPORTED)
        task = await console.carry_out(MoveDisk(console.id(Disk, "vol2")))
        assert task.message == say("volume-is-backed-up", names="vol2")
        key = await console.begin(PauseNode(console.id(Node, "N3"), needs_proof=True))
        await console.until(lambda: console.tasks[key][-1].phase is not Phase.RUNNING, step_s=1.0)
        assert console.tasks[key][-1].message == say("waits-for-backup", names="vol2")
        assert not lab.commands.calls
        back_up_volume(lab, Backup.NONE)
        assert (await console.end(key)).phase is Phase.SUCCEEDED


def without_column(_node, _steps, output):
    return (item.replace('"BackupState"', '"Other"') if isinstance(item, str) else item for item in output)


@pytest.mark.parametrize("distortion", [without_column, blank("volumes", "BackupState")])
async def test_a_missing_backup_state_is_no_proof(lab, distortion):
    for node in lab.nodes.values():
        node.distortions = (distortion,)
    async with controlled(lab) as console:
        assert (await console.carry_out(MoveDisk(console.id(Disk, "vol2")))).phase is Phase.FAILED
        assert (await console.carry_out(PauseNode(console.id(Node, "N3"), needs_proof=True))).phase is Phase.FAILED
