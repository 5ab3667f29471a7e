"""Does a change of settings let the cluster survive less? The analysis is asked before and after it."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from clusters.domain import commands
from clusters.domain.bookings import INACTIVE, Bookings
from clusters.domain.commands import Command
from clusters.domain.editing.affinity_changes import rule_of
from clusters.domain.items import Item, Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed, split_names
from clusters.domain.values.registries import Registry
from clusters.domain.verdicts.margin import margin, single_failures

WEAKER = "weaker-"
"""The beginning of the codes of these messages."""
ENFORCED_ANTI_AFFINITY = "ClusterEnforcedAntiAffinity"


def _resource(command: commands.SetResource, state: State) -> Iterator[Item]:
    text = dict(command.values).get("possible_owners")
    if text is not None and (resource := state.find(Resource, command.resource)):
        owners = split_names(text)
        yield replace(resource, possible_owners=tuple(node.id for node in state.nodes()) if text == "all" else owners)


def _role(command: commands.SetRole, state: State) -> Iterator[Item]:
    values = dict(command.values)
    if values.keys() & {"anti_affinity", "apart_always"} and (role := state.find(Role, command.role)):
        preferred = split_names(values.get("anti_affinity", ",".join(role.anti_affinity)))
        strict = split_names(values.get("apart_always", ",".join(role.apart_always)))
        yield replace(role, anti_affinity=preferred, apart_always=strict)


def _node(command: commands.SetNode, state: State) -> Iterator[Item]:
    if dict(command.values).get("assigned_vote") == "0" and (node := state.find(Node, command.node)):
        yield replace(node, assigned_vote=0, current_vote=0)


def _cluster(command: commands.SetCluster, state: State) -> Iterator[Item]:
    if value := dict(command.values).get(ENFORCED_ANTI_AFFINITY):
        properties = dict(state.cluster.properties) | {ENFORCED_ANTI_AFFINITY: value}
        yield replace(state.cluster, properties=tuple(properties.items()))


def _rule(command: commands.AddAffinityRule | commands.SetAffinityRule, state: State) -> Iterator[Item]:
    yield rule_of(command, state)


CHANGED_ITEMS: Registry[type, Callable[[Any, State], Iterable[Item]]] = Registry({
    commands.SetResource: _resource,
    commands.SetRole: _role,
    commands.SetNode: _node,
    commands.SetCluster: _cluster,
    commands.AddAffinityRule: _rule,
    commands.SetAffinityRule: _rule,
})  # fmt: skip
"""By command: the items as it leaves them, if it changes something that the analysis reads. Other apps add theirs."""


def changed_items(requested: Sequence[Command], state: State) -> list[Item]:
    """Return the items after these commands. Commands of different classes may change the same item."""
    changed: dict[Key, Item] = {}
    for kind in dict.fromkeys(type(command) for command in requested if type(command) in CHANGED_ITEMS):
        before = state.with_changes(changed.items()) if changed else state
        for command in (command for command in requested if type(command) is kind):
            with suppress(ValueError):  # such a command is refused
                changed.update((key_of(item), item) for item in CHANGED_ITEMS[kind](command, before))
    return list(changed.values())


def weakenings(requested: Sequence[Command], state: State) -> tuple[Message, ...]:
    """Return what the cluster survives less after all these commands."""
    if not (changed := changed_items(requested, state)):
        return ()
    after = state.with_changes((key_of(item), item) for item in changed)
    return (*_misplaced(state, after), *(tuple(_newly_stranded(state, after)) or _smaller_margin(state, after)))


def _misplaced(before: State, after: State) -> Iterator[Message]:
    known = {role.id for role in _on_impossible_owners(before)}
    if roles := [role for role in _on_impossible_owners(after) if role.id not in known]:
        yield say("weaker-owner-not-possible", roles=listed(roles))


def _on_impossible_owners(state: State) -> list[Role]:
    possible = Bookings.of(state).possible
    running = (role for role in state.all(Role) if role.owner and role.state not in INACTIVE)
    return [role for role in running if role.id in possible and role.owner not in possible[role.id]]


def _newly_stranded(before: State, after: State) -> Iterator[Message]:
    """Yield the first failure that leaves further roles offline."""
    known = {role.id for loss in single_failures(before) for role in loss.stranded}
    for loss in single_failures(after):
        if roles := [role for role in loss.stranded if role.id not in known]:
            why = next(reason.cause for reason in loss.verdict.reasons if roles[0].id in reason.roles)
            yield say("weaker-roles-stranded", node=loss.node.id, roles=listed(roles), why=to_parameter([why]))
            return


def _smaller_margin(before: State, after: State) -> Iterator[Message]:
    now, then = margin(before), margin(after)
    if then.is_exact and then.nodes < now.nodes:
        yield say("weaker-margin", count=then.nodes, before=now.nodes)
