"""Whether the nodes of a cluster have the same hardware. A difference blocks nothing (F24)."""

from collections.abc import Iterable

from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say


def hardware_hint(nodes: Iterable[Node]) -> Message:
    """Return that the nodes differ, or NOTHING. Nodes whose hardware is unknown do not count."""
    known = (node for node in nodes if node.memory_mb is not None and node.cpus is not None)
    kinds = {(node.hardware, node.memory_mb, node.cpus) for node in known}
    models = sorted({hardware for hardware, _, _ in kinds})
    return say("nodes-differ", kinds=len(kinds), hardware=", ".join(models)) if len(kinds) > 1 else NOTHING
