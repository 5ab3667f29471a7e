"""The risk and the effects of commands. Operations store only the command, and several actions may share its class."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from clusters.domain.actions import registry, side_effects
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.actions.field_effects import CommandEffect
from clusters.domain.actions.origins import action_of
from clusters.domain.commands import Command, values_in
from clusters.domain.editing.weakening import weakenings
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State

NAMES = "names"
"""The parameter with the roles that an effect is about."""


def risk_of(command: Command, state: State) -> Risk:
    """Return the risk of the command in this state: the declared one, or that of its content if that is higher.

    Dialogs, permissions and approval decide by it.
    """
    return max((declared_risk(command, state), *(effect.risk for effect in side_effects.effects(command, state))))


def immediate_risk(command: Command, state: State) -> Risk:
    """Return the risk without what a stored setting makes other actions do later."""
    return max((declared_risk(command, state), *(effect.risk for effect in _immediate([command], state))))


def risk_for_tokens(command: Command, state: State) -> Risk:
    """Return the risk that decides which scope a token needs to approve the command."""
    later = (effect.risk for effect in side_effects.effects(command, state) if effect.is_later)
    return max((declared_risk(command, state), *later))


def declared_risk(command: Command, state: State) -> Risk:
    """Return the risk of the command's action. If it changes several settings, the highest one counts."""
    if action := action_of(command, state):
        return action.risk
    changed = dict(values_in(command)).keys()
    risks = [row.risk for row in _rows(command) if changed & {question.name for question in row.questions}]
    return max(risks, default=_risk_of_class(command))


def highest_risk(command: Command) -> Risk:
    """Return a risk that no command of this class exceeds."""
    return Risk.DESTROYS if side_effects.has_finders(type(command)) else _risk_of_class(command)


def effects_of(commands: Sequence[Command], state: State) -> tuple[Message, ...]:
    """Return what the commands do: the effects of their content first, then those that their dialogs always name."""
    usual = (registry.consequences(action, state, keys) for action, keys in _selections(commands, state))
    return tuple(dict.fromkeys((*content_effects(commands, state), *(effect for found in usual for effect in found))))


def content_effects(commands: Sequence[Command], state: State) -> tuple[Message, ...]:
    """Return what the commands do because of their content and the state, and what the cluster then survives less."""
    effects = (effect for command in commands for effect in side_effects.effects(command, state))
    return (*_joined(effects), *weakenings(commands, state))


def immediate_effects(commands: Sequence[Command], state: State) -> tuple[Message, ...]:
    """Return the same, without what a stored setting makes other actions do later."""
    return (*_joined(_immediate(commands, state)), *weakenings(commands, state))


def later_effects(commands: Sequence[Command], state: State) -> tuple[Message, ...]:
    """Return only what the stored settings make other actions do later."""
    return _joined(effect for one in commands for effect in side_effects.effects(one, state) if effect.is_later)


def effects_beyond(command: Command, state: State, risk: int, immediate: int) -> tuple[Message, ...]:
    """Return the effects that exceed earlier results of `risk_of` and `immediate_risk`.

    Both count, so that a setting that destroys later does not cover an interruption now.
    """
    effects = side_effects.effects(command, state)
    return _joined(effect for effect in effects if effect.risk > (risk if effect.is_later else immediate))


def _immediate(commands: Sequence[Command], state: State) -> Iterator[CommandEffect]:
    return (effect for one in commands for effect in side_effects.effects(one, state) if not effect.is_later)


def _joined(effects: Iterable[CommandEffect]) -> tuple[Message, ...]:
    """Return the messages, the worst first. Those that differ only in their roles become one."""
    names = defaultdict[Message, set[str]](set)
    for effect in sorted(effects, key=lambda effect: -effect.risk):
        params = dict(effect.message.params)
        name = params.pop(NAMES, "")
        names[Message(effect.message.code, tuple(params.items()))].add(name)
    return tuple(_with_names(message, ", ".join(sorted(found))) for message, found in names.items())


def _with_names(message: Message, names: str) -> Message:
    return replace(message, params=tuple(sorted((*message.params, (NAMES, names))))) if names else message


def _risk_of_class(command: Command) -> Risk:
    """Patching a node has no action."""
    return max((row.risk for row in _rows(command)), default=Risk.INTERRUPTS)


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
