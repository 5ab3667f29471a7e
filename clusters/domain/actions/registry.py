"""All actions, and which of them are possible on selected objects now.

Menus, dialogs and the check of a request use the same functions. `vms` adds its own actions at the start.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from clusters.domain import protections
from clusters.domain.actions import (
    cluster,
    cluster_identity,
    disks,
    faults,
    networks,
    nodes,
    permits,
    placement,
    reports,
    role_configuration,
    roles,
    start_sets,
    storage,
    updating,
    upkeep,
)
from clusters.domain.actions.conditions import GONE
from clusters.domain.actions.definition import Action, ActionContext, CommandSpec, Group, covered
from clusters.domain.actions.node_stops import CLUSTER_STOPS
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.questions import Unanswered
from clusters.domain.commands import Command, PatchNode, RestartOfRole
from clusters.domain.impacts import of_nodes
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.placement.dependents import members_of
from clusters.domain.state import State
from clusters.domain.values.registries import Registration, Registry
from clusters.domain.versions.features import missing_feature


def by_name(*actions: Action) -> dict[str, Action]:
    """Return these actions as entries of `ACTIONS`. Raises ValueError if two have the same name."""
    named: dict[str, Action] = {}
    for action in actions:
        if named.setdefault(action.name, action) is not action:
            raise ValueError(f"two actions are called {action.name}")
    return named


ACTIONS = Registry(by_name(
    *nodes.ACTIONS, *roles.ACTIONS, *storage.ACTIONS, *cluster.ACTIONS, *networks.ACTIONS, *placement.ACTIONS,
    *start_sets.ACTIONS, *role_configuration.ACTIONS, *upkeep.ACTIONS, *faults.ACTIONS, *disks.ACTIONS,
    *cluster_identity.ACTIONS, *reports.ACTIONS, *updating.ACTIONS,
))  # fmt: skip
"""All actions by name."""


PATCH_NODE = CommandSpec(
    PatchNode, side_effects=covered("node return_minutes not_after"), interrupts=of_nodes.left, deletes=None
)
"""The only command without an action. Patching runs request it."""


def register_actions(*actions: Action) -> tuple[Registration, ...]:
    """Return the registration of these actions."""
    return ACTIONS.register_unique(by_name(*actions)), Registration(actions_sending.cache_clear)


@cache
def actions_sending(command: str) -> tuple[Action, ...]:
    """Return the actions that send the command with this name."""
    return tuple(action for action in ACTIONS.values() if action.command.name == command)


def spec_named(command: str) -> CommandSpec[Any] | None:
    """Return the spec for the name that an operation has stored. Not every operation has a command."""
    if actions := actions_sending(command):
        return actions[0].sends
    return PATCH_NODE if command == PatchNode.name else None


def spec_of(command: Command | type[Command]) -> CommandSpec[Any]:
    """Return the spec of the command. Raises LookupError if no action sends it."""
    if spec := spec_named(command.name):
        return spec
    raise LookupError(f"no action sends {command.name}")


def commands() -> tuple[tuple[type, str], ...]:
    """Return the classes of all commands that the console sends to clusters, each with the kind of object."""
    sent = (action for action in ACTIONS.values() if not issubclass(action.command, RestartOfRole))
    of_actions = ((action.command, kind) for action in sent for kind in sorted(action.kinds))
    return tuple(dict.fromkeys((*of_actions, (PatchNode, "node"))))


def protections_refusal(state: State, command: Command) -> Message:
    """Return which protection forbids the command, or NOTHING."""
    if not protections.has_protections(state) or (deletes := spec_of(command).deletes) is None:
        return NOTHING
    return protections.refusal(state, command.subject, deletes(state, command))


@dataclass(frozen=True, slots=True)
class OfferedAction:
    """A menu entry: the action, the objects on which it is possible, and why not on the others."""

    action: Action
    accepts: tuple[Key, ...]
    refuses: tuple[tuple[Key, Message], ...]

    @property
    def refusal(self) -> Message:
        """Return the first reason if the action is possible on no object, else NOTHING."""
        return NOTHING if self.accepts or not self.refuses else self.refuses[0][1]


OBSERVED = frozenset({"node", "role", "vm", "resource", "disk", "network", "rule", "set"})
"""Kinds of objects that may disappear while a page still shows them."""


def check_action(action: Action, state: State, keys: Sequence[Key], rights: Rights) -> OfferedAction:
    """Check one action for many objects. Much faster than one call for each object."""
    return _entry(action, ActionContext(state), keys, rights)


def menu(state: State, keys: Sequence[Key], rights: Rights) -> tuple[OfferedAction, ...]:
    """Return the menu of the selected objects, in FCM's order. Impossible actions keep their place, with a reason."""
    context = ActionContext(state)
    actions = [action for action in shared_actions(state, keys) if action.group is not Group.BREAK]
    return tuple(_entry(action, context, keys, rights) for action in actions)


def menu_of_some(state: State, keys: Sequence[Key], rights: Rights) -> tuple[OfferedAction, ...]:
    """Return the actions that only some of the objects have, each checked for those. `menu` has the others."""
    context = ActionContext(state)
    kinds = {key.kind for key in keys}
    entries = []
    for action in sorted(ACTIONS.values(), key=lambda action: (action.group, action.place)):
        if len(keys) > 1 and kinds <= action.kinds and action.group is not Group.BREAK:
            some = applicable(action, state, keys)
            if 0 < len(some) < len(keys):
                entries.append(_entry(action, context, some, rights))
    return tuple(entries)


