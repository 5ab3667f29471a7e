"""Pacemaker knows neither memory nor switches. Where that matters, a drain tells it which nodes to choose."""

from collections.abc import Sequence

from clusters.domain.commands import Command, PauseNode, StopNode
from clusters.domain.items import Role
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.verdicts.failover import Failover
from clusters.domain.verdicts.outage import drain
from clusters.domain.verdicts.overfilling import has_capacities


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
    needed_mb = sum(role.known_memory_mb for role in machines if not has_capacities(role))
    if needed_mb and any(capacity.free_mb(node) - capacity.doubtful_mb.get(node.id, 0) < needed_mb for node in others):
        return True
    lacks = {capacity.lacks(role, ArrivalMethod.LIVE) for role in machines}
    return any(len({(node.id in lack.closed, node.id in lack.doubtful) for node in others}) > 1 for lack in lacks)


def emptied_nodes(commands: Sequence[Command]) -> list[str]:
    """Return the nodes whose roles these commands move away."""
    return [command.node for command in commands if isinstance(command, PauseNode | StopNode)]
