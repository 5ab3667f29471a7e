"""Estimates what each node gets if another node fails.

The cluster starts each role on the node with the most free memory, so the roles of a failed node level the free memory
of the others. Preferred owners and placement rules can change this: the result is for bars, and no forecast.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from clusters.domain.items import Node
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.placement.hypervisors import is_down
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.utilization import Utilization


@dataclass(frozen=True, slots=True)
class FailoverLoad:
    """What a node gets after the failure of `source`: an amount of memory, and its share of all that fails over."""

    source: str
    memory_mb: int
    share: float


def failover_loads(nodes: Iterable[Node]) -> dict[str, FailoverLoad]:
    """Return what each node gets if the other node with the most memory in use fails. Some nodes may get nothing."""
    in_service = [node for node in nodes if node.state in IN_SERVICE]
    if any(node.is_memory_unknown for node in in_service):
        return {}
    running = [(node, memory) for node in in_service if (memory := node.memory)]
    fullest = sorted(running, key=lambda pair: (-pair[1].used_mb, pair[0].name))[:2]
    # The fullest node itself can only get the roles of the second one.
    loads = (_loads_after(failed, memory.used_mb, running) for failed, memory in reversed(fullest))
    return {node: load for by_node in loads for node, load in by_node.items()}


def _loads_after(failed: Node, amount: int, running: Iterable[tuple[Node, Utilization]]) -> dict[str, FailoverLoad]:
    others = ((node, memory) for node, memory in running if node is not failed)
    free = {node.id: memory.free_mb for node, memory in others if not (node_refusal(node) or is_down(node))}
    if not free or not amount:
        return {}
    level = _level_after(amount, free)
    added = {node: round(free_mb - level) for node, free_mb in free.items() if free_mb > level}
    return {node: FailoverLoad(failed.id, megabytes, megabytes / amount) for node, megabytes in added.items()}


def _level_after(amount: int, free: Mapping[str, int]) -> float:
    """Return the free memory of the nodes that get something. It is negative if the amount does not fit."""
    total = 0
    level = 0.0
    for count, free_mb in enumerate(sorted(free.values(), reverse=True), 1):
        if total and level >= free_mb:
            break
        total += free_mb
        level = (total - amount) / count
    return level
