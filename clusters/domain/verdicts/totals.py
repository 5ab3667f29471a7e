"""Adds up the memory and storage of a cluster. A sum does not say whether roles fit: `margin.py` decides that."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from clusters.domain.items import Disk, Node
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.placement.hypervisors import is_down
from clusters.domain.states import DiskUse, NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.utilization import Utilization


@dataclass(frozen=True, slots=True)
class ClusterMemory:
    """The memory of the `nodes` that take roles. `total` also has what roles still use on paused nodes.

    The failover reserve is the memory that the largest node has for machines. A single node has none.
    """

    total: Utilization
    nodes: int
    free_mb: int
    reserve_mb: int

    @property
    def spare_mb(self) -> int:
        """Negative if roles use a part of the reserve."""
        return self.free_mb - self.reserve_mb


def memory_hosts(nodes: Iterable[Node]) -> list[Node]:
    """Return the servers for which the cluster reports memory (0: it does not; None: unknown at present)."""
    return [node for node in nodes if node.memory_mb != 0 and not is_guest_node(node)]


def cluster_memory(hosts: Iterable[Node]) -> ClusterMemory | None:
    """Return the sum, or None if no node is in service, or the memory of one of them is unknown."""
    serving = [node for node in hosts if node.state in IN_SERVICE]
    memories = {node.id: node.memory for node in serving}
    total = total_utilization(list(memories.values()))
    if total is None:
        return None
    accepting = [node for node in serving if node.state is NodeState.UP and not (node.paused or is_down(node))]
    free_mb = sum(memory.free_mb for node in accepting if (memory := memories[node.id]))
    reserve_mb = max(node.memory_for_machines_mb for node in accepting) if len(accepting) > 1 else 0
    if accepting:
        unusable_free_mb = sum(memory.free_mb for memory in memories.values() if memory) - free_mb
        total = Utilization(total.used_mb, total.all_mb - unusable_free_mb)
    return ClusterMemory(total, len(accepting or serving), free_mb, reserve_mb)


def volumes_by_fullness(disks: Iterable[Disk]) -> list[Disk]:
    """Return the disks for data whose size the cluster reports: the fullest first, and the unknown ones last."""
    reported = (disk for disk in disks if disk.capacity_mb != 0 and disk.use is not DiskUse.WITNESS)
    # Available storage may have no file system yet.
    volumes = (disk for disk in reported if disk.space or disk.use is not DiskUse.AVAILABLE)
    return sorted(volumes, key=lambda disk: (-disk.space.percent if disk.space else 1, disk.name))


def total_utilization(parts: Sequence[Utilization | None]) -> Utilization | None:
    """Return the sum, or None if there are no parts, or one is unknown."""
    known = [part for part in parts if part]
    if not known or len(known) < len(parts):
        return None
    return Utilization(sum(part.used_mb for part in known), sum(part.all_mb for part in known))
