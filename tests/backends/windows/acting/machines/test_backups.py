"""Backups on Windows. The lab announces none, and would let each call through: only a fresh read can find them."""

from datetime import timedelta

import pytest

from clusters.domain.commands import MoveDisk, PauseNode, ResumeNode, ShutDownNode
from clusters.domain.items import Disk, Node, Role
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.placement import backups
from clusters.domain.values.backups import Backup
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.lab import Lab
from vms.domain.commands import (
    ApplyCheckpoint,
    DeleteCheckpoint,
    DeleteMachine,
    EvacuateVolume,
    LiveMigrate,
    MoveStorage,
)
from vms.domain.hardware import Checkpoint, CheckpointType
from vms.domain.items import VirtualMachine

pytestmark = pytest.mark.slow

CLUSTER = """cluster profile=2025 nodes=3 witness=share AutoBalancerMode=0
csv vol1 on=N3
csv vol2 on=N3
vm web on=N1 memory=1g csv=vol1
----
ok
"""
BACKUP = "fail backup web minutes=600"
COMMANDS = {
    "drain": lambda console: PauseNode(console.id(Node, "N1")),
    "drain of the coordinator": lambda console: PauseNode(console.id(Node, "N3")),
    "storage": lambda console: MoveStorage(console.id(Role, "web"), console.id(Disk, "vol2")),
    "evacuation": lambda console: EvacuateVolume(console.id(Disk, "vol1")),
    "shutdown": lambda console: ShutDownNode(console.id(Node, "N1")),
    "volume": lambda console: MoveDisk(console.id(Disk, "vol1")),
    "migration": lambda console: LiveMigrate(console.id(Role, "web")),
    "machine": lambda console: DeleteMachine(console.id(Role, "web")),
    "apply": lambda console: ApplyCheckpoint(console.id(Role, "web"), first(console).id),
    "delete": lambda console: DeleteCheckpoint(console.id(Role, "web"), first(console).id, with_later=True),
}


@pytest.fixture
def lab():
    return Lab.scenario(CLUSTER)


def first(console):
    return console.find(VirtualMachine, "web").checkpoints[0]


async def waiting(console, name):
    key = await console.begin(COMMANDS[name](console))
    await console.until(lambda: console.tasks[key][-1].phase is not Phase.RUNNING, step_s=1.0)
    assert console.tasks[key][-1].message == say("waits-for-backup", names="web")
    return key


def back_up_before(console, is_due):
    def wire(moment, node, steps):
        if moment == "before" and any(is_due(*step) for step in steps):
            console.wire = lambda *call: None
            console.lab.run(BACKUP)

    console.wire = wire


def reads_node(name, parameters):
    """The gate for files does this, long after the first read of the machine."""
    return name == "Get-WsfcMachine" and not parameters.get("Id")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("name", "is_reported"),
    [("drain", True), ("drain", False), ("drain of the coordinator", True), ("storage", False), ("evacuation", True)],
)
async def test_work_waits_for_a_backup_also_after_a_restart(lab, name, is_reported):
    if not is_reported:
        disagree(lab, "backup-status")
    async with controlled(lab) as console:
        lab.run(BACKUP)
        key = await waiting(console, name)
        assert console.find(Role, "web").backup is (Backup.REPORTED if is_reported else Backup.PRESUMED)
        await console.restart()
        await console.read_everything()
        assert not lab.commands.calls
        lab.run("heal")
        await console.read_everything()
        assert (await console.end(key)).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("name", "is_due", "cmdlet", "calls"),
    [
        ("drain", lambda name, _: name == "Suspend-ClusterNode", "Suspend-ClusterNode", 2),
        ("storage", reads_node, "Move-VMStorage", 1),
    ],
)
async def test_a_backup_begins_in_the_middle(name, is_due, cmdlet, calls):
    lab = Lab.scenario(CLUSTER.replace("----", "vm other on=N1 memory=1g csv=vol2\n----"))
    async with controlled(lab) as console:
        back_up_before(console, is_due)
        key = await waiting(console, name)
        await console.restart()
        lab.run("heal")
        assert (await console.end(key)).phase is Phase.SUCCEEDED
    assert lab.commands.count(cmdlet) == calls


