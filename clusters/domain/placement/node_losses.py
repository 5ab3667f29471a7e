"""Finds the roles that no other node could take if their node failed.

Each failover is tried with the rules of placement, because a sum of free memory says nothing about one large virtual
machine. Nodes whose roles certainly fit elsewhere are skipped.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from clusters.domain.bookings import INACTIVE, Bookings
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.choice import Capacity
from clusters.domain.placement.recovery import by_priority, starts_by_itself
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.values.node_states import IN_SERVICE


@dataclass(frozen=True, slots=True)
class Loss:
    """The failure of one node, with the roles that fit on no other node, by priority."""

    node: Node
    stranded: tuple[Role, ...]


def losses(state: State) -> Iterator[Loss]:
    """Return the failure of each node that has roles. The node with most memory in use comes first."""
    capacity = Capacity(state)
    roles_by_node = defaultdict(list)
    for role in state.all(Role):
        if fails_over(role):
            roles_by_node[role.owner].append(role)
    for node in sorted(capacity.nodes, key=lambda node: (-capacity.bookings.memory_mb[node.id], node.name)):
        if roles := roles_by_node[node.id]:
            fits = _certainly_fit(node, roles, capacity)
            yield Loss(node, () if fits else tuple(_stranded(state, node, roles, capacity)))


def without_memory(state: State) -> list[Node]:
    """Return the nodes in service whose memory, or its use, is not known. With these, `losses` may miss some."""
    unread = {role.owner for role in state.all(Role) if role.memory_mb is None and role.state not in INACTIVE}
    return [node for node in state.nodes() if node.state in IN_SERVICE and (node.memory is None or node.id in unread)]


def fails_over(role: Role) -> bool:
    """Return whether the cluster starts the role again on another node if its node fails."""
    return role.state not in INACTIVE and role.type not in INTERNAL_ROLES and starts_by_itself(role)


def _certainly_fit(node: Node, roles: list[Role], capacity: Capacity) -> bool:
    """Return whether the roles certainly fit on other nodes, in any order. False means that placement must be tried.

    This is certain if only memory can prevent it, and some node always has enough left for the largest role.
    """
    if any(
        role.id in capacity.bookings.possible
        or role.failed_nodes
        or role.apart_always
        or role.id in capacity.affinity
        or (capacity.enforces_anti_affinity and role.anti_affinity)
        for role in roles
    ):
        return False
    others = [member for member in capacity.accepting_nodes if member is not node]
    machines = [capacity.bookings.machines[member.id] + len(roles) for member in others]
    if capacity.max_vms_per_node and any(number > capacity.max_vms_per_node for number in machines):
        return False
    if capacity.max_vms and capacity.bookings.running > capacity.max_vms:
        return False
    sizes = [max(1, role.known_memory_mb) for role in roles]
    largest = max(sizes)
    free = [max(0, capacity.free_mb(member)) for member in others]
    # Two estimates: the total memory is better for small roles, the number of largest roles for roles of equal size.
    by_memory = sum(sizes) <= sum(max(0, free_mb - largest) for free_mb in free)
    return by_memory or len(sizes) <= sum(free_mb // largest for free_mb in free)


def _stranded(state: State, node: Node, roles: Collection[Role], capacity: Capacity) -> Iterator[Role]:
    """Return the roles that fit nowhere."""
    remaining = capacity_without(state, [node.id], roles, capacity.bookings)
    return (role for role, target in fail_over(roles, remaining) if not target)


def capacity_without(state: State, nodes: Iterable[str], roles: Iterable[Role], bookings: Bookings) -> Capacity:
    """Return the capacity after these nodes have failed, without their roles."""
    remaining = Capacity(state, bookings)
    for node in nodes:
        remaining.stop_accepting(node, say("node-down"))
    for role in roles:
        remaining.bookings.add(role, -1)
    return remaining


def fail_over(roles: Iterable[Role], remaining: Capacity) -> Iterator[tuple[Role, str]]:
    """Place the roles in the cluster's start order. Return each with its new node, or "" if it fits nowhere."""
    for role in by_priority(roles):
        target = placement.best(role, remaining)
        if target:
            remaining.add_role(role, target)
        yield role, target
