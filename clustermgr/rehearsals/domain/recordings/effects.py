"""What a step did to the roles, from the states before and after it."""

from dataclasses import dataclass

from clusters.domain.bookings import INACTIVE
from clusters.domain.forecast import RoleEffect
from clusters.domain.items import Node, Role
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES

MAX_NAMED = 50


@dataclass(frozen=True, slots=True)
class Effect:
    """A role stops, starts or moves. `node` is the name of its owner afterwards; "" if it stops."""

    kind: RoleEffect
    node: str = ""


def is_running(role: Role | None) -> bool:
    """Return whether the role exists and runs, or is starting."""
    return role is not None and role.state not in INACTIVE


def node_name(state: State, node: str) -> str:
    found = state.find(Node, node)
    return found.name if found else node


def effects(before: State, after: State) -> dict[str, Effect]:
    """Return the effects by role. Roles that were created or removed have none."""
    found = {}
    for role in before.all(Role):
        later = after.find(Role, role.id)
        if later is None or later is role or role.type in INTERNAL_ROLES:
            continue
        if is_running(role) and not is_running(later):
            found[role.id] = Effect(RoleEffect.STOPS)
        elif is_running(later) and not is_running(role):
            found[role.id] = Effect(RoleEffect.STARTS, node_name(after, later.owner))
        elif later.owner != role.owner:
            found[role.id] = Effect(RoleEffect.MOVES, node_name(after, later.owner))
    return found


def loses_quorum(before: State, after: State) -> bool:
    return bool(before.cluster.has_quorum) and not after.cluster.has_quorum
