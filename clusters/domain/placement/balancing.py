"""Recommends live migrations that relieve overloaded nodes, as the balancer of Windows Server has done since 2016.

Memory comes first, then the processors. A move never overloads its target, which also stays clearly below the former
use of the overloaded node. Therefore no later move can reverse it.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from math import ceil

from clusters.domain.items import ClusterInfo, Role
from clusters.domain.messages import Message, say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import NodeCandidate, rank
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.versions.profiles import number

MIN_GAIN = 0.05
"""The target must stay this far below the former use of the overloaded node: less is not worth a migration."""


class Mode(IntEnum):
    """When the cluster moves virtual machines itself (`AutoBalancerMode`). Otherwise the console recommends moves."""

    NEVER = 0
    NODE_JOINS = 1
    ALWAYS = 2


class BalancerLevel(IntEnum):
    """The aggressiveness (`AutoBalancerLevel`), which decides when a node is overloaded."""

    LOW = 1
    MEDIUM = 2
    HIGH = 3


LIMITS = {BalancerLevel.LOW: 0.8, BalancerLevel.MEDIUM: 0.7}
ABOVE_AVERAGE = 0.05
"""With HIGH, a node is overloaded if it is this far above the average of all nodes (C11)."""


@dataclass(frozen=True, slots=True)
class ProcessorUse:
    """The mean use in the last minutes: the busy share of each node's processors, and the number of processors that
    each role keeps busy. Missing nodes are not checked."""

    nodes: Mapping[str, float] = field(default_factory=dict)
    roles: Mapping[str, float] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Recommendation:
    """A live migration that relieves an overloaded node."""

    role: str
    source: str
    target: str
    reason: Message


def mode(info: ClusterInfo) -> Mode:
    """Return when the cluster balances itself. Pacemaker and versions before 2016 never do."""
    value = number(info.properties, "AutoBalancerMode", Mode.NEVER)
    return Mode(value) if value in set(Mode) else Mode.NEVER


def level(info: ClusterInfo) -> BalancerLevel:
    """Return the aggressiveness; LOW for clusters without this setting."""
    value = number(info.properties, "AutoBalancerLevel", BalancerLevel.LOW)
    return BalancerLevel(value) if value in set(BalancerLevel) else BalancerLevel.LOW


class _Load:
    """The use of one kind of capacity on each node. `amount` returns how much of it a role uses."""

    def __init__(
        self,
        kind: str,
        total: dict[str, float],
        used: dict[str, float],
        amount: Callable[[Role], float],
        at: BalancerLevel,
    ) -> None:
        self.kind = kind
        self.amount = amount
        self._used = used
        self._total = {node: figure for node, figure in total.items() if figure and node in used}
        average = sum(map(self.share, self._total)) / max(len(self._total), 1)
        self.limit = LIMITS.get(at, average + ABOVE_AVERAGE)
        self.at_first = {node: self.share(node) for node in self._total}

    def share(self, node: str) -> float:
        """Return the used share of a node; 0 if it is unknown."""
        return self._used[node] / self._total[node] if node in self._total else 0

    def share_with(self, role: Role, node: str) -> float:
        """Return the used share of a node after the role has moved there."""
        return self.share(node) + self.amount(role) / self._total[node] if node in self._total else 0

    def overloaded(self) -> list[str]:
        """Return the nodes above the limit, worst first."""
        found = (node for node in self._total if self.share(node) > self.limit)
        return sorted(found, key=lambda node: (-self.share(node), node))

    def excess(self, node: str) -> float:
        """Return how much has to leave the node."""
        return (self.share(node) - self.limit) * self._total[node]

    def move(self, role: Role, target: str) -> None:
        """Count the role on its new node."""
        for node, sign in ((role.owner, -1), (target, 1)):
            if node in self._used:
                self._used[node] += sign * self.amount(role)


def recommend(
    state: State, processors: ProcessorUse, can_move: Callable[[Role], bool], capacity: Capacity | None = None
) -> Iterator[Recommendation]:
    """Yield the moves that relieve the overloaded nodes, worst node first.

    `can_move` says whether a role can be live migrated now. `capacity` is changed.
    """
    if state.cluster.has_quorum:
        plan = _Plan(state, processors, can_move, capacity or Capacity(state))
        for load in plan.loads:
            for node in load.overloaded():
                yield from plan.relieve(node, load)


class _Plan:
    """The use of the nodes after the moves that are planned so far."""

    def __init__(
        self, state: State, processors: ProcessorUse, can_move: Callable[[Role], bool], capacity: Capacity
    ) -> None:
        self._state = state
        self._can_move = can_move
        self._capacity = capacity
        self._moved = set[str]()
        self.loads = _loads(capacity, processors, level(state.cluster))

    def relieve(self, source: str, load: _Load) -> Iterator[Recommendation]:
        """Plan moves until the node is no longer overloaded, or no other role can leave it."""
        nodes = [node.id for node in self._capacity.accepting_nodes]
        is_a_node_free = any(all(node_load.share(node) < node_load.limit for node_load in self.loads) for node in nodes)
        roles = [role for role in self._state.roles_on(source) if self._may_leave(role)] if is_a_node_free else []
        while roles and load.share(source) > load.limit:
            role = min(roles, key=lambda role: _order(role, load))
            roles.remove(role)
            if self._can_move(role) and (target := self._target(role, load)):
                self._move(role, target)
                yield Recommendation(role.id, source, target, _reason(load, role, target))

    def _may_leave(self, role: Role) -> bool:
        is_running = role.type is RoleType.VIRTUAL_MACHINE and role.state is RoleState.ONLINE
        return is_running and role.memory_mb is not None and not role.target and role.id not in self._moved

    def _target(self, role: Role, load: _Load) -> str:
        """Return the best node that the role does not overload, or ""."""
        most = load.share(role.owner) - MIN_GAIN
        fitting = {
            node.id
            for node in self._capacity.accepting_nodes
            if node.id in load.at_first
            and not node.is_memory_unknown
            and load.share_with(role, node.id) <= most
            and all(node_load.share_with(role, node.id) <= node_load.limit for node_load in self.loads)
        }
        if not fitting:
            return ""
        ranking = rank(self._state, role.id, {role.owner}, self._capacity, ArrivalMethod.LIVE)
        # To break a rule would be worse than a full node (C12).
        allowed = (candidate.node for candidate in ranking.candidates if not _breaks_rule(candidate))
        return next((node for node in allowed if node in fitting), "")

    def _move(self, role: Role, target: str) -> None:
        self._moved.add(role.id)
        # It also uses the memory of its present node until the live migration has ended (F01).
        self._capacity.add_role(role, target)
        for load in self.loads:
            load.move(role, target)


def _loads(capacity: Capacity, processors: ProcessorUse, at: BalancerLevel) -> tuple[_Load, _Load]:
    nodes = capacity.accepting_nodes
    cpus = {node.id: float(node.cpus or 0) for node in nodes}
    busy = {node: share * cpus[node] for node, share in processors.nodes.items() if node in cpus}
    total_mb = {node.id: float(memory.all_mb) for node in nodes if (memory := node.memory)}
    used_mb = {node: float(capacity.bookings.memory_mb[node] + capacity.other_machines_mb[node]) for node in total_mb}
    return (
        _Load("memory", total_mb, used_mb, lambda role: role.known_memory_mb, at),
        _Load("processors", cpus, busy, lambda role: processors.roles.get(role.id, 0), at),
    )


def _order(role: Role, load: _Load) -> tuple[bool, bool, float, str]:
    """Return the sort key of a role to move: the smallest one that is enough, or else the largest. Roles that prefer
    their present node come last."""
    amount = load.amount(role)
    is_enough = amount >= load.excess(role.owner)
    return role.owner in role.preferred_owners, not is_enough, amount if is_enough else -amount, role.id


def _breaks_rule(candidate: NodeCandidate) -> bool:
    return any(note.code in ("shares-anti-affinity", "breaks-affinity-rule") for note in candidate.notes)


def _reason(load: _Load, role: Role, target: str) -> Message:
    """Return why the role should move, with the figures before all moves. They are rounded so that one above the limit
    also appears above it."""
    return say(
        "memory-overloaded" if load.kind == "memory" else "processors-overloaded",
        source=role.owner,
        used=ceil(100 * load.at_first[role.owner]),
        limit=int(100 * load.limit),
        target=target,
        target_used=ceil(100 * load.at_first[target]),
    )
