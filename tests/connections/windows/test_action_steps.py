"""The policy of the action test."""

from dataclasses import replace

import pytest

from clustermgr.connections.domain.action_test import STEPS, ActionStep, ActionTest, StepKind, StepResult, StepVerdict
from clustermgr.connections.domain.step_commands import next_command
from clustermgr.connections.domain.step_results import (
    after_operation,
    command_proofs,
    proofs,
    remains,
    stop,
    with_result,
)
from clusters.domain.commands import Command
from clusters.domain.incidents.conditions.problems import role_problems
from clusters.domain.items import ClusterInfo, Role, key_of
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Status
from clusters.domain.state import State
from clusters.domain.states import Priority, RoleState, RoleType
from vms.domain.hardware import NetworkAdapter, VirtualDisk
from vms.domain.items import Power, VirtualMachine

NAME = "selftest-0123456789ab"
FOLDER = f"C:\\ClusterStorage\\Volume1\\{NAME}"
DISK = VirtualDisk("disk", NAME, path=f"{FOLDER}\\{NAME}.vhdx")
MACHINE = VirtualMachine("role", NAME, "role", "own", Power.RUNNING, disks=(DISK,))
TEST = ActionTest(NAME, "volume", FOLDER, uuid="own", may_exist=True)


def state_with(item):
    return State().with_changes([(key_of(item), item)])


def test_a_cancellation_at_each_step_only_removes_the_machine():
    for place in range(1, STEPS.index(ActionStep(StepKind.DELETE))):
        test, machine, sent = stop(replace(TEST, waiting=STEPS[place:]), say("action-test-cancelled")), MACHINE, []
        while not test.has_ended:
            wanted = next_command(test, state_with(machine))
            if isinstance(wanted, StepResult):
                test = with_result(test, wanted)
            else:
                sent.append(wanted.name)
                test, machine = after_operation(test, Status.SUCCEEDED, NOTHING), replace(machine, power=Power.OFF)
        assert (sent, remains(test)) == (["turn-off-vm", "delete-vm"], NOTHING)


@pytest.mark.parametrize(
    "change",
    [
        {"uuid": "another"},
        {"uuid": ""},
        {"name": "shop"},
        {"disks": (DISK, DISK)},
        {"disks": (replace(DISK, path="C:\\ClusterStorage\\Volume1\\shop\\data.vhdx"),)},
        {"adapters": (NetworkAdapter("adapter", "LAN"),)},
        {"dvd": "setup.iso"},
        {"is_hardware_known": False},
    ],
)
def test_no_step_touches_a_machine_that_somebody_may_use(change):
    state = state_with(replace(MACHINE, **change))
    assert not any(isinstance(next_command(replace(TEST, waiting=(step,)), state), Command) for step in STEPS[1:])


def test_an_unfinished_creation_does_not_discard_another_machine_of_its_name():
    test = replace(TEST, waiting=(ActionStep(StepKind.DISCARD),), is_unfinished=True)
    assert isinstance(next_command(test, State()), Command)
    assert next_command(test, state_with(replace(MACHINE, uuid="another"))).code == "name-used-in-cluster"


@pytest.mark.parametrize(("resize", "proof"), [("passed", True), ("failed", False), ("not-tested", None)])
def test_settings_are_proven_by_both_changes(resize, proof):
    verdicts = {StepKind.CHANGE: StepVerdict.PASSED, StepKind.RESIZE: StepVerdict(resize)}
    results = [StepResult(ActionStep(kind), verdict) for kind, verdict in verdicts.items()]
    assert command_proofs(results).get(StepKind.CHANGE) is proof


def test_a_name_in_use_is_not_created():
    assert next_command(ActionTest(NAME), state_with(MACHINE)).code == "name-used-in-cluster"


def test_a_machine_that_is_off_proves_no_migration():
    test = replace(TEST, waiting=(ActionStep(StepKind.LIVE_MIGRATE, MACHINE.offline_action),))
    assert next_command(test, state_with(replace(MACHINE, power=Power.OFF))).code == "not-running"


@pytest.mark.parametrize("status", [Status.SUCCEEDED, Status.FAILED])
def test_a_shutdown_without_a_guest_proves_nothing(status):
    test = replace(TEST, waiting=tuple(step for step in STEPS if step.needs_guest))
    results = after_operation(test, status, NOTHING).results
    assert (results[0].verdict, proofs(results)) == (StepVerdict.INCONCLUSIVE, {})


def test_a_deletion_that_keeps_files_names_them():
    test = replace(TEST, waiting=(ActionStep(StepKind.DELETE),))
    ended = after_operation(test, Status.SUCCEEDED, say("hyperv-files-kept", files="kept.vhdx"))
    assert "kept.vhdx" in dict(remains(ended).params)["why"]


@pytest.mark.parametrize(("name", "count"), [(NAME, 0), ("selftest-web", 1)])
def test_only_a_test_machine_fails_without_an_incident(name, count):
    role = Role("role", name, RoleType.VIRTUAL_MACHINE, state=RoleState.FAILED, priority=Priority.LOW)
    assert len(list(role_problems(role, state_with(ClusterInfo("self", "hv", has_quorum=True))))) == count


@pytest.mark.parametrize(("code", "verdict"), [("not-safe", StepVerdict.NOT_TESTED), ("timeout", StepVerdict.FAILED)])
def test_a_step_that_was_not_safe_proves_nothing(code, verdict):
    test = replace(TEST, waiting=(ActionStep(StepKind.LIVE_MIGRATE),))
    (result,) = after_operation(test, Status.FAILED, say(code)).results
    assert (result.verdict, result.message.code) == (verdict, code)