def applicable(action: Action, state: State, keys: Sequence[Key]) -> list[Key]:
    """Return the objects that have the action, whether it is possible now or not."""
    return [key for key in keys if action.applies(state, key)]


def break_panel(state: State, keys: Sequence[Key], rights: Rights) -> tuple[OfferedAction, ...]:
    """Return the faults that can be simulated on these objects."""
    context = ActionContext(state)
    actions = [action for action in shared_actions(state, keys) if action.group is Group.BREAK]
    return tuple(_entry(action, context, keys, rights) for action in actions)


def consequences(action: Action, state: State, keys: Sequence[Key]) -> tuple[Message, ...]:
    """Return the effects of an action on these objects, without duplicates. Effects of a failure come last."""
    done = _summed(message for key in keys for message in action.effects(state, key))
    members = filter(None, (members_of(state.find(Role, key.id)) for key in keys if key.kind == Role.kind))
    joint = action.joint_effects(state, keys)
    if CLUSTER_STOPS in joint:
        done = tuple(message for message in done if message.code != "roles-fail-over")
    return tuple(dict.fromkeys((*joint, *done, *members, *failure_effects(action, state, keys))))


def _summed(messages: Iterable[Message]) -> tuple[Message, ...]:
    """Combine messages that only contain a count into one with the sum."""
    combined: dict[tuple[str, tuple[tuple[str, str], ...]], Message] = {}
    for message in messages:
        match message.params:
            case (("count", count),):
                before = combined.get((message.code, ()))
                total = int(count) + (int(before.params[0][1]) if before else 0)
                combined[message.code, ()] = Message(message.code, (("count", str(total)),))
            case _:
                combined[message.code, message.params] = message
    return tuple(combined.values())


def failure_effects(action: Action, state: State, keys: Sequence[Key]) -> tuple[Message, ...]:
    """Return the effects if the action fails."""
    return tuple(dict.fromkeys(message for key in keys for message in action.failing(state, key)))


def command(action: Action, key: Key, answers: Mapping[str, str]) -> Command:
    """Return the command for one object. Raises Unanswered for a missing or invalid answer."""
    return action.make(key, _read(action, answers))


def series(action: Action, key: Key, answers: Mapping[str, str]) -> tuple[Command, ...]:
    """Return all commands for one object; most actions have one. Raises Unanswered."""
    first = command(action, key, answers)
    return action.series.make(first, _read(action, answers)) if action.series else (first,)


def series_refusal(action: Action, state: State, wanted: Sequence[Command]) -> Message:
    """Return why these commands of the action are not all possible, or NOTHING."""
    return action.series.refuses(state, wanted) if action.series else NOTHING


def _read(action: Action, answers: Mapping[str, str]) -> dict[str, str]:
    for question in action.questions:
        if not question.accepts(text := answers.get(question.name, "")):
            raise Unanswered(question.name, action.name, question.refusal(text))
    # Ignore posted values that no question asks for.
    questions = {question.name: question for question in action.questions}
    asked = {name: text for name, text in answers.items() if name in questions and (text or questions[name].clears)}
    return {name: questions[name].read(text) for name, text in asked.items()}


def shared_actions(state: State, keys: Sequence[Key]) -> list[Action]:
    """Return the actions that all these objects have, possible or not, in FCM's order."""
    kinds = {key.kind for key in keys}
    # Filter by kind first: `applies` looks up each selected object, and there may be thousands.
    actions = [action for action in ACTIONS.values() if keys and kinds <= action.kinds]
    shared = [action for action in actions if all(action.applies(state, key) for key in keys)]
    return sorted(shared, key=lambda action: (action.group, action.place))


def rights_refusal(action: Action, state: State, key: Key, rights: Rights) -> Message:
    """Return why the rights do not permit the action on the object, or NOTHING."""
    if reason := permits.refusal(rights, action.name, state, key):
        return reason
    lacks_one = any(permits.refusal(rights, name, state, key) for name in action.further_rights.actions)
    return action.further_rights.refusal if lacks_one else NOTHING


def _check(action: Action, context: ActionContext, key: Key, rights: Rights) -> Message:
    if reason := rights_refusal(action, context.state, key, rights):
        return reason
    if key.kind in OBSERVED and context.state.get(key) is None:
        return GONE
    # Reasons that always hold come first: "only in the simulator" is more useful than "not running".
    limit = context.refusals.reason(action.command, key, in_console=action.in_console is not None)
    never = limit or missing_feature(context.state, action.command) or context.guard(action.command, key)
    return never or _unconditional_refusal(action, context.state, key) or action.check(context, key)


def _unconditional_refusal(action: Action, state: State, key: Key) -> Message:
    """Return which protection forbids the action whatever the answers are. `admission` checks the answers."""
    if action.sends.deletes is None or not protections.has_protections(state):
        return NOTHING
    try:
        unanswered = action.make(key, {question.name: "" for question in action.questions})
    except ValueError:
        return NOTHING
    return protections_refusal(state, unanswered)


def _entry(action: Action, context: ActionContext, keys: Sequence[Key], rights: Rights) -> OfferedAction:
    shared = action.together(context.state, keys)
    checked = [(key, _check(action, context, key, rights) or shared) for key in keys]
    accepts = tuple(key for key, reason in checked if not reason)
    return OfferedAction(action, accepts, tuple((key, reason) for key, reason in checked if reason))
