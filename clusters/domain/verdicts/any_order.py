"""Would the roles also fit if the cluster placed them in another order?

Windows does not document the order among roles of one priority. A role finds no node only if earlier roles have filled
each node that can run it. So it is certain to find one if they are too small or too few for that.
"""

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import replace
from itertools import groupby
from math import gcd

from clusters.domain.affinity import Strength
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.states import RoleState

ORDER_DECIDES = say("fits-only-if-early")
START_ORDER_DECIDES = say("start-order-decides")
PARTNER_DECIDES = say("partner-has-other-nodes")
ABOUT_ORDER = frozenset({ORDER_DECIDES.code, START_ORDER_DECIDES.code, PARTNER_DECIDES.code})


class AnyOrder:
    """Follows the placed roles from the first ones whose order is open. Their nodes count as unknown from then on."""

    def __init__(self) -> None:
        self._free_mb: Mapping[str, int] = {}  # by node, before those roles
        self._roles: dict[str, Role] = {}
        self._ways: dict[str, ArrivalMethod] = {}
        self._turns: list[Sequence[Role]] = []  # of the present outage

    def copy(self) -> AnyOrder:
        other = copy(self)
        other._roles = dict(self._roles)
        other._ways = dict(self._ways)
        other._turns = []
        return other

    def follow(self, roles: Sequence[Role], capacity: Capacity, *, by_priority: bool) -> Iterator[Role]:
        """Yield the roles of an outage for the caller to place. Unless they go `by_priority`, any order is possible."""
        self._turns = []
        for _priority, equals in groupby(roles, key=lambda role: role.priority if by_priority else 0):
            turn = list(equals)
            if not self._free_mb and not _are_alike(turn, capacity):
                self._free_mb = {node.id: capacity.certainly_free_mb(node) for node in capacity.accepting_nodes}
            if self._free_mb:
                self._turns.append(turn)
                self._roles.update((role.id, role) for role in turn)
            yield from turn

    def note_way(self, role: Role, way: ArrivalMethod) -> None:
        self._ways[role.id] = way

    def doubtful(self, capacity: Capacity, placed: Mapping[str, str], former: Iterable[str]) -> Iterator[Role]:
        """Yield the roles that another order may leave without a node. Any of the `former` ones, which earlier outages
        have placed, could have been on the nodes of this one."""
        is_repeated = not self._roles.keys().isdisjoint(former)
        sizes: list[int] = []
        turns = [list(self._roles.values())] if is_repeated else self._turns
        for turn in turns:
            sizes += [role.memory_mb for role in turn if role.memory_mb]
            answers: dict[Hashable, bool] = {}
            for role in turn:
                if not (role.memory_mb and placed.get(role.id)):
                    continue
                kind = _kind(role, capacity), self._ways.get(role.id)
                if kind not in answers:
                    answers[kind] = self._is_certain(role, sizes, capacity, placed[role.id])
                if not answers[kind]:
                    yield role

    def fit_with_largest_first(self, capacity: Capacity, roles: Iterable[Role]) -> bool:
        """Return whether these roles, which found no room, and all others would have found it in that order."""
        if any(role.id not in self._roles or capacity.affinity.on_same_node(role.id) for role in roles):
            return False
        free_mb = dict(self._free_mb)
        for role in sorted(self._roles.values(), key=lambda role: -role.known_memory_mb):
            node = max(sorted(self._nodes_by_rules(role, capacity)), key=free_mb.__getitem__, default="")
            if not node or free_mb[node] < role.known_memory_mb:
                return False
            free_mb[node] -= role.known_memory_mb
        return True

    def may_be_led_away(self, role: Role, capacity: Capacity) -> bool:
        """Return whether a role that it must stay with could go first, to a node that cannot run this one."""
        return any(self._nodes(one, capacity) - self._nodes(role, capacity) for one in self._partners(role, capacity))

    def _partners(self, role: Role, capacity: Capacity) -> list[Role]:
        return [self._roles[one] for one in capacity.affinity.on_same_node(role.id) if one in self._roles]

    def _is_certain(self, role: Role, sizes: list[int], capacity: Capacity, node: str) -> bool:
        others = list(sizes)
        others.remove(role.known_memory_mb)
        partners = self._partners(role, capacity)
        if not partners:
            nodes = self._nodes_by_rules(role, capacity) | {node}
            return self._keeps_room(role.known_memory_mb, nodes, others)
        if self.may_be_led_away(role, capacity):
            return False
        if self._keeps_room(role.known_memory_mb, {node}, others):
            return True
        # Another role gets between the partners only while their node has the most room.
        needed_mb = sum(one.known_memory_mb for one in (role, *partners)) + max(others, default=0)
        return self._keeps_room(needed_mb, self._nodes(role, capacity), others)

    def _keeps_room(self, needed_mb: int, nodes: Iterable[str], others: Sequence[int]) -> bool:
        """Return whether one of the nodes has that much left, wherever roles of the other sizes go."""
        step_mb = gcd(*others) or 1
        largest_mb = max(others, default=1)
        left_mb = sum(others)
        left = len(others)
        for node in nodes:
            spare_mb = self._free_mb.get(node, 0) - needed_mb
            if spare_mb >= 0:
                left_mb -= (spare_mb // step_mb + 1) * step_mb
                left -= spare_mb // largest_mb + 1
                if left_mb < 0 or left < 0:
                    return True
        return False

    def _nodes(self, role: Role, capacity: Capacity) -> set[str]:
        """Return the nodes that certainly have what the role needs."""
        lacks = capacity.lacks(role, self._ways.get(role.id, ArrivalMethod.STARTS))
        possible = capacity.bookings.possible.get(role.id, self._free_mb)
        accepting = {node for node in possible if not capacity.node_refusals.get(node, True)}
        return accepting - lacks.closed - lacks.doubtful

    def _nodes_by_rules(self, role: Role, capacity: Capacity) -> set[str]:
        nodes = self._nodes(role, capacity)
        if not _has_enforced_rules(role, capacity):
            return nodes
        weightless = replace(role, state=RoleState.OFFLINE, memory_mb=0, target="")
        return {node for node in nodes if not choice.refusal(weightless, node, capacity)}


def _are_alike(roles: Sequence[Role], capacity: Capacity) -> bool:
    kinds = (_kind(role, capacity) for role in roles if role.memory_mb)
    first = next(kinds, None)
    return all(kind == first for kind in kinds)


def _kind(role: Role, capacity: Capacity) -> Hashable:
    """Return all that decides the node of a role."""
    rules = role.preferred_owners, role.anti_affinity, role.apart_always, tuple(capacity.affinity.rules_of(role.id))
    return role.memory_mb, capacity.bookings.possible.get(role.id), capacity.lacks(role), rules


def _has_enforced_rules(role: Role, capacity: Capacity) -> bool:
    if role.apart_always or (role.anti_affinity and capacity.enforces_anti_affinity):
        return True
    return any(rule.strength is Strength.ENFORCED for rule in capacity.affinity.rules_of(role.id))
