"""Updates the facts that depend on a role: the used memory of nodes, and the owner of its disks.

The engine calls it whenever a role is replaced, so that no change is missed.
"""

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Disk, Node, Role


def update(engine: Engine, before: Role, after: Role) -> None:
    """Update used memory, and the owner of the role's disks."""
    old = _memory_by_node(before)
    new = _memory_by_node(after)
    if old != new:
        _update_used_memory(engine, old, new)
    if before.owner != after.owner:
        _move_disks(engine, after)


def _update_used_memory(engine: Engine, old: dict[str, int], new: dict[str, int]) -> None:
    for node_id in sorted({*old, *new}):
        node = engine.facts.find(Node, node_id)
        if node is not None:
            used = (node.memory_used_mb or 0) + new.get(node_id, 0) - old.get(node_id, 0)
            engine.change(node, memory_used_mb=used)


def _move_disks(engine: Engine, role: Role) -> None:
    """Move the disks with their role, even if it is offline. A disk that stays would prevent a drain of its node."""
    for resource in engine.facts.resources_of(role.id):
        if disk := engine.facts.find(Disk, resource.id):
            engine.change(disk, owner=role.owner)


def _memory_by_node(role: Role) -> dict[str, int]:
    nodes = set() if role.state in INACTIVE else {role.owner, role.target} - {""}
    return dict.fromkeys(nodes, role.known_memory_mb)
