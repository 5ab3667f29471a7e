"""Whether the nodes of a cluster have the same hardware. A difference blocks nothing (F24)."""

from collections import Counter
from collections.abc import Iterable, Sequence

from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say

MEMORY_TOLERANCE = 0.01  # firmware reserves some memory, and not the same amount in equal servers


def hardware_hint(nodes: Iterable[Node]) -> Message:
    """Return that the nodes differ, or NOTHING. Nodes whose hardware is unknown do not count."""
    known = [node for node in nodes if node.memory_mb is not None and node.cpus is not None]
    memory = comparable_memory(known)
    processors = {node.processor for node in known if node.processor}
    models_by_node = {node.id: _model(node) if len(processors) > 1 else node.hardware for node in known}
    kinds = {(models_by_node[node.id], memory[node.id], node.cpus) for node in known}
    models = sorted({hardware for hardware, _, _ in kinds})
    return say("nodes-differ", kinds=len(kinds), hardware=", ".join(models)) if len(kinds) > 1 else NOTHING


def _model(node: Node) -> str:
    return f"{node.hardware} ({node.processor})" if node.processor not in (None, "", node.hardware) else node.hardware


def comparable_memory(nodes: Sequence[Node]) -> dict[str, int]:
    """Return the memory of each node, with one figure for amounts that are nearly equal; 0 if it is unknown."""
    sizes = [size for size, _count in Counter(node.memory_mb or 0 for node in nodes).most_common()]
    return {
        node.id: next(size for size in sizes if abs(size - (node.memory_mb or 0)) <= size * MEMORY_TOLERANCE)
        for node in nodes
    }
