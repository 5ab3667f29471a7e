"""What a node owns apart from roles: shared volumes as coordinator, unused disks, and the cluster group.

On Windows these belong to groups, too, so a drain moves them.
"""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.quorum.services import members
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.editing.cluster_changes import best_host
from clusters.domain.items import Disk, Witness
from clusters.domain.states import DiskUse, NodeState

CORE_DRAINED_FROM = "core-drained-from"
"""The note that says from which node a drain has moved the core resources."""


def best_core_owner(engine: Engine) -> str:
    """Return the best other node for the core resources, or "". It reaches the disk witness if possible."""
    disk = _witness_disk(engine)
    reaching = [member for member in members(engine) if disk and engine.world.reaches(member, disk.id)]
    return best_host(engine.facts, reaching)


def give_core(engine: Engine, node: str) -> None:
    """Make a node the owner of the core resources: name, address and, if the node reaches it, the disk witness."""
    engine.change(engine.facts.cluster, current_host=node)
    disk = _witness_disk(engine)
    if disk and disk.owner != node and engine.world.reaches(node, disk.id):
        volumes.take_over(engine, disk, node)
        volumes.refresh_disk(engine, disk.id)


def move_disks_away(engine: Engine, node: str, *, remember: bool) -> None:
    """Move disks and the core resources to other nodes. Disks that no other available node reaches stay."""
    _move_core_away(engine, node, remember)
    for disk in _owned(engine, node):
        target = volumes.next_owner(engine, disk)
        if target and engine.facts.node(target).state is NodeState.UP:
            volumes.take_over(engine, disk, target)
            volumes.refresh_disk(engine, disk.id)
            if remember:
                engine.memo[f"drained-from:{disk.id}"] = node


def return_disks(engine: Engine, node: str) -> None:
    """Return what a drain moved away from this node, if possible (`Resume-ClusterNode`, FAILBACK_STORAGE)."""
    if engine.memo.get(CORE_DRAINED_FROM) == node and not engine.facts.cluster.forced:
        give_core(engine, node)
    for disk in _taken_from(engine, node):
        if disk.owner != node and engine.world.reaches(node, disk.id):
            volumes.take_over(engine, disk, node)
            volumes.refresh_disk(engine, disk.id)
    forget_drained_disks(engine, node)


def forget_drained_disks(engine: Engine, node: str) -> None:
    """Forget what a drain moved away."""
    if engine.memo.get(CORE_DRAINED_FROM) == node:
        del engine.memo[CORE_DRAINED_FROM]
    for disk in _taken_from(engine, node):
        del engine.memo[f"drained-from:{disk.id}"]


def _move_core_away(engine: Engine, node: str, remember: bool) -> None:
    """Move the core resources, except after forced quorum, which depends on this node (Q13)."""
    cluster = engine.facts.cluster
    if cluster.current_host == node and not cluster.forced and (target := best_core_owner(engine)):
        give_core(engine, target)
        if remember:
            engine.memo[CORE_DRAINED_FROM] = node


def _owned(engine: Engine, node: str) -> list[Disk]:
    """Return the disks of the node that can move alone. Those of roles and of the core resources cannot."""
    together = {DiskUse.ROLE, *([DiskUse.WITNESS] if engine.facts.cluster.current_host == node else [])}
    return [disk for disk in engine.facts.all(Disk) if disk.owner == node and disk.use not in together]


def _taken_from(engine: Engine, node: str) -> list[Disk]:
    return [disk for disk in engine.facts.all(Disk) if engine.memo.get(f"drained-from:{disk.id}") == node]


def _witness_disk(engine: Engine) -> Disk | None:
    witness = engine.facts.find(Witness, "witness")
    return engine.facts.find(Disk, witness.disk) if witness else None
