"""Does each role that runs on several nodes keep one? Only Pacemaker has such roles."""

from collections.abc import Collection, Iterator

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.verdicts.verdict import Limit, Verdict, no


def places_of_clones(state: State, capacity: Capacity) -> dict[Role, frozenset[str]]:
    """Return the nodes on which each clone runs or may start, if it is not allowed on all."""
    accepting = frozenset(node.id for node in capacity.accepting_nodes)
    possible = capacity.bookings.possible
    if not possible:
        return {}
    return {
        role: accepting & possible[role.id] | {part.owner for part in state.resources_of(role.id) if part.owner}
        for role in state.all(Role)
        if not role.owner and role.id in possible and role.state not in INACTIVE and role.type not in INTERNAL_ROLES
    }


def without_nodes(
    places: dict[Role, frozenset[str]], away: Collection[str], before: Collection[str]
) -> Iterator[Verdict]:
    """Yield the clones that stop without these nodes, and did not without those `before`."""
    for role, nodes in places.items():
        if nodes.issubset(away) and not nodes.issubset(before):
            message = say("verdict-roles-stay-offline", roles=role.name, why=to_parameter([say("no-possible-owner")]))
            yield no(Limit.OWNERS, message, [role.id])
