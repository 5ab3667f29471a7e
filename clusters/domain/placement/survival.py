"""Counts the nodes that may fail at the same moment, whichever they are, so that all their roles restart elsewhere."""

from collections.abc import Collection
from dataclasses import dataclass
from itertools import combinations
from math import comb

from clusters.domain.bookings import Bookings
from clusters.domain.items import Role
from clusters.domain.placement.node_losses import Loss, capacity_without, fail_over, fails_over, losses
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

MAX_COMPARISONS = 200_000
"""Of a role with a node. The number of combinations grows too fast to try all in a large cluster."""


@dataclass(frozen=True, slots=True)
class Survival:
    """Unless `is_exact`, more than `nodes` may be possible. `losses` are the single failures that leave roles over."""

    nodes: int
    is_exact: bool = True
    losses: tuple[Loss, ...] = ()


def survival(state: State) -> Survival:
    """Try the failover for each node, then for each pair of nodes, and so on."""
    if stranding := tuple(loss for loss in losses(state) if loss.stranded):
        return Survival(0, losses=stranding)
    nodes = [node.id for node in state.nodes() if node.state in IN_SERVICE]
    roles = [role for role in state.all(Role) if fails_over(role)]
    bookings = Bookings.of(state)
    for count in range(2, len(nodes)):
        if comb(len(nodes), count) * count * max(len(roles), len(nodes)) > MAX_COMPARISONS:
            return Survival(count - 1, is_exact=False)
        if not all(_all_restart(state, lost, roles, bookings) for lost in combinations(nodes, count)):
            return Survival(count - 1)
    return Survival(max(0, len(nodes) - 1))


def _all_restart(state: State, lost: Collection[str], roles: Collection[Role], bookings: Bookings) -> bool:
    leaving = [role for role in roles if role.owner in lost]
    return all(target for _role, target in fail_over(leaving, capacity_without(state, lost, leaving, bookings)))
