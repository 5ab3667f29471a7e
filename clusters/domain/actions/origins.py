"""Finds the action that makes a command. Operations store only the command, and several actions may share its class."""

from collections.abc import Sequence

from clusters.domain.actions.definition import Action
from clusters.domain.actions.registry import ACTIONS, actions_sending, spec_of
from clusters.domain.commands import ClearFault, Command, InjectFault, fields_in, setting_text, values_in
from clusters.domain.commands.proof import without_conditions
from clusters.domain.state import State


def action_of(command: Command, state: State) -> Action | None:
    """Return the action, or None if no single one makes this command, as for the form *Properties* of a role."""
    if isinstance(command, InjectFault):
        return ACTIONS[f"break-{command.fault.type}"]
    if isinstance(command, ClearFault):
        return ACTIONS["heal" if command.type else "heal-all"]
    actions = actions_sending(command.name)
    if len(actions) == 1:
        return actions[0]
    plain = without_conditions(command)
    answers = _answers(plain)
    matching = [action for action in actions if _makes(action, plain, answers)]
    # Roles and virtual machines have different actions for the same command.
    applying = [action for action in matching if action.applies(state, command.subject)]
    return next(iter(applying or matching or [action for action in actions if action.is_form]), None)


def possible_origins(command: Command, state: State) -> Sequence[Action]:
    """Return the action that makes the command or, without a single one, all that send such commands."""
    action = action_of(command, state)
    return (action,) if action else actions_sending(command.name)


def destroys(command: Command, state: State) -> bool:
    """Return whether the command belongs to an action that destroys something, or may belong to one."""
    return any(action.wants_name for action in possible_origins(command, state))


def _answers(command: Command) -> dict[str, str]:
    texts = {name: setting_text(value) for name, value in fields_in(command).items()}
    answers = {name: text for name, text in texts.items() if text} | dict(values_in(command))
    asked_as = spec_of(command).asked_as
    return answers | {asked_as[name]: text for name, text in answers.items() if name in asked_as}


def _makes(action: Action, command: Command, answers: dict[str, str]) -> bool:
    try:
        return action.make(command.subject, answers) == command
    except KeyError, ValueError:
        return False