async def test_the_wait_can_be_cancelled_and_has_a_limit(lab, monkeypatch):
    async with controlled(lab) as console:
        back_up_before(console, lambda name, _: name == "Suspend-ClusterNode")
        key = await waiting(console, "drain")
        await console.backend.cancel(key)
        assert (await console.end(key)).phase is Phase.CANCELLED
        monkeypatch.setattr(backups, "MAX_WAIT", timedelta(0))
        assert (await console.carry_out(COMMANDS["drain"](console))).message.code == "backup-lasts-too-long"
    assert len(lab.commands.calls) == 1


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", ["shutdown", "volume", "migration", "machine", "apply", "delete"])
async def test_a_backup_that_the_console_has_not_seen_refuses(lab, name):
    lab.run("checkpoint web name=mine" + "\nturn-off web\nsettle" * (name == "machine"))
    async with controlled(lab) as console:
        if name in ("delete", "machine"):
            back_up_before(console, reads_node)
        else:
            lab.run(BACKUP)
        task = await console.carry_out(COMMANDS[name](console))
    assert task.message == say("volume-is-backed-up" if name == "volume" else "being-backed-up", names="web")
    assert len(lab.commands.calls) == lab.commands.count("Start-ClusterResource")  # of its configuration, to read it


@pytest.mark.thorough_variants
@pytest.mark.parametrize("failing", ["Get-WsfcSnapshot", "machines"])
async def test_a_volume_moves_only_after_the_nodes_of_its_machines_have_answered(lab, failing):
    lab.run("live-migrate web to=N2\nsettle")
    async with controlled(lab) as console:
        lab.nodes["N2"].failing = (failing,)
        task = await console.carry_out(COMMANDS["volume"](console))
        assert task.message == say("volume-backups-unread", nodes=console.id(Node, "N2"))
        assert not lab.commands.calls
        lab.nodes["N2"].failing = ()
        assert (await console.carry_out(COMMANDS["volume"](console))).phase is Phase.SUCCEEDED


async def test_a_leftover_can_be_deleted_when_it_is_old_but_never_applied(lab):
    lab.run("fail backup-leftover web hours=11")
    async with controlled(lab) as console:
        assert first(console).type is CheckpointType.RECOVERY
        assert (await console.carry_out(COMMANDS["delete"](console))).message.code == "being-backed-up"
        lab.advance(3700)
        assert (await console.carry_out(COMMANDS["apply"](console))).message.code == "checkpoint-of-program"
        assert (await console.carry_out(COMMANDS["delete"](console))).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("kind", "phase"), [("unknown", Phase.SUCCEEDED), ("replica", Phase.FAILED)])
async def test_the_type_decides(lab, kind, phase):
    checkpoint = Checkpoint("one", "one", created_at=lab.engine.moment(), type=CheckpointType(kind))
    lab.engine.change(lab.engine.facts.find(VirtualMachine, "web"), checkpoints=(checkpoint,))
    lab.publish()
    async with controlled(lab) as console:
        assert first(console).type == kind
        assert (await console.carry_out(COMMANDS["delete"](console))).phase is phase


async def test_a_backup_does_not_fail_the_failback(lab):
    async with controlled(lab) as console:
        await console.carry_out(COMMANDS["drain"](console))
        lab.run(BACKUP)
        await console.read_everything()
        task = await console.carry_out(ResumeNode(console.id(Node, "N1")))
    assert (task.phase, task.message) == (Phase.SUCCEEDED, say("stays-during-backup", names="web"))


async def test_a_drain_is_judged_again_after_the_wait():
    lab = Lab.scenario(CLUSTER.replace("csv vol1", "node N3 memory=8g\ncsv vol1").replace("memory=1g", "memory=16g"))
    async with controlled(lab) as console:
        await console.read_everything()
        lab.run(BACKUP)
        key = await waiting(console, "drain")
        await console.restart()
        await console.read_everything()
        lab.run("pause N2\nheal")
        assert (await console.end(key)).message.code == "drain-has-new-risks"
    assert not lab.commands.calls
