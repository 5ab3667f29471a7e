"""Pacemaker knows neither memory nor switches. Where that matters, the console tells it which nodes to choose."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from clusters.domain.bookings import INACTIVE, nodes_in_use
from clusters.domain.commands import Command, PauseNode, StopNode
from clusters.domain.items import Node, Role
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.verdicts.failover import Failover
from clusters.domain.verdicts.outage import drain
from clusters.domain.verdicts.overfilling import has_capacities
from clusters.domain.verdicts.scores import final_node


@dataclass(frozen=True, slots=True)
class Arrival:
    """A role that starts or moves. `node` is the choice of a user if `is_fixed`, and otherwise only a wish."""

    role: str
    way: ArrivalMethod = ArrivalMethod.STARTS
    node: str = ""
    is_fixed: bool = False


def needs_steering(state: State, arrivals: Sequence[Arrival], booked: Mapping[str, str]) -> bool:
    """Return whether Pacemaker could choose a wrong node for one of these. `booked` are nodes by role.

    All machines that are off count too: they can start next, before an observation shows where these have gone.
    """
    machines = {role.id: role for role in state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE}
    arriving = [one for one in arrivals if one.role in machines]
    if all(one.is_fixed for one in arriving):
        return False
    capacity = _capacity_with(state, booked)
    counted = {one.role for one in arriving} | {role.id for role in machines.values() if role.state in INACTIVE}
    if _may_lack_memory([machines[role] for role in counted], capacity.accepting_nodes, capacity):
        return True
    return any(_nodes_differ([machines[one.role]], capacity.accepting_nodes, capacity, one.way) for one in arriving)


def arrival_targets(state: State, arrivals: Sequence[Arrival], booked: Mapping[str, str]) -> dict[str, str]:
    """Return the node of each role: its wish if that fits, or else the best one. A role that fits nowhere has none."""
    targets = {one.role: one.node for one in arrivals if one.is_fixed}
    roles = {one: role for one in arrivals if not one.is_fixed and (role := state.find(Role, one.role))}
    if not roles:
        return targets
    capacity = _capacity_with(state, {**booked, **targets})
    # Wishes first, so that a role that needs another node does not take their room.
    for choose in (_wished_node, _best_node):
        for arrival, role in roles.items():
            if role.id not in targets and (node := choose(role, arrival, capacity)):
                targets[role.id] = final_node(role, node, capacity)  # otherwise it would only move a second time
                _book(role, targets[role.id], capacity)
    return targets


def _wished_node(role: Role, arrival: Arrival, capacity: Capacity) -> str:
    return choice.still_fitting(role, arrival.node, capacity, arrival.way)


def _best_node(role: Role, arrival: Arrival, capacity: Capacity) -> str:
    if role.type is not RoleType.VIRTUAL_MACHINE:
        return ""
    return choice.best(role, capacity, () if role.state in INACTIVE else {role.owner}, arrival.way)


def _capacity_with(state: State, booked: Mapping[str, str]) -> Capacity:
    capacity = Capacity(state)
    for identity, node in booked.items():
        if role := state.find(Role, identity):
            _book(role, node, capacity)
    return capacity


def _book(role: Role, node: str, capacity: Capacity) -> None:
    if node not in nodes_in_use(role):
        capacity.add_role(role, node)


def drain_targets(state: State, nodes: Sequence[str]) -> dict[str, str]:
    """Return the node for each machine that leaves these nodes. It is empty if Pacemaker cannot choose a wrong one."""
    failover = Failover(state)
    hosted = (role for node in nodes for role in failover.hosted.get(node, ()))
    machines = [role for role in hosted if role.type is RoleType.VIRTUAL_MACHINE]
    if not _has_wrong_choice(machines, nodes, failover.capacity):
        return {}
    failover.apply_outage(drain(*nodes))
    return {role.id: target for role in machines if (target := failover.moved.get(role.id))}


def _has_wrong_choice(machines: Sequence[Role], nodes: Sequence[str], capacity: Capacity) -> bool:
    others = [node for node in capacity.accepting_nodes if node.id not in nodes]
    return _may_lack_memory(machines, others, capacity) or _nodes_differ(machines, others, capacity, ArrivalMethod.LIVE)


def _may_lack_memory(machines: Sequence[Role], nodes: Sequence[Node], capacity: Capacity) -> bool:
    needed_mb = sum(role.known_memory_mb for role in machines if not has_capacities(role))
    free_mb = (capacity.free_mb(node) - capacity.doubtful_mb.get(node.id, 0) for node in nodes)
    return needed_mb > 0 and any(free < needed_mb for free in free_mb)


def _nodes_differ(machines: Sequence[Role], nodes: Sequence[Node], capacity: Capacity, way: ArrivalMethod) -> bool:
    lacks = {capacity.lacks(role, way) for role in machines}
    return any(len({(node.id in lack.closed, node.id in lack.doubtful) for node in nodes}) > 1 for lack in lacks)


def emptied_nodes(commands: Sequence[Command]) -> list[str]:
    """Return the nodes whose roles these commands move away."""
    return [command.node for command in commands if isinstance(command, PauseNode | StopNode)]
