"""The state of a cluster after a bulk edit of settings, as far as that decides how many nodes it can lose."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from clusters.domain.commands import Command, SetRole
from clusters.domain.commands.role_settings import ROLE_SETTINGS
from clusters.domain.editing.weakening import changed_items
from clusters.domain.items import Role, key_of
from clusters.domain.state import State
from vms.domain.commands import SetMachine
from vms.domain.items import VirtualMachine
from vms.domain.settings import immediate_values

PLACING = ("priority", "preferred_owners")


def state_after(commands: Sequence[Command], state: State) -> State | None:
    """Return None if the commands change nothing of that.

    `changed_items` has only what can weaken a cluster. A preview also counts the memory that is freed at once, and
    the settings that decide which role goes where.
    """
    changed = {key_of(item): item for item in changed_items(commands, state)}
    for command in commands:
        role = changed.get(command.subject) or state.get(command.subject)
        if not isinstance(command, SetRole | SetMachine) or not isinstance(role, Role):
            continue
        values: dict[str, Any] = {
            name: ROLE_SETTINGS[name].kind.read(text) for name, text in command.values if name in PLACING
        }
        if isinstance(command, SetMachine) and (memory_mb := _memory_at_once(command, state)):
            values["memory_mb"] = memory_mb
        if values:
            changed[command.subject] = replace(role, **values)
    return state.with_changes(changed.items()) if changed else None


def frees_memory_later(commands: Sequence[Command], state: State) -> bool:
    """Return whether a machine gets less memory only at its next start."""
    for command in commands:
        role = state.find(Role, command.subject.id)
        if role is None or not isinstance(command, SetMachine):
            continue
        memory_mb = int(dict(command.values).get("memory_mb", role.known_memory_mb))
        if memory_mb < role.known_memory_mb and not _memory_at_once(command, state):
            return True
    return False


def _memory_at_once(command: SetMachine, state: State) -> int | None:
    machine = state.find(VirtualMachine, command.role)
    if machine is None or "memory_mb" not in dict(command.values):
        return None
    return immediate_values(state, machine, command.values).get("memory_mb")
