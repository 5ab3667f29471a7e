"""Backups in the simulator: limits of the wait, backups that begin in the middle, copies and dialogs."""

import pytest

from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.forecast import forecast
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import parse
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import (
    InjectFault,
    MoveDisk,
    MoveRole,
    PauseNode,
    ResumeNode,
    SetResource,
    StopNode,
    StopRole,
)
from clusters.domain.faults import Fault, FaultType
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.verdicts.of_commands import verdict_on
from vms.domain.balancing import movable
from vms.domain.commands import EvacuateVolume, LiveMigrate, MoveStorage, SetOfflineAction, ShutDownMachine
from vms.domain.items import OfflineAction, VirtualMachine
from vms.domain.offline import LOCKED_GUEST

CLUSTER = """cluster profile=2025 nodes=3 witness=share AutoBalancerMode=0
csv vol1 on=N3
csv vol2 on=N3
vm a on=N1 memory=8g csv=vol1 priority=high
vm b on=N1 memory=8g csv=vol1 priority=high
vm web on=N1 memory=4g csv=vol1
----
ok
"""
ONLY_N1 = (("possible_owners", "N1"),)
WAITING = [PauseNode("N1"), PauseNode("N3"), MoveStorage("web", "vol2"), EvacuateVolume("vol1")]


@pytest.fixture
def engine():
    return runner.set_up(runner.Progress(VIRTUAL_MACHINES, VOCABULARY), parse(CLUSTER).blocks[0].lines)


def back_up(engine, minutes):
    engine.submit("backup", InjectFault(Fault(FaultType.BACKUP, "web", (("minutes", str(minutes)),))))


def task_after(engine, minutes):
    engine.run_until(engine.now + minutes * 60_000)
    return engine.tasks["task"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("command", WAITING, ids=repr)
def test_the_wait_names_the_machine_survives_a_restart_and_has_a_limit(engine, command):
    back_up(engine, 600)
    assert say("will-wait-for-backup", names="web", hours=2) in Assessment([command], engine.state()).effects
    engine.submit("task", command)
    assert task_after(engine, 10).message == say("waits-for-backup", names="web")
    restored = checkpoint.restore(checkpoint.save(engine), VIRTUAL_MACHINES)
    assert [task_after(restored, minutes).phase for minutes in (105, 15)] == [Phase.WAITING, Phase.FAILED]
    engine.cancel("task")
    assert task_after(engine, 1).phase is Phase.CANCELLED


@pytest.mark.parametrize("is_resumed", [False, True])
def test_a_drain_waits_for_a_backup_that_begins_in_the_middle(engine, is_resumed):
    engine.submit("task", PauseNode("N1"))
    back_up(engine, 10)
    assert task_after(engine, 5).phase is Phase.WAITING
    assert list(engine.facts.role_ids_on("N1")) == ["web"]
    if is_resumed:
        engine.submit("resume", ResumeNode("N1"))
    assert task_after(engine, 10).phase is (Phase.CANCELLED if is_resumed else Phase.SUCCEEDED)
    assert (engine.facts.role("web").owner == "N1") == is_resumed


def test_a_backup_does_not_fail_the_failback(engine):
    engine.submit("drain", PauseNode("N1"))
    engine.run_until(engine.now + 300_000)
    back_up(engine, 60)
    engine.submit("task", ResumeNode("N1"))
    task = task_after(engine, 5)
    assert (task.phase, task.message) == (Phase.SUCCEEDED, say("stays-during-backup", names="web"))


def test_only_a_drain_is_safe_during_a_backup(engine):
    back_up(engine, 10)
    commands = PauseNode("N1"), StopNode("N1"), StopNode("N3"), LiveMigrate("web")
    assert [verdict_on(engine.state(), [command]).answer for command in commands] == ["yes", "no", "no", "no"]
    engine.submit("task", MoveDisk("vol1"))
    assert task_after(engine, 0).message.code == "volume-is-backed-up"


def test_a_presumed_backup_keeps_the_balancer_away_but_not_a_person(engine):
    engine.submit("backup", InjectFault(Fault(FaultType.BACKUP_LEFTOVER, "web", (("hours", "1"),))))
    assert not movable(ActionContext(engine.state()))(engine.facts.role("web"))
    assert say("backup-can-fail", names="web") in Assessment([LiveMigrate("web")], engine.state()).effects
    engine.submit("task", LiveMigrate("web"))
    assert task_after(engine, 1).phase is Phase.SUCCEEDED


def test_the_forecast_of_a_drain_promises_no_duration(engine):
    back_up(engine, 600)
    answer = forecast(engine, [PauseNode("N1")])
    assert not answer.messages
    assert not answer.state.roles_on("N1")


def test_the_backup_in_a_copy_ends(engine):
    back_up(engine, 10)
    copy = engine_from_state(engine.state(), engine.moment(), VIRTUAL_MACHINES)
    assert len(copy.facts.find(VirtualMachine, "web").checkpoints) == 1
    copy.submit("task", PauseNode("N1"))
    assert [task_after(copy, minutes).phase for minutes in (5, 10)] == [Phase.WAITING, Phase.SUCCEEDED]
    assert not copy.facts.find(VirtualMachine, "web").checkpoints


def test_only_the_offline_action_turns_off_a_locked_guest(engine):
    engine.submit("task", SetOfflineAction("web", OfflineAction.SHUT_DOWN))
    commands = MoveRole("web"), StopRole("web"), ShutDownMachine("web"), LiveMigrate("web"), MoveRole("a")
    assert [command for command in commands if LOCKED_GUEST in Assessment([command], engine.state()).effects] == [
        *commands[:2]
    ]


@pytest.mark.parametrize("is_new", [True, False])
def test_only_a_risk_that_arises_during_the_wait_stops_a_drain(engine, is_new):
    back_up(engine, 1)
    steps = [("task", PauseNode("N1")), ("pin", SetResource(engine.facts.resources_of("a")[0].id, ONLY_N1))]
    for key, command in steps if is_new else reversed(steps):
        engine.submit(key, command)
    assert (task_after(engine, 2).message.code == "drain-has-new-risks") is is_new
    assert engine.facts.node("N1").paused is not is_new
