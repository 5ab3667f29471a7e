"""Pacemaker chooses nodes without regard to their memory, unless it has capacities. Would it overfill one?"""

from collections import Counter
from collections.abc import Iterator
from itertools import takewhile

from clusters.domain.bookings import INACTIVE
from clusters.domain.forecast import Forecast, ForecastOutcome, RoleEffect
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.observing.move_methods import Method
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.role_needs import NEEDS_CAPACITY
from clusters.domain.values.traits import Trait

MEMORY_IGNORED = say("verdict-memory-ignored")
NOT_ENOUGH = "not-enough-memory"


def roles_that_may_overfill(capacity: Capacity) -> frozenset[str]:
    """Return the running roles that the cluster may send to a node which has no room for them."""
    if Trait.PLACES_CONTINUOUSLY not in capacity.state.cluster.traits:
        return frozenset()
    fullest_first = sorted(capacity.accepting_nodes, key=capacity.free_mb)

    def may_overfill(role: Role) -> bool:
        too_full = takewhile(lambda node: capacity.free_mb(node) < role.known_memory_mb, fullest_first)
        return any(choice.refusal(role, node.id, capacity).code == NOT_ENOUGH for node in too_full)

    running = (role for role in capacity.state.all(Role) if role.memory_mb and role.state not in INACTIVE)
    return frozenset(role.id for role in running if not has_capacities(role) and may_overfill(role))


def has_capacities(role: Role) -> bool:
    return any(why.code == NEEDS_CAPACITY for why in role.placement_reasons)


def without_room(forecast: Forecast, capacity: Capacity) -> Iterator[tuple[ForecastOutcome, Message]]:
    """Yield the roles that the cluster's plan sends to a node without room for them, each with the reason."""
    state = capacity.state
    if Trait.PLACES_CONTINUOUSLY not in state.cluster.traits:
        return
    leaving = {one.role for one in forecast.outcomes if one.effect in (RoleEffect.MOVES, RoleEffect.STOPS)}
    used_mb = Counter(capacity.other_machines_mb)
    for role in state.all(Role):
        if role.state not in INACTIVE and role.id not in leaving:
            used_mb[role.target or role.owner] += role.known_memory_mb
    for outcome in filter(_arrives, forecast.outcomes):
        arriving = state.find(Role, outcome.role)
        node = capacity.by_id.get(outcome.target)
        if arriving and arriving.memory_mb and node and node.memory_mb is not None:
            free_mb = node.memory_for_machines_mb - used_mb[node.id]
            if arriving.memory_mb > free_mb:
                yield outcome, say("not-enough-memory", needed_mb=arriving.memory_mb, free_mb=max(free_mb, 0))
            else:
                used_mb[node.id] += arriving.memory_mb


def _arrives(outcome: ForecastOutcome) -> bool:
    is_move = outcome.effect is RoleEffect.MOVES and outcome.method is not Method.OWNER
    return is_move or outcome.effect is RoleEffect.STARTS
