"""Finds why roles changed. Events and the states of nodes can come before or after the change of a role.

A transition is reported at once, and again when its cause becomes known. A reported cause is never withdrawn, so a role
rather has none than a likely one.
"""

from collections.abc import Iterator
from datetime import datetime

from clusters.backends.windows.history.episodes import PLANNED_MOVES, Episode
from clusters.backends.windows.history.evidence import RoleEvidence
from clusters.backends.windows.history.explanations import (
    KEPT,
    OUTSIDE,
    SAME_MOMENT,
    UNKNOWN,
    explain_all,
    with_reason,
    without_old,
)
from clusters.backends.windows.history.journal import Journal
from clusters.domain.items import Node, Role
from clusters.domain.log import Cause, ChangeReason, Transition
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, Priority, RoleState

MAX_EPISODES = 5  # kept for each role

NodeChange = tuple[Node, Node]
"""A node in the former and in the present state."""


class RoleCauses:
    """The recent episodes of each role, and its recent events that explain none of them yet."""

    def __init__(self, journal: Journal) -> None:
        self._journal = journal
        self._episodes: dict[str, list[Episode]] = {}
        self._unused: dict[str, list[RoleEvidence]] = {}

    def follow(self, before: Role, after: Role, at: datetime, source: NodeChange | None, failed: str) -> Episode:
        """Continue or begin the episode of a changed role.

        `source` is its former owner, if the state of that can explain the change, and
        `failed` the name of a resource that has failed.
        """
        episode = self._episode(before, after, at)
        episode.follow(after, at)
        if failed:
            self._explain(episode, ChangeReason(Cause.RESTART, say("resource-failed", resource=failed)))
        if source:
            self._explain_by_node(episode, source)
        for evidence in self._unused.pop(after.id, []):
            self.add_evidence(evidence)
        return episode

    def add_change(self, transition: Transition, role: str) -> None:
        """Report a change of a role or of one of its resources, with the cause of its episode."""
        episode = self._episodes.get(role, [None])[-1]
        if episode is None or (episode.is_over and episode.changed_at != transition.at):
            self._journal.add(with_reason(transition, UNKNOWN))
            return
        self._journal.add(with_reason(transition, episode.present_reason or UNKNOWN))
        if episode.reason is None:
            episode.waiting.append(transition)

    def add_evidence(self, evidence: RoleEvidence) -> None:
        fitting = [episode for episode in self._episodes.get(evidence.role, []) if episode.is_explained_by(evidence)]
        if not fitting:
            self._unused.setdefault(evidence.role, []).append(evidence)
            return
        episode = min(fitting, key=lambda episode: abs(episode.began_at - evidence.at))
        if episode.reason is None:
            self._explain(episode, evidence.reason)

    def add_node(self, node: NodeChange, at: datetime) -> Iterator[Episode]:
        """Explain the episodes that began on a changed node just before the console read it, and yield them."""
        for episodes in self._episodes.values():
            episode = episodes[-1]
            if episode.source == node[0].id and episode.reason is None and at - episode.began_at <= SAME_MOMENT:
                self._explain_by_node(episode, node)
                yield episode

    def forget(self, now: datetime, state: State) -> None:
        since = now - KEPT
        self._episodes = {
            role: episodes
            for role, episodes in self._episodes.items()
            if episodes[-1].changed_at > since or (not episodes[-1].is_over and state.find(Role, role))
        }
        self._unused = without_old(self._unused, now)

    def _episode(self, before: Role, after: Role, at: datetime) -> Episode:
        episodes = self._episodes.setdefault(after.id, [])
        last = episodes[-1] if episodes else None
        is_manual = _is_manual(before, after)
        if last and not is_manual and _continues(last, after, at):
            return last
        episodes.append(Episode(after.id, before.owner, before.owner, at, at, reason=OUTSIDE if is_manual else None))
        episodes[-1].is_planned = before.status in PLANNED_MOVES
        del episodes[:-MAX_EPISODES]
        return episodes[-1]

    def _explain_by_node(self, episode: Episode, node: NodeChange) -> None:
        if reason := _node_reason(episode, *node):
            self._explain(episode, reason)

    def _explain(self, episode: Episode, reason: ChangeReason) -> None:
        """Give the episode this reason, which replaces an earlier one for its further transitions."""
        episode.reason = reason
        explain_all(episode.waiting, episode.present_reason or reason, self._journal)


def _continues(last: Episode, role: Role, at: datetime) -> bool:
    if role.status in PLANNED_MOVES and not last.is_planned:
        return not last.is_over and last.reason is None
    # The cluster restarts a failed role at once, or only much later.
    return not last.is_over or (last.has_failed and at - last.changed_at <= SAME_MOMENT)


def _is_manual(before: Role, after: Role) -> bool:
    """Return whether somebody started, stopped, paused or resumed the role."""
    if {before.status, after.status} == {"running", "paused"}:
        return True
    # After a failure, the cluster itself no longer wants a role with this priority online.
    is_dropped = after.priority == Priority.NO_AUTO_START and not after.persistent_online
    return (
        before.persistent_online != after.persistent_online and not is_dropped and after.state is not RoleState.FAILED
    )


def _node_reason(episode: Episode, before: Node, node: Node) -> ChangeReason | None:
    """Return the reason that the state of the role's former owner gives."""
    if node.state is NodeState.QUARANTINED:
        return ChangeReason(Cause.CLUSTER, say("node-was-quarantined", node=node.name))
    if node.state is NodeState.ISOLATED:
        return ChangeReason(Cause.FAILOVER, say("node-was-isolated", node=node.name))
    if node.state is NodeState.DOWN and not (episode.is_planned and episode.is_over):
        return ChangeReason(Cause.FAILOVER, say("node-lost", node=node.name))
    # A drain can begin and end between two reads.
    is_draining = DrainState.DRAINING in (before.drain, node.drain) or (node.paused and before.drain is not node.drain)
    if is_draining and episode.reason is None and (episode.is_planned or episode.has_moved):
        return ChangeReason(Cause.DRAIN, say("node-was-paused", node=node.name))
    return None
