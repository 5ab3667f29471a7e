"""Finds the roles that stop or move together with another role, because their placement rules depend on it."""

from collections.abc import Set

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.guest_nodes import is_guest_node, machine_of
from clusters.domain.state import State, for_last_state

DEPENDENCY_CODES = frozenset({"why-after-must", "why-together-must"})  # codes of messages that name a dependency


def dependent_roles(state: State, key: Key) -> tuple[Message, ...]:
    """Return the message that names the running roles which depend on this one, if there are any."""
    names = sorted(role.name for role in moving_with(state, key.id))
    return (say("dependent-roles-move", roles=", ".join(names)),) if names else ()


def members_of(role: Role | None) -> Message:
    """Return the message that names the machines of a group, or NOTHING."""
    if role is None or not role.machines:
        return NOTHING
    return say("group-has-machines", name=role.name, machines=", ".join(role.machines), count=len(role.machines))


def moving_with(state: State, role: str) -> tuple[Role, ...]:
    return _following(state, {role}, _needs(state))


def carried_along(state: State, roles: Set[str]) -> tuple[Role, ...]:
    """Return the other roles that go where these go: those that they must run with, and all that follow those."""
    needs = _colocations(state) if roles else {}
    moving = set(roles)
    due = list(roles)
    while due:
        leaders = (state.find(Role, leader) for leader in needs.get(due.pop(), set()) - moving)
        found = [leader.id for leader in leaders if leader and _is_on_one_node(leader)]
        due += found
        moving.update(found)
    leading = filter(None, (state.find(Role, role) for role in sorted(moving - roles)))
    return *leading, *_following(state, moving, needs)


def _is_on_one_node(role: Role) -> bool:
    promoted = [dict(why.params)["nodes"] for why in role.placement_reasons if why.code == "why-promoted"]
    return bool(role.owner) or any("," not in nodes for nodes in promoted)


def depending_on(state: State, roles: Set[str]) -> tuple[Role, ...]:
    """Return the other running roles that depend on these, directly or through others.

    Those on a guest node stop with its machine, although a live migration does not interrupt them.
    """
    return _following(state, roles, _needs_with_guests(state))


@for_last_state
def _needs_with_guests(state: State) -> dict[str, set[str]]:
    needs = dict(_needs(state))
    for node in filter(is_guest_node, state.nodes()):
        if machine := state.find(Resource, machine_of(node)):
            inside = (role for role in state.roles_on(node.id) if role.state not in INACTIVE)
            needs |= {role.id: {machine.role, *needs.get(role.id, ())} for role in inside}
    return needs


def _following(state: State, roles: Set[str], needs: dict[str, set[str]]) -> tuple[Role, ...]:
    affected = set(roles)
    while more := {role for role, needed in needs.items() if role not in affected and needed & affected}:
        affected |= more
    return tuple(found for role in sorted(affected - roles) if (found := state.find(Role, role)))


@for_last_state
def _needs(state: State) -> dict[str, set[str]]:
    """Return the roles that each running role depends on, if there are any."""
    return _named_roles(state, DEPENDENCY_CODES)


@for_last_state
def _colocations(state: State) -> dict[str, set[str]]:
    return _named_roles(state, {"why-together-must", "why-together-in-role-must"})


def _named_roles(state: State, codes: Set[str]) -> dict[str, set[str]]:
    running = (role for role in state.all(Role) if role.placement_reasons and role.state not in INACTIVE)
    needs = {role.id: needed for role in running if (needed := _needed(role, codes))}
    role_of_resource = {resource.id: resource.role for resource in state.all(Resource)} if needs else {}
    return {role: {role_of_resource.get(identity, identity) for identity in needed} for role, needed in needs.items()}


def _needed(role: Role, codes: Set[str]) -> set[str]:
    """Return the roles or resources that its placement rules name."""
    reasons = (dict(message.params) for message in role.placement_reasons if message.code in codes)
    return {name for reason in reasons for name in reason.get("roles", "").split(", ") if name}
