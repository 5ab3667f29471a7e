"""How virtual machines are interrupted: by the cluster, and by their own commands."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from clusters.domain.bookings import may_run
from clusters.domain.commands import Command, OfRole
from clusters.domain.impacts.grades import LOSES_DISK, Grade, Treatment, interrupted
from clusters.domain.impacts.of_roles import dependents_of
from clusters.domain.items import Role, key_of
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.dependents import moving_with
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.state import State
from clusters.domain.states import Priority
from clusters.domain.text.name_lists import listed
from clusters.domain.values.impact import Down, RoleInterruption, role_key
from clusters.domain.values.traits import Trait
from vms.domain import commands
from vms.domain.actions.machine_losses import is_drained_live, method_of_drain
from vms.domain.items import OfflineAction, Power, VirtualMachine
from vms.domain.setting_specs import READERS

BY_OFFLINE_ACTION = {
    OfflineAction.SAVE: Down.PAUSED,
    OfflineAction.SHUT_DOWN: Down.SHUT_DOWN,
    OfflineAction.SHUT_DOWN_FORCED: Down.FORCED,
    OfflineAction.TURN_OFF: Down.POWER_CUT,
}
STOPPING_MOVES = {
    MoveMethod.SHUT_DOWN: OfflineAction.SHUT_DOWN,
    MoveMethod.SHUT_DOWN_FORCED: OfflineAction.SHUT_DOWN_FORCED,
    MoveMethod.TURN_OFF: OfflineAction.TURN_OFF,
}
RUNS_SOON = (Power.RUNNING, Power.STARTING, Power.RESTORING)
FROZEN = (Power.PAUSED, Power.PAUSED_CRITICAL)
UNREAD = Grade(Down.UNKNOWN, say("cause-state-unread"))


def grade_of_machine(state: State, role: Role, treatment: Treatment) -> Grade | None:
    machine = state.find(VirtualMachine, role.id)
    # A guest can outlive the failure of its role.
    if not may_run(role) and (machine is None or machine.power not in (*RUNS_SOON, *FROZEN)):
        return None
    if treatment is Treatment.CUT_OFF:
        return Grade(Down.POWER_CUT)
    if treatment is Treatment.SAVED:
        return Grade(Down.PAUSED)
    if machine is None:
        return UNREAD
    if machine.power is Power.PAUSED_CRITICAL:  # without its storage, it can neither be saved nor shut down
        return Grade(Down.POWER_CUT, LOSES_DISK)
    if treatment is Treatment.DRAINED:
        return _by_drain(state, role, machine)
    return _by_offline_action(machine)


def is_saved(state: State, role: Role, is_drained: bool) -> bool:
    grade = grade_of_machine(state, role, Treatment.DRAINED if is_drained else Treatment.TAKEN_OFFLINE)
    return grade is not None and grade.down is Down.PAUSED


def stopped_by_drain(state: State, node: str) -> Message:
    """Return the remark about machines that their own setting lets a drain shut down or turn off, or NOTHING."""
    machines = filter(None, (state.find(VirtualMachine, role.id) for role in state.roles_on(node) if may_run(role)))
    stopped = [machine for machine in machines if machine.default_move in STOPPING_MOVES]
    return say("default-move-stops", roles=listed(stopped)) if stopped else NOTHING


def _by_drain(state: State, role: Role, machine: VirtualMachine) -> Grade | None:
    """A drain waits for a machine that is starting or moving."""
    if machine.power is Power.UNKNOWN:
        return UNREAD
    if Trait.MACHINE_FILES in state.cluster.traits:  # Pacemaker has no quick migration, and also migrates paused guests
        is_live = is_drained_live(state, role) or _migrates_when_settled(state, role)
        return None if is_live else _by_offline_action(machine)
    if machine.default_move in STOPPING_MOVES:
        action = STOPPING_MOVES[machine.default_move]
        return _by_action(machine, action, say("cause-default-move", action=action.name.lower()))
    if machine.power in FROZEN or machine.default_move is MoveMethod.MOVE:
        return _by_offline_action(machine)
    if is_drained_live(state, role):
        return None
    return Grade(Down.PAUSED, _why_quick(state, role, machine))


def _why_quick(state: State, role: Role, machine: VirtualMachine) -> Message:
    if method_of_drain(state, role) is MoveMethod.LIVE:
        return Refusals(state).reason(commands.LiveMigrate, key_of(role))
    if machine.default_move is not None:
        return say("cause-default-is-quick")
    return say("cause-low-priority") if role.priority <= Priority.LOW else say("cause-below-threshold")


def _migrates_when_settled(state: State, role: Role) -> bool:
    """The Pacemaker backend gives these reasons only for a role that is allowed to migrate."""
    return Refusals(state).reason(commands.LiveMigrate, key_of(role)).code in ("role-is-moving", "role-not-running")


def _by_offline_action(machine: VirtualMachine) -> Grade:
    if not machine.is_offline_action_known:
        return Grade(Down.UNKNOWN, say("cause-offline-action-unread"))
    action = machine.offline_action
    return _by_action(machine, action, say("cause-offline-action", action=action.name.lower()))


def _by_action(machine: VirtualMachine, action: OfflineAction, cause: Message) -> Grade:
    """A guest that cannot be asked to shut down is turned off."""
    cannot_be_asked = machine.guest_shutdown is False or machine.power in FROZEN
    if cannot_be_asked and action in (OfflineAction.SHUT_DOWN, OfflineAction.SHUT_DOWN_FORCED):
        return Grade(Down.POWER_CUT, say("cause-guest-cannot-shut-down"))
    return Grade(BY_OFFLINE_ACTION[action], cause)


def with_offline_actions(requested: Sequence[Command], state: State) -> Iterator[VirtualMachine]:
    """Yield the machines whose offline action these commands change, with the new one."""
    for command in requested:
        machine = state.find(VirtualMachine, command.subject.id)
        if machine and isinstance(command, commands.SetOfflineAction):
            yield replace(machine, offline_action=command.action)
        elif machine and isinstance(command, commands.SetMachine):
            with suppress(KeyError, ValueError):  # it is not changed, or the command is refused
                action = READERS["offline_action"](dict(command.values)["offline_action"])
                yield replace(machine, offline_action=action)


def live_migrated(command: commands.LiveMigrate, state: State) -> Iterator[RoleInterruption]:
    """Only the roles that have to follow the machine can be interrupted."""
    if Trait.PLACES_CONTINUOUSLY in state.cluster.traits:
        yield from interrupted(state, moving_with(state, command.role), Treatment.DRAINED)


def quick_migrated(command: commands.QuickMigrate, state: State) -> Iterator[RoleInterruption]:
    return _with_dependents(command, state, Down.PAUSED, is_lost=False)


def saved(command: commands.SaveMachine, state: State) -> Iterator[RoleInterruption]:
    return _with_dependents(command, state, Down.PAUSED, is_lost=True)


def shut_down(command: commands.ShutDownMachine, state: State) -> Iterator[RoleInterruption]:
    return _with_dependents(command, state, Down.FORCED if command.forced else Down.SHUT_DOWN, is_lost=True)


def restarted(command: commands.RestartMachine, state: State) -> Iterator[RoleInterruption]:
    return _with_dependents(command, state, Down.SHUT_DOWN, is_lost=False)


def turned_off(command: OfRole, state: State) -> Iterator[RoleInterruption]:
    return _with_dependents(command, state, Down.POWER_CUT, is_lost=True)


def paused(command: commands.PauseMachine, state: State) -> Iterator[RoleInterruption]:
    return _alone(command, state, Down.PAUSED, is_lost=True)


def reset(command: commands.ResetMachine, state: State) -> Iterator[RoleInterruption]:
    return _alone(command, state, Down.POWER_CUT, is_lost=False)


def checkpointed(command: commands.CreateCheckpoint, state: State) -> Iterator[RoleInterruption]:
    """QEMU pauses the guest while it writes the memory into an internal snapshot."""
    if Trait.MACHINE_FILES in state.cluster.traits:
        yield from _alone(command, state, Down.PAUSED, is_lost=False)


def reverted(command: commands.ApplyCheckpoint, state: State) -> Iterator[RoleInterruption]:
    """The present memory is discarded. Only a checkpoint with memory lets the machine continue."""
    machine = state.find(VirtualMachine, command.role)
    checkpoints = machine.checkpoints if machine else ()
    # Until a checkpoint is chosen in the dialog, it can be any of them.
    possible = [checkpoint for checkpoint in checkpoints if command.checkpoint in ("", checkpoint.id)]
    continues = bool(possible) and all(checkpoint.has_memory for checkpoint in possible)
    return _with_dependents(command, state, Down.POWER_CUT, is_lost=not continues)


def _alone(command: OfRole, state: State, down: Down, *, is_lost: bool) -> Iterator[RoleInterruption]:
    role = state.find(Role, command.role)
    if role and grade_of_machine(state, role, Treatment.CUT_OFF):
        yield RoleInterruption(role_key(role.id), down, is_lost)


def _with_dependents(command: OfRole, state: State, down: Down, *, is_lost: bool) -> Iterator[RoleInterruption]:
    yield from _alone(command, state, down, is_lost=is_lost)
    yield from dependents_of(state, command.role, is_lost=is_lost)
