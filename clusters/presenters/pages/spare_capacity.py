"""How full the memory of a cluster would be after the loss of a node. Whether the roles fit is for the judge."""

from collections.abc import Iterable

from clusters.domain.items import Node


def memory_after_loss(nodes: Iterable[Node]) -> tuple[Node, int] | None:
    """Return the node whose failure would leave the least memory, and how much of the rest would be in use, in percent;
    None if memory is unknown or only one node is up."""
    up = [node for node in nodes if node.state in ("up", "paused")]
    known = [(node, memory) for node in up if (memory := node.memory)]
    if len(up) < 2 or len(known) < len(up):
        return None
    # This is the node with the most memory. Of a paused node, only the used memory counts.
    worst, _memory = max(known, key=lambda pair: pair[1].used_mb + (0 if pair[0].paused else pair[1].free_mb))
    available = sum(memory.all_mb for node, memory in known if not node.paused and node is not worst)
    used = sum(memory.used_mb for _node, memory in known)
    return worst, round(100 * used / available) if available else 100
