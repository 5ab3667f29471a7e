"""Whether the other nodes have enough memory for the roles of a node that fails, for the status strip.

The strip is rendered for every change, and most changes do not matter for placement. The result is therefore kept until
a change does.
"""

from collections.abc import Hashable, Iterable
from dataclasses import dataclass

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Node, Resource, Role
from clusters.domain.observing.changes import ItemChange
from clusters.domain.state import State
from clusters.domain.verdicts.margin import NodeFailure, single_failures
from clusters.presenters.lists.moves import NEVER, changes_since


@dataclass(frozen=True, slots=True)
class _CachedLoss:
    roles: int  # number of the observation of the roles
    resources: int
    nodes: Hashable
    loss: NodeFailure | None


_cache: dict[int, _CachedLoss] = {}


def unplaced(cluster_id: int | None, state: State) -> NodeFailure | None:
    """Return the failure of a node that would leave roles without a node; None if any node can fail. Without an id,
    nothing is cached."""
    if cluster_id is None:
        return next((loss for loss in single_failures(state) if loss.stranded), None)
    cached = _cache.get(cluster_id)
    roles, moved = changes_since(cluster_id, Role.kind, state, cached.roles if cached else NEVER)
    resources, changed = changes_since(cluster_id, Resource.kind, state, cached.resources if cached else NEVER)
    nodes = _nodes(state)
    if cached is None or cached.nodes != nodes or _matters(moved) or _matters(changed):
        loss = next((loss for loss in single_failures(state) if loss.stranded), None)
    else:
        loss = cached.loss
    _cache[cluster_id] = _CachedLoss(roles, resources, nodes, loss)
    return loss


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


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _cache.pop(cluster_id, None)


def _nodes(state: State) -> Hashable:
    nodes = tuple((node.id, node.name, node.state, node.paused, node.drain, node.memory_mb) for node in state.nodes())
    return nodes, state.cluster.profile, state.cluster.properties


def _matters(changes: Iterable[ItemChange] | None) -> bool:
    """Return whether a change can affect placement. None means that there were too many changes to tell."""
    return changes is None or any(
        _placement_fields(change.before) != _placement_fields(change.after) for change in changes
    )


def _placement_fields(item: object) -> Hashable:
    """Return the fields that placement uses."""
    if isinstance(item, Role):
        return (
            item.name, item.type, item.state in INACTIVE, item.owner, item.target, item.priority, item.memory_mb,
            item.persistent_online, item.preferred_owners, item.anti_affinity, item.apart_always, item.failed_nodes,
        )  # fmt: skip
    return item.possible_owners if isinstance(item, Resource) else None
