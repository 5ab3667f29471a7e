"""The risk and the effects of commands. Operations store only the command, and several actions may share its class."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.actions.origins import action_of
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State

DESTROYS_LATER: dict[type, Callable[[Command, State], bool]] = {}
"""By command: whether it makes another action destroy something, and so has that risk. `vms` adds its own."""


def highest_risk(command: Command) -> Risk:
    """Return the highest risk that a command of this class can have."""
    return Risk.DESTROYS if type(command) in DESTROYS_LATER else _risk_of_class(command)


def _risk_of_class(command: Command) -> Risk:
    """Patching a node has no action."""
    return max((row.risk for row in _rows(command)), default=Risk.INTERRUPTS)


def risk_of(command: Command, state: State) -> Risk:
    """Return the risk of the command. If it changes several settings, the one with the highest risk counts."""
    if (destroys_later := DESTROYS_LATER.get(type(command))) and destroys_later(command, state):
        return Risk.DESTROYS
    if action := action_of(command, state):
        return action.risk
    changed = dict(getattr(command, "values", ())).keys()
    risks = [row.risk for row in _rows(command) if changed & {question.name for question in row.questions}]
    return max(risks, default=_risk_of_class(command))


def effects_of(commands: Sequence[Command], state: State) -> tuple[Message, ...]:
    """Return what the commands do, as the dialogs of their actions say it."""
    found = (registry.consequences(action, state, keys) for action, keys in _selections(commands, state))
    return tuple(dict.fromkeys(effect for effects in found for effect in effects))


def refusals_together(commands: Sequence[Command], state: State) -> list[Message]:
    """Return why the commands are not possible together, although each of them may be."""
    return [reason for action, keys in _selections(commands, state) if (reason := action.together(state, keys))]


def _selections(commands: Sequence[Command], state: State) -> Iterator[tuple[Action, list[Key]]]:
    keys = defaultdict[str, list[Key]](list)
    for command in commands:
        action = action_of(command, state)
        if action and command.subject.kind in action.kinds and command.subject in state:
            keys[action.name].append(command.subject)
    return ((registry.ACTIONS[name], selected) for name, selected in keys.items())


def _rows(command: Command) -> list[Action]:
    return [row for row in registry.ACTIONS.values() if row.command is type(command)]
