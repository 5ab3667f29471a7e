"""Finds why roles changed. Events and the states of nodes can come before or after the change of a role.

A transition is reported immediately, and again when its cause becomes known. A reported cause is never withdrawn, so a
role rather has none than a likely one.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta

from clustermgr.backends.windows.history.episodes import Episode, keeps_running
from clustermgr.backends.windows.history.evidence import RoleEvidence
from clustermgr.backends.windows.history.explanations import (
    KEPT,
    OUTSIDE,
    SAME_MOMENT,
    UNKNOWN,
    with_reason,
    without_old,
)
from clustermgr.backends.windows.history.journal import ChangeLog
from clustermgr.backends.windows.history.node_reasons import NodeChange, explain_by_node
from clusters.domain.items import Role
from clusters.domain.log import Cause, ChangeReason, Transition
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.values.role_statuses import MOVING_STATUSES, RoleStatus

MAX_EPISODES = 5  # kept for each role
WRITTEN_WITHIN = timedelta(seconds=1)  # so long after a change, its event is in the log


class RoleCauses:
    """The recent episodes of each role, and its recent events that explain none of them yet."""

    def __init__(self, journal: ChangeLog) -> None:
        self.lost_unobserved: set[str] = set()  # nodes that left while the cluster was not observed, or had no quorum
        self._journal = journal
        self._episodes: dict[str, list[Episode]] = {}
        self._unused: dict[str, list[RoleEvidence]] = {}

    def episode_of(self, before: Role, after: Role, at: datetime, *, is_manual: bool) -> Episode:
        """Return the episode that this change of a role continues or begins."""
        episodes = self._episodes.setdefault(after.id, [])
        if not episodes or is_manual or not episodes[-1].continues_with(after, at):
            is_planned = before.status in MOVING_STATUSES and keeps_running(after)
            was_waiting = before.status == RoleStatus.WAITING
            new = Episode(after.id, before.owner, before.owner, at, at, is_planned, is_manual, was_waiting=was_waiting)
            episodes[:] = [*episodes, new][-MAX_EPISODES:]
        return episodes[-1]

    def follow(self, episode: Episode, role: Role, at: datetime, owner: NodeChange | None, failed: str) -> None:
        """Continue the episode of a changed role.

        `owner` is its former owner, if that can explain the change. `failed` is the name of a resource that has failed.
        """
        is_moved = role.owner != episode.owner
        if failed and not (is_moved and episode.is_planned):
            episode.fail(ChangeReason(Cause.RESTART, say("resource-failed", resource=failed)))
        episode.follow(role, at)
        if owner:
            explain_by_node(episode, owner, at)
        for evidence in self._unused.pop(role.id, []):
            self.add_evidence(evidence)
        self._report_reason(episode)

    def add_change(self, transition: Transition, role: str) -> None:
        """Report a change of a role or of one of its resources, with the cause of its episode."""
        episode = self._episodes[role][-1] if role in self._episodes else None
        if episode is None or (episode.is_over and episode.changed_at != transition.at):
            self._journal.add(with_reason(transition, UNKNOWN))
            return
        self._journal.add(with_reason(transition, episode.reason or UNKNOWN))
        if episode.reason is None:
            episode.waiting.append(transition)

    def add_evidence(self, evidence: RoleEvidence) -> None:
        fitting = [episode for episode in self._episodes.get(evidence.role, []) if episode.is_explained_by(evidence)]
        if not fitting:
            self._unused.setdefault(evidence.role, []).append(evidence)
            return
        episode = min(fitting, key=lambda episode: abs(episode.began_at - evidence.at))
        episode.use(evidence)
        self._report_reason(episode)

    def add_node(self, change: NodeChange, at: datetime) -> Iterator[Episode]:
        """Explain the episodes that began on a changed node just before the console read it, and yield them."""
        for episode in (episodes[-1] for episodes in self._episodes.values()):
            if episode.source == change.after.id and episode.reason is None and at - episode.began_at <= SAME_MOMENT:
                explain_by_node(episode, change, at)
                self._report_reason(episode)
                yield episode

    def confirm_nodes(self, state: State) -> None:
        """Note that the nodes were read. A drain that begins later has not caused the moves that are over, such as the
        failback to the previous node of a patching run."""
        active = {node.id for node in state.nodes() if not node.paused and node.drain is not DrainState.DRAINING}
        for episode in (episodes[-1] for episodes in self._episodes.values()):
            episode.precedes_drain |= episode.is_over and episode.has_moved and episode.source in active

    def confirm_manual(self, node: str, read_at: datetime) -> None:
        """Note that the System log of a node was read. It would have said if the cluster had stopped a role itself."""
        for episode in (episode for episodes in self._episodes.values() for episode in episodes):
            if episode.is_manual and episode.source == node and read_at - episode.began_at >= WRITTEN_WITHIN:
                episode.reason = episode.reason or OUTSIDE
                self._report_reason(episode)

    def was_preempted(self, role: str) -> bool:
        reasons = (episode.reason for episode in self._episodes.get(role, [])[-1:])
        return any(reason and reason.cause is Cause.PRIORITY for reason in reasons)

    def forget(self, now: datetime, state: State) -> None:
        self._unused = without_old(self._unused, now)
        self._episodes = {
            role: episodes
            for role, episodes in self._episodes.items()
            if state.find(Role, role)
            and (now - episodes[-1].changed_at < KEPT or not episodes[-1].is_over or self.was_preempted(role))
        }

    def _report_reason(self, episode: Episode) -> None:
        if episode.reason:
            for transition in episode.waiting:
                self._journal.explain(with_reason(transition, episode.reason))
            episode.waiting.clear()
