"""Where several roles go when they are moved together. Each counts those that were placed before it.

The memory that they leave does not count as free, because the moves can run in any order.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.partners import Partners
from clusters.domain.state import State
from clusters.domain.verdicts.can_run import on_chosen_node, starts_roles
from clusters.domain.verdicts.verdict import Verdict


@dataclass(frozen=True, slots=True)
class Destinations:
    """By the id of a role: its new node, or why it gets none. A role that is there already has neither."""

    nodes: dict[str, str] = field(default_factory=dict)
    refusals: dict[str, Message] = field(default_factory=dict)
    missing: list[Message] = field(default_factory=list)

    @property
    def doubt(self) -> Message:
        """The first missing fact."""
        return self.missing[0] if self.missing else NOTHING


class JointMove:
    """The roles of one request. The answers are those of `can_run`, without repeating its part about the cluster."""

    def __init__(self, state: State, roles: Sequence[Role], *, is_live: bool) -> None:
        self.state = state
        self.roles = roles
        self.is_live = is_live
        self.capacity = Capacity(state)
        self._of_cluster = starts_roles(state)

    def to_node(self, node: str) -> Destinations:
        found = Destinations()
        capacity = self.capacity.copy()
        # A node is full after a few of hundreds of roles. Further ones of the same size need no check.
        too_large: dict[int | None, Message] = {}
        for role in self.roles:
            if role.owner == node:
                continue
            if role.memory_mb in too_large:
                found.refusals[role.id] = too_large[role.memory_mb]
                continue
            self._place(role, node, capacity, found)
            if found.refusals.get(role.id, NOTHING).code == "not-enough-memory":
                too_large[role.memory_mb] = found.refusals[role.id]
        return found

    def to_best_nodes(self, shown: Mapping[str, str]) -> Destinations:
        """Keep the destinations that a dialog has `shown` while they are possible, and choose the others."""
        found = Destinations()
        capacity = self.capacity.copy()
        partners = Partners(self.state, {role.id for role in self.roles})
        # Those that have lost their destination come last, so that they do not take the room of the others.
        ordered = sorted(self.roles, key=lambda role: not self._accepts(role, shown.get(role.id, ""), capacity))
        for role in ordered:
            if node := self._choose(role, shown.get(role.id, ""), capacity, partners):
                self._place(role, node, capacity, found)
            else:
                found.refusals[role.id] = choice.why_nowhere(role, capacity, {role.owner}, self._way(role))
            partners.place(role, found.nodes.get(role.id, role.owner))
        return found

    def _choose(self, role: Role, shown: str, capacity: Capacity, partners: Partners) -> str:
        node = shown or partners.to_follow(role)
        if not self._accepts(role, node, capacity):
            node = choice.best(role, capacity, {role.owner}, self._way(role))
        if node in role.preferred_owners or role.id in capacity.affinity:
            return node
        # The cluster's own order knows no guest clusters, and does not count the roles of a class.
        while count := partners.to_avoid(role, node):
            no_better = {other for other in capacity.by_id if partners.to_avoid(role, other) >= count}
            better = choice.best(role, capacity, {role.owner, *no_better}, self._way(role))
            if not better or capacity.sites.get(better) != capacity.sites.get(node):
                break
            node = better
        return node

    def _accepts(self, role: Role, node: str, capacity: Capacity) -> bool:
        return bool(choice.still_fitting(role, node, capacity, self._way(role)))

    def _place(self, role: Role, node: str, capacity: Capacity, found: Destinations) -> None:
        if refusal := choice.refusal(role, node, capacity, self._way(role)):
            found.refusals[role.id] = refusal
            return
        for verdict in self._verdicts(role, node, capacity):
            if verdict.reasons:
                found.refusals[role.id] = verdict.reasons[0].message
                return
            if verdict.missing:
                found.missing.append(verdict.missing[0].message)
        found.nodes[role.id] = node
        if role.state not in INACTIVE:
            capacity.add_role(role, node)

    def _verdicts(self, role: Role, node: str, capacity: Capacity) -> tuple[Verdict, ...]:
        if role.state in INACTIVE:  # it only gets another owner
            return ()
        return self._of_cluster, *on_chosen_node(self.state, role, node, capacity, self._way(role))

    def _way(self, role: Role) -> ArrivalMethod:
        return ArrivalMethod.LIVE if self.is_live and role.state not in INACTIVE else ArrivalMethod.STARTS
