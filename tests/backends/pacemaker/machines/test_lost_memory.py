"""Operations that must keep the memory of a machine fail if the machine was restarted."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.saved_memory import MAX_OBSERVATIONS, SavedMemoryChecks
from clustermgr.backends.pacemaker.libvirt.domain_stats import read_domstats
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.libvirt.machines import start_time as began
from clustermgr.backends.pacemaker.libvirt.readings.restores import Restores
from clusters.domain.commands import Command, MoveRole, StartRole, StopRole, TakeOffline
from clusters.domain.items import Role
from clusters.domain.operations import Phase, Task
from tests.backends.pacemaker.recordings import recorded_view, text
from vms.domain.commands import QuickMigrate, SaveMachine, ShutDownMachine
from vms.domain.items import Power, VirtualMachine

BOOTED_AT = datetime(2026, 11, 22, 12, tzinfo=UTC)
DONE = {"k": Task(Phase.SUCCEEDED, progress=1.0)}
MemoryCommand = QuickMigrate | SaveMachine | ShutDownMachine


def result_phase(command: MemoryCommand, power: Power, booted: bool) -> Phase:
    checks = SavedMemoryChecks()
    checks.add("k", command)
    machines = {"vm1": VirtualMachine("vm1", "vm1", "vm1", power=power)}
    return checks.with_results(DONE, machines, {"vm1": BOOTED_AT} if booted else {})["k"].phase


@pytest.mark.parametrize(
    ("command", "power", "booted", "phase"),
    [
        (QuickMigrate("vm1"), Power.RUNNING, False, Phase.SUCCEEDED),
        (QuickMigrate("vm1"), Power.RUNNING, True, Phase.FAILED),
        (SaveMachine("vm1"), Power.SAVED, False, Phase.SUCCEEDED),
        (SaveMachine("vm1"), Power.OFF, False, Phase.FAILED),
        (ShutDownMachine("vm1"), Power.OFF, False, Phase.SUCCEEDED),
    ],
)
def test_an_operation_fails_if_the_memory_was_lost(
    command: MemoryCommand, power: Power, booted: bool, phase: Phase
) -> None:
    assert result_phase(command, power, booted) is phase


def test_an_operation_that_has_failed_stays_failed() -> None:
    checks = SavedMemoryChecks()
    checks.add("k", SaveMachine("vm1"))
    for power in (Power.OFF, Power.SAVED):
        tasks = checks.with_results(DONE, {"vm1": VirtualMachine("vm1", "vm1", "vm1", power=power)}, {})
        assert (tasks["k"].phase, tasks["k"].message.code) == (Phase.FAILED, "memory-not-kept")


def test_a_later_shutdown_does_not_change_the_result() -> None:
    checks = SavedMemoryChecks()
    checks.add("k", SaveMachine("vm1"))
    for power in (Power.SAVED, Power.OFF):
        tasks = checks.with_results(DONE, {"vm1": VirtualMachine("vm1", "vm1", "vm1", power=power)}, {})
        assert tasks["k"].phase is Phase.SUCCEEDED


def test_a_live_migration_by_others_is_not_judged() -> None:
    checks = SavedMemoryChecks()
    checks.add_moves(recorded_view("move-under-way"))
    assert checks.with_results(DONE, {}, {"big": BOOTED_AT}) == DONE


def test_the_hypervisor_reports_which_machines_were_migrated() -> None:
    statistics = read_domstats(
        "Domain: 'a'\n  state.state=1\n  state.reason=2\nDomain: 'b'\n  state.state=1\n  state.reason=3\n"
    )
    assert {name: stats.migrated for name, stats in statistics.items()} == {"a": True, "b": False}


def test_the_hypervisor_reports_which_machines_were_booted() -> None:
    statistics = read_domstats(text("healthy.virsh.txt").partition("domstats --nowait\n")[2])
    assert {stats.booted for stats in statistics.values()} == {True}


HEALTHY = recorded_view("healthy")


def move_result(command: Command, power: Power, booted: bool, action: str = "save") -> Phase:
    """Return the result of a command for a machine with this offline action."""
    agent = {"agent": "ocf:console:VirtualMachine", "params": {"config": "/vm1.xml", "offline_action": action}}
    definitions = {**HEALTHY.cib.definitions, "vm1": replace(HEALTHY.cib.definitions["vm1"], **agent)}
    checks = SavedMemoryChecks()
    checks.add("k", command, replace(HEALTHY, cib=replace(HEALTHY.cib, definitions=definitions)))
    machines = {"vm1": VirtualMachine("vm1", "vm1", "vm1", power=power)}
    return checks.with_results(DONE, machines, {"vm1": BOOTED_AT} if booted else {})["k"].phase


@pytest.mark.parametrize(
    ("command", "power", "booted", "action", "phase"),
    [
        (MoveRole("vm1"), Power.RUNNING, True, "save", Phase.FAILED),
        (MoveRole("vm1"), Power.RUNNING, False, "save", Phase.SUCCEEDED),
        (MoveRole("vm1"), Power.RUNNING, True, "shutdown", Phase.SUCCEEDED),
        (StopRole("vm1"), Power.OFF, False, "save", Phase.FAILED),
        (StopRole("vm1"), Power.SAVED, False, "save", Phase.SUCCEEDED),
        (StopRole("vm1"), Power.OFF, False, "turnoff", Phase.SUCCEEDED),
        (TakeOffline("vm1"), Power.OFF, False, "save", Phase.FAILED),
        (StartRole("vm1"), Power.RUNNING, True, "save", Phase.SUCCEEDED),
    ],
)
def test_a_move_with_the_offline_action_save_must_keep_the_memory(
    command: Command, power: Power, booted: bool, action: str, phase: Phase
) -> None:
    assert move_result(command, power, booted, action) is phase


def test_an_operation_continues_until_the_state_of_the_machine_is_known() -> None:
    checks = SavedMemoryChecks()
    checks.add("k", SaveMachine("vm1"))
    for power, phase in ((Power.UNKNOWN, Phase.RUNNING), (Power.OFF, Phase.FAILED), (Power.UNKNOWN, Phase.FAILED)):
        machines = {"vm1": VirtualMachine("vm1", "vm1", "vm1", power=power)}
        assert checks.with_results(DONE, machines, {})["k"].phase is phase


def test_an_operation_ends_if_the_state_of_the_machine_stays_unknown() -> None:
    checks = SavedMemoryChecks()
    checks.add("k", SaveMachine("vm1"))
    machines = {"vm1": VirtualMachine("vm1", "vm1", "vm1", power=Power.UNKNOWN)}
    phases = [checks.with_results(DONE, machines, {})["k"].phase for _ in range(MAX_OBSERVATIONS + 1)]
    assert phases == [Phase.RUNNING] * MAX_OBSERVATIONS + [Phase.SUCCEEDED]


def test_a_machine_that_was_never_stopped_lost_no_memory() -> None:
    """Taking another resource of its group offline does not stop the machine."""
    checks = SavedMemoryChecks()
    checks.add("k", TakeOffline("vm1"), HEALTHY)
    started = began(HEALTHY.cib.definitions["vm1"], "1", HEALTHY)
    machines = {"vm1": VirtualMachine("vm1", "vm1", "vm1", power=Power.RUNNING)}
    assert started
    assert checks.with_results(DONE, machines, {"vm1": started})["k"].phase is Phase.SUCCEEDED


def test_a_restored_machine_is_reported_once_for_each_start() -> None:
    statistics = read_domstats(
        "Domain: 'a'\n  state.state=1\n  state.reason=1\nDomain: 'b'\n  state.state=1\n  state.reason=3\n"
    )
    hosts = {"1": Host(statistics, {}, BOOTED_AT)}
    subjects = [Subject(Role(name, name, owner="1"), None, None, started=BOOTED_AT) for name in "ab"]
    restores = Restores()
    [event] = restores.new_events(subjects, hosts)
    assert (event.code, event.subject.id, event.at) == (18596, "b", BOOTED_AT)
    assert not list(restores.new_events(subjects, hosts))
    assert list(restores.new_events([replace(subjects[1], started=BOOTED_AT + timedelta(hours=1))], hosts))
