"""Says why roles of a copy do not run after a rehearsal, or cannot leave a node."""

from collections.abc import Collection, Iterable

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clustermgr.rehearsals.domain.results import Obstacle
from clusters.domain.items import Role
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.states import Priority

BY_REFUSAL = {
    "not-enough-memory": Obstacle.MEMORY,
    "anti-affinity-conflict": Obstacle.RULES,
    "affinity-rule-conflict": Obstacle.RULES,
    "not-possible-owner": Obstacle.OWNERS,
}
"""If nodes have different reasons, the first of these counts: such a node would take the role but for this reason."""


def obstacles_of(engine: Engine, lost: Iterable[str]) -> dict[str, Obstacle]:
    """Return why each of these roles has not started again."""
    capacity = free_capacity(engine)
    found = {}
    for role in map(engine.facts.role, lost):
        if role.priority <= Priority.NO_AUTO_START:
            found[role.id] = Obstacle.NO_AUTO_START
        elif role.information.code == "not-enough-memory-anywhere" or f"preempted:{role.id}" in engine.memo:
            found[role.id] = Obstacle.MEMORY
        else:
            found[role.id] = _refused(role, capacity, (), Obstacle.OTHER)
    return found


def obstacles_to_leaving(engine: Engine, roles: Iterable[Role], node: str) -> dict[str, Obstacle]:
    """Return why each of these roles has no other node. If one alone would fit, they lack memory together."""
    capacity = free_capacity(engine)
    return {role.id: _refused(role, capacity, {node}, Obstacle.MEMORY) for role in roles}


def _refused(role: Role, capacity: Capacity, left_out: Collection[str], if_it_fits: Obstacle) -> Obstacle:
    nodes = (node.id for node in capacity.accepting_nodes if node.id not in left_out)
    codes = {placement.refusal(role, node, capacity).code for node in nodes}
    if "" in codes:
        return if_it_fits
    return next((obstacle for code, obstacle in BY_REFUSAL.items() if code in codes), Obstacle.OTHER)
