"""What the state of its former owner says about the change of a role. Windows logs no event for each role."""

from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.windows.history.episodes import Episode
from clustermgr.backends.windows.history.explanations import SAME_MOMENT
from clusters.domain.items import Node
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say
from clusters.domain.states import DrainState, NodeState


@dataclass(frozen=True, slots=True)
class NodeChange:
    """A node in the former and in the present state."""

    before: Node
    after: Node

    @property
    def is_draining(self) -> bool:
        # A drain can begin and end between two reads.
        has_drained = self.after.paused and self.before.drain is not self.after.drain
        return has_drained or DrainState.DRAINING in (self.before.drain, self.after.drain)


def explain_by_node(episode: Episode, change: NodeChange, at: datetime) -> None:
    """Give the episode the reason that follows from this node, which the role is on or has just left."""
    if change.after.id == episode.source and change.is_draining and at - episode.began_at <= SAME_MOMENT:
        episode.is_in_drain = not episode.is_own_move and not episode.precedes_drain
    loss = _loss(episode, change.after)
    episode.reason = loss or episode.reason or _drain(episode, change.after)
    if loss and change.after.state is NodeState.ISOLATED and not episode.has_moved:
        episode.failure = loss  # if the role leaves, this is a failover


def _loss(episode: Episode, node: Node) -> ChangeReason | None:
    if episode.was_waiting or episode.is_manual:
        return None
    # A quarantined node keeps this state when it fails, so only orderly moves are due to the quarantine.
    if node.state is NodeState.QUARANTINED and episode.is_planned:
        return ChangeReason(Cause.CLUSTER, say("node-was-quarantined", node=node.name))
    if node.state is NodeState.ISOLATED:
        cause = Cause.FAILOVER if episode.has_moved else Cause.CLUSTER
        return ChangeReason(cause, say("node-was-isolated", node=node.name))
    if node.state is NodeState.DOWN and not (episode.is_planned and episode.is_over):
        return ChangeReason(Cause.FAILOVER, say("node-lost", node=node.name))
    return None


def _drain(episode: Episode, node: Node) -> ChangeReason | None:
    if not episode.is_in_drain or node.id != episode.source:
        return None
    if node.paused and (episode.is_planned or episode.has_moved):
        return ChangeReason(Cause.DRAIN, say("node-was-paused", node=node.name))
    # A node that shuts down also reports a drain if its roles only fail over.
    return ChangeReason(Cause.DRAIN, say("node-stopped", node=node.name)) if episode.is_planned else None
