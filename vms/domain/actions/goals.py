"""Decides whether a virtual machine is already as a command would make it."""

from collections.abc import Callable

from clusters.domain.commands import Command, setting_text
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.text.name_lists import split_names
from vms.domain import commands
from vms.domain.items import Power, VirtualMachine
from vms.domain.volumes import volumes_of


def is_held(state: State, role: str) -> bool:
    """The role of a paused machine is online, too."""
    machine = state.find(VirtualMachine, role)
    return machine is not None and machine.power is not Power.RUNNING


def is_stopped(power: Power) -> Callable[[State, Command], bool]:
    """Return the goal that the machine stays in this state. A failed one is off, but the cluster starts it again."""

    def goal(state: State, command: Command) -> bool:
        role = state.find(Role, command.subject.id)
        machine = state.find(VirtualMachine, command.subject.id)
        return bool(role and machine and role.state is RoleState.OFFLINE and machine.power is power)

    return goal


def has_settings(machine: VirtualMachine, command: commands.SetMachine) -> bool:
    if command != commands.SetMachine(command.role, command.values):
        return False
    return all(_has_setting(machine, name, text) for name, text in command.values)


def _has_setting(machine: VirtualMachine, name: str, text: str) -> bool:
    """A value that waits for the next start counts instead of the present one."""
    present = machine.setting(name) if hasattr(machine, name) else None
    is_unread = name == "protected_network" and not machine.is_hardware_known
    is_unread |= name == "offline_action" and not machine.is_offline_action_known
    if present is None or is_unread or name in dict(machine.drift):
        return False
    stored = dict(machine.pending).get(name, setting_text(present))
    return set(split_names(stored)) == set(split_names(text)) if name == "tags" else stored == text


def is_on_volume(machine: VirtualMachine, command: commands.MoveStorage) -> bool:
    return machine.is_hardware_known and volumes_of(machine) == {command.volume}
