"""Chooses roles that are taken offline to free memory for a role of higher priority (C08, event 1251)."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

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
    return preempt_among(role, hosted, capacity, never_from, may_from)


def preempt_among(
    role: Role, hosted: Mapping[str, Iterable[Role]], capacity: Capacity, never_from: int, may_from: int
) -> Preemption | None:
    """Return the same for the roles of each node, whatever their field `owner` says."""
    if role.priority < may_from:
        return None
    # Never for a role of the same priority, or both would take turns.
    limit = min(role.priority, never_from)
    preemptions = []
    for node in capacity.nodes:
        lower = [other for other in hosted.get(node.id, ()) if other.priority < limit and other.state not in INACTIVE]
        # A node with another reason would refuse the role even with enough memory.
        if not lower or refusal(role, node.id, capacity).code != "not-enough-memory":
            continue
        missing_mb = role.known_memory_mb - capacity.free_for(role, node)
        victims = _victims(lower, missing_mb)
        if victims:
            preemptions.append(Preemption(node.id, victims))
    return min(preemptions, key=_cost, default=None)


def _victims(candidates: list[Role], missing_mb: int) -> tuple[Role, ...]:
    """Return the roles to take offline, lowest priority first, then largest. Empty if all together are not enough."""
    chosen = []
    for other in sorted(candidates, key=lambda other: (other.priority, -other.known_memory_mb, other.id)):
        if missing_mb <= 0:
            break
        chosen.append(other)
        missing_mb -= other.known_memory_mb
    return tuple(chosen) if missing_mb <= 0 else ()


def _cost(preemption: Preemption) -> tuple[int, int, int, str]:
    victims = preemption.victims
    memory_mb = sum(role.known_memory_mb for role in victims)
    return max(role.priority for role in victims), len(victims), memory_mb, preemption.node
