"""Decides what the next step of an action test sends to the cluster."""

from collections.abc import Mapping

from clustermgr.connections.domain.action_test import (
    MIGRATIONS,
    REMOVALS,
    ActionStep,
    ActionTest,
    StepKind,
    StepResult,
    StepVerdict,
)
from clustermgr.connections.domain.own_machine import change_refusal, named_like_tests, own_machine
from clusters.domain.commands import Command, MoveRole, StartRole
from clusters.domain.incidents.trials import TEST_PRIORITY
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from vms.domain import admission, commands
from vms.domain.hardware import Firmware
from vms.domain.items import Power, VirtualMachine
from vms.domain.windows import windows_paths as paths
from vms.domain.windows.windows_settings import all_machines

MEMORY_MB = 128
DISK_MB = 1024
COMMANDS: Mapping[StepKind, type] = {
    StepKind.START: StartRole,
    StepKind.LIVE_MIGRATE: commands.LiveMigrate,
    StepKind.QUICK_MIGRATE: commands.QuickMigrate,
    StepKind.MOVE: MoveRole,
    StepKind.TURN_OFF: commands.TurnOffMachine,
    StepKind.DELETE: commands.DeleteMachine,
}
"""The commands that need nothing but the role."""
NOT_NEEDED_IN = {StepKind.START: (Power.RUNNING,), StepKind.TURN_OFF: (Power.OFF, Power.SAVED)}


def begin(name: str, state: State) -> ActionTest:
    """Return a new test on the volume with the most free space."""
    volume = admission.volume_for(state, creation(ActionTest(name)))
    return ActionTest(name, volume.id, paths.MachineFolder(volume.path, name).path) if volume else ActionTest(name)


def creation(test: ActionTest) -> commands.CreateMachine:
    # Generation 1, whose BIOS waits for a key if it finds no operating system.
    return commands.CreateMachine(
        test.machine,
        memory_mb=MEMORY_MB,
        cpus=1,
        size_mb=DISK_MB,
        volume=test.volume,
        priority=TEST_PRIORITY,
        start=False,
        firmware=Firmware.BIOS,
    )


def next_command(test: ActionTest, state: State) -> Command | StepResult | Message:
    """Return the command of the next step, its result if it sends none, or why it cannot begin yet."""
    step = test.step
    machine = own_machine(test, state)
    if not _is_needed(test, machine):
        return StepResult(step, StepVerdict.NOT_NEEDED)
    if test.stopped and step.kind not in REMOVALS:
        return StepResult(step, StepVerdict.NOT_TESTED)
    if step.kind is StepKind.CREATE:
        is_taken = test.machine in dict(named_like_tests(state))
        return say("name-used-in-cluster", name=test.machine) if is_taken else creation(test)
    if step.kind is StepKind.DISCARD:
        return _discard(test, state)
    if machine is None:
        return say("action-test-machine-missing")
    return change_refusal(test, machine) or _on_machine(step, machine)


def _is_needed(test: ActionTest, machine: VirtualMachine | None) -> bool:
    kind = test.step.kind
    if machine and machine.power in NOT_NEEDED_IN.get(kind, ()):
        return False
    if kind is StepKind.DISCARD:
        return test.may_exist and (test.is_unfinished or not test.uuid)
    if kind in REMOVALS and test.is_unfinished:
        return machine is not None
    if kind in REMOVALS:
        was_sent = any(result.step.kind is StepKind.DELETE for result in test.results)
        return test.may_exist and bool(test.uuid) and bool(machine or (kind is StepKind.DELETE and not was_sent))
    return not (kind is StepKind.START and test.stopped)


def _discard(test: ActionTest, state: State) -> Command | Message:
    """The command reads the nodes again. It deletes no role, and nothing outside the marked folder."""
    if test.uuid and any(one.name == test.machine and one.uuid != test.uuid for one in all_machines(state)):
        return say("name-used-in-cluster", name=test.machine)
    return commands.DiscardMachine(test.machine, test.volume)


def _on_machine(step: ActionStep, machine: VirtualMachine) -> Command | Message:
    if step.kind in MIGRATIONS and machine.power is not Power.RUNNING:
        return say("not-running")  # only its owner would change, which proves no migration
    if step.kind in MIGRATIONS and machine.offline_action != step.offline_action:
        return say("action-test-other-offline-action")
    if step.kind in COMMANDS:
        command: Command = COMMANDS[step.kind](machine.id)
        return command
    if step.offline_action is not None:
        return commands.SetOfflineAction(machine.id, step.offline_action)
    if step.kind is StepKind.CHANGE:
        return commands.SetMachine(machine.id, (("memory_mb", str(2 * MEMORY_MB)),))
    sizes = tuple((disk.id, str(2 * DISK_MB)) for disk in machine.disks)
    return commands.SetMachine(machine.id, sizes_mb=sizes) if sizes else say("machine-not-read")
