"""Checks a command before it is stored as an operation, with the same conditions as menus.

The check is necessary because a page may show an older state than that of the cluster.
"""

from clusters.domain.actions.conditions import GONE
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import actions_sending, protections_refusal
from clusters.domain.commands import CLUSTER, Command, role_in
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.versions.features import not_in_version


def refusal(command: Command, context: ActionContext) -> Message:
    """Return why no action allows the command now, or NOTHING."""
    if reason := protections_refusal(context.state, command):
        return reason
    actions = actions_sending(command.name)
    # Some actions exist for roles and for virtual machines. The object no longer exists if neither is found.
    objects = [key for key in _objects_of(command) if any(key.kind in action.kinds for action in actions)]
    # What a command creates is no object yet. The action belongs to the cluster.
    if (
        not objects
        and actions
        and CLUSTER in context.state
        and all(action.kinds == {CLUSTER.kind} for action in actions)
    ):
        objects = [CLUSTER]
    if objects and not any(key in context.state for key in objects):
        return GONE
    in_console = any(action.in_console(command) for action in actions if action.in_console)
    reasons = [
        context.refusals.reason(action.command, key, in_console=in_console)
        or context.guard(action.command, key)
        or action.check(context, key)
        for action in actions
        for key in objects
        if key in context.state and key.kind in action.kinds and action.applies(context.state, key)
    ]
    # A new fault is not an object yet, so only the limits of the cluster can refuse it.
    if not reasons:
        return context.refusals.reason(type(command), command.subject) or not_in_version(context.state, command)
    if all(reasons):
        return reasons[0]
    if reason := not_in_version(context.state, command):
        return reason
    return next(filter(None, (action.refuses(context.state, command) for action in actions)), NOTHING)


def _objects_of(command: Command) -> tuple[Key, ...]:
    """Return the objects that a command is about. A migration is not an object, but its role is."""
    role = role_in(command)
    subject = command.subject
    return (subject,) if not role or subject.kind == "role" else (subject, Key("role", role))
