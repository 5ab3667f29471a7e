"""Chooses roles that are taken offline to free memory for a role of higher priority (C08, event 1251)."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from itertools import takewhile

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import refusal

NEVER_PREEMPTED_FROM = 3000
"""Default of MinimumNeverPreemptPriority: roles from this priority on are never taken offline for others."""
MAY_PREEMPT_FROM = 1
"""Default of MinimumPreemptorPriority: no role is taken offline for roles below this priority."""


@dataclass(frozen=True, slots=True)
class Preemption:
    """The roles to take offline on a node."""

    node: str
    victims: tuple[Role, ...]


def preempt(
    role: Role,
    roles: Iterable[Role],
    capacity: Capacity,
    exclude: Collection[str] = frozenset(),
    never_from: int = NEVER_PREEMPTED_FROM,
    may_from: int = MAY_PREEMPT_FROM,
) -> Preemption | None:
    """Return the least harmful way to free memory for the role, or None (C08).

    Only nodes that refuse the role for lack of memory are considered. Roles to take offline have a lower priority than
    the role. The node where these have the lowest priority is chosen, then the node with the fewest of them.
    """
    hosted = defaultdict[str, list[Role]](list)
    for other in roles:
        if other.owner not in exclude:
            hosted[other.owner].append(other)
    ordered = {node: in_order_of_preemption(others) for node, others in hosted.items()}
    return preempt_among(role, ordered, capacity, never_from, may_from)


def preempt_among(
    role: Role, hosted: Mapping[str, Iterable[Role]], capacity: Capacity, never_from: int, may_from: int
) -> Preemption | None:
    """Return the same for the roles of each node, whatever their field `owner` says.

    The roles must be `in_order_of_preemption`. Only as many are read as are needed.
    """
    if role.priority < may_from:
        return None
    # Never for a role of the same priority, or both would take turns.
    limit = min(role.priority, never_from)
    preemptions = []
    for node in capacity.nodes:
        # A node with another reason would refuse the role even with enough memory.
        if node.id not in hosted or refusal(role, node.id, capacity).code != "not-enough-memory":
            continue
        missing_mb = role.known_memory_mb - capacity.free_for(role, node)
        lower = takewhile(lambda other: other.priority < limit, hosted[node.id])
        victims = _victims((other for other in lower if other.state not in INACTIVE), missing_mb)
        if victims:
            preemptions.append(Preemption(node.id, victims))
    return min(preemptions, key=_cost, default=None)


def in_order_of_preemption(roles: Iterable[Role]) -> list[Role]:
    """Return the roles with the lowest priority first, and among these the largest."""
    return sorted(roles, key=lambda role: (role.priority, -role.known_memory_mb, role.id))


def _victims(candidates: Iterable[Role], missing_mb: int) -> tuple[Role, ...]:
    """Return the first roles that free so much memory. Empty if all together are not enough."""
    chosen = []
    for other in candidates:
        if missing_mb <= 0:
            break
        chosen.append(other)
        missing_mb -= other.known_memory_mb
    return tuple(chosen) if missing_mb <= 0 else ()


def _cost(preemption: Preemption) -> tuple[int, int, int, str]:
    victims = preemption.victims
    memory_mb = sum(role.known_memory_mb for role in victims)
    return max(role.priority for role in victims), len(victims), memory_mb, preemption.node
