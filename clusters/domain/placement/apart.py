"""Roles that should not share a node: those of an anti-affinity class, of a rule, or of a guest cluster."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache

from clusters.domain.affinity import TOGETHER, AffinityRule, anti_affinity_rules
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State, for_last_state
from clusters.domain.states import NodeState, RoleState
from clusters.domain.text.name_lists import listed
from clusters.domain.values.registries import ListRegistry

ApartGroup = tuple[str, Sequence[str]]
"""The name of roles that should not fail together, and their ids."""
GUEST_CLUSTERS: ListRegistry[Callable[[State], Iterable[ApartGroup]]] = ListRegistry()


@for_last_state
def groups_apart(state: State) -> tuple[ApartGroup, ...]:
    """Return each set of roles once, with its first name."""
    rules = (rule for rule in (*state.all(AffinityRule), *anti_affinity_rules(state)) if rule.rule_type not in TOGETHER)
    named = (*(group for find in GUEST_CLUSTERS for group in find(state)), *((one.name, one.members) for one in rules))
    groups: dict[frozenset[str], ApartGroup] = {}
    for name, members in named:
        groups.setdefault(frozenset(members), (name, members))
    return tuple(groups.values())


def meetings(state: State, moved: Mapping[str, str]) -> tuple[Message, ...]:
    """Return which roles would meet after these moves. `moved` has the new node of each role, or "" if it stops."""
    return tuple(
        say("roles-would-meet", roles=listed(roles), node=node, name=name)
        for name, by_node in (_places(state, moved) if moved else ())
        for node, roles in by_node.items()
        if len(roles) > 1 and any(moved.get(role.id, role.owner) != role.owner for role in roles)
    )


@dataclass(frozen=True, slots=True)
class Meeting:
    """Roles that share a node although they should run apart, and the message that says so."""

    roles: Sequence[Role]
    summary: Message


def lasting_meetings(state: State, reported: Message = NOTHING) -> Iterator[Meeting]:
    """Yield the roles that share a node although another one has room. While a node is away, that is expected.

    `reported` is the summary of the open incident. Its group comes first, and counts until it is seen to part.
    """
    is_node_away = any(node.state is not NodeState.UP or node.paused for node in state.nodes())
    if is_node_away and not reported:
        return
    reported_name = dict(reported.params).get("name")
    capacity = cache(lambda: Capacity(state))
    places = _places(state, {}, INACTIVE - {RoleState.UNKNOWN})
    for name, by_node in sorted(places, key=lambda place: place[0] != reported_name):
        for node, roles in by_node.items():
            if len(roles) == 1 or (is_node_away and name != reported_name):
                continue
            free = [other.id for other in state.nodes() if other.id not in by_node]
            if move := _parting_move(roles, free, capacity()):
                role, other = move
                summary = say("roles-meet", roles=listed(roles), node=node, name=name, role=role.name, other=other)
                yield Meeting(roles, summary)
            elif name == reported_name:
                yield Meeting(roles, say("roles-still-meet", roles=listed(roles), node=node, name=name))


def meeting_roles(state: State, reported: Message = NOTHING) -> frozenset[str]:
    """Return the ids of the roles of all `lasting_meetings`."""
    return frozenset(role.id for meeting in lasting_meetings(state, reported) for role in meeting.roles)


def _parting_move(roles: Sequence[Role], nodes: Sequence[str], capacity: Capacity) -> tuple[Role, str] | None:
    """Return one of the roles and a node that accepts it, unless a role is already moving or its state is unknown."""
    if any(role.target or role.state is RoleState.UNKNOWN for role in roles):
        return None
    return next(((role, node) for role in roles for node in nodes if not choice.refusal(role, node, capacity)), None)


def _places(
    state: State, moved: Mapping[str, str], stopped: frozenset[RoleState] = INACTIVE
) -> Iterator[tuple[str, dict[str, list[Role]]]]:
    """Yield the running members of each group by node. Nothing keeps more roles apart than there are nodes."""
    count = len(state.nodes())
    for name, members in groups_apart(state):
        if moved and moved.keys().isdisjoint(members):
            continue
        by_node = defaultdict[str, list[Role]](list)
        for role in filter(None, (state.find(Role, member) for member in members)) if len(members) <= count else ():
            if role.state not in stopped and (node := moved.get(role.id, role.owner)):
                by_node[node].append(role)
        yield name, by_node
