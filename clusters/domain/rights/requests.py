"""Decides whether somebody may request a command, with all its answers and all objects that it affects."""

from collections.abc import Collection

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.origins import OF_FORMS, QUESTIONS_OF, action_of
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CLUSTER, Command, SetResource, SetRole
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.rights import permits, reach
from clusters.domain.rights.permits import Rights
from clusters.domain.state import State


def refusal(rights: Rights, command: Command, state: State, tags_of_limits: Collection[str] = ()) -> Message:
    """Return why the command is not permitted, or NOTHING. `tags_of_limits` are all tags that give somebody rights."""
    if isinstance(rights, Tier):
        return permits.refusal(rights, command.name, state, command.subject)
    for choices in _needed_actions(command, state):
        # The reason for an action that the person has says more than that another one is missing.
        held = [name for name in choices if permits.has_action(rights, name)]
        reasons = [_refusal_as(name, rights, command, state) for name in held]
        if all(reasons):
            return reasons[0] if reasons else say("action-not-permitted")
    guarded = reach.changed_tags(command, state) & {tag.casefold() for tag in tags_of_limits}
    return say("tag-gives-rights", tag=min(guarded)) if guarded else NOTHING


def _needed_actions(command: Command, state: State) -> list[list[str]]:
    """Return lists of names. One action of each list must be permitted."""
    rows = [row for row in ACTIONS.values() if row.command is type(command)]
    if isinstance(command, SetRole | SetResource) and command.values:
        # The form *Properties* changes the values of several actions with one command.
        asked = [{name, QUESTIONS_OF.get(name, name)} for name, _ in command.values]
        return [[row.name for row in rows if names & {each.name for each in row.questions}] for names in asked]
    if action := action_of(command, state):
        form = [OF_FORMS[command.name]] if command.name in OF_FORMS else []
        return [[action.name, *form]]
    return [[row.name] for row in rows] or [[]]


def _refusal_as(action: str, rights: Rights, command: Command, state: State) -> Message:
    # A new object is within no limit, also if it gets the name of one that exists.
    subject = CLUSTER if ACTIONS[action].kinds == {CLUSTER.kind} else command.subject
    if reason := permits.refusal(rights, action, state, subject):
        return reason
    needs = reach.needs(command, state)
    return next(
        (need.why for need in needs if permits.refusal(rights, need.action or action, state, need.key)), NOTHING
    )
