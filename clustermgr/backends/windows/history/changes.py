"""Turns the differences between two states into transitions."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import cast

from clustermgr.backends.windows.history import log_choice
from clustermgr.backends.windows.history.episodes import Episode
from clustermgr.backends.windows.history.log_choice import Choice
from clustermgr.backends.windows.history.node_reasons import NodeChange
from clustermgr.backends.windows.history.past import Past
from clustermgr.backends.windows.history.role_causes import RoleCauses
from clustermgr.backends.windows.history.state_causes import StateCauses
from clusters.domain.events import narration
from clusters.domain.items import (
    ClusterInfo,
    Disk,
    GroupSet,
    Interface,
    Network,
    Node,
    Resource,
    Role,
    VolumeAccess,
    Witness,
)
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition, field_text
from clusters.domain.observing.changes import ItemChange
from clusters.domain.state import State
from clusters.domain.states import Priority, ResourceState, RoleState
from clusters.domain.values.node_states import LOST
from clusters.domain.values.role_statuses import RoleStatus

RECORDED_FIELDS = {
    item.kind: narration.RECORDED_FIELDS.get(item.kind, ("state",))
    for item in (ClusterInfo, Node, Network, Interface, Disk, VolumeAccess, Witness, Role, Resource)
}
"""By kind. The ledger itself records the settings of virtual machines."""


class Step:
    """The changes from one state to the next. `old` is empty if the console did not observe the time between them."""

    def __init__(
        self, old: State, new: State, at: datetime, roles: RoleCauses, others: StateCauses, past: Past
    ) -> None:
        self._old = old
        self._new = new
        self._at = at
        self._roles = roles
        self._others = others
        self._past = past
        # Without quorum every node is down, and no role fails over.
        self._is_running = bool(old.cluster.has_quorum and new.cluster.has_quorum)
        self.logs: dict[Choice, None] = {}  # those that are worth reading now

    def record(self, changes: Sequence[ItemChange]) -> None:
        if not self._is_running:
            self._roles.lost_unobserved = {node.id for node in self._new.all(Node) if node.state in LOST}
        changes = [change for change in changes if change.before and change.after]
        failed = {resource.role: resource.name for resource in _failed_resources(changes)}
        # Roles come first, because their resources change for the same reason.
        for change in sorted(changes, key=lambda change: change.key.kind != Role.kind):
            if isinstance(change.before, Role) and isinstance(change.after, Role):
                self._follow_role(change.before, change.after, failed.get(change.key.id, ""))
            elif isinstance(change.before, Node) and isinstance(change.after, Node):
                self._follow_node(change.before, change.after)
            self._record_transitions(change)

    def _follow_role(self, before: Role, after: Role, failed: str) -> None:
        if all(getattr(before, name) == getattr(after, name) for name in ("owner", "status", "persistent_online")):
            return
        episode = self._roles.episode_of(before, after, self._at, is_manual=self._is_manual(before, after))
        former = self._old.find(Node, before.owner)
        node = self._new.find(Node, before.owner)
        is_telling = self._is_running and (
            before.owner not in self._roles.lost_unobserved or _has_other_state(former, node)
        )
        owner = NodeChange(former, node) if is_telling and former and node else None
        self._roles.follow(episode, after, self._at, owner, failed)
        self._note_drain(episode)
        self.logs |= dict.fromkeys(log_choice.logs_of_episode(episode, after))

    def _is_manual(self, before: Role, after: Role) -> bool:
        """Return whether the role was started, stopped, paused or resumed, and no rule of the cluster explains that."""
        if {before.status, after.status} == {RoleStatus.RUNNING, RoleStatus.PAUSED}:
            return True
        if not self._is_running or before.persistent_online == after.persistent_online or before.owner != after.owner:
            return False
        if not after.persistent_online:
            # After a failure, the cluster itself no longer wants a role with this priority online.
            return after.priority != Priority.NO_AUTO_START and after.state is not RoleState.FAILED
        sets = self._new.all(GroupSet)
        providers = {provider for group in sets for provider in group.providers}
        is_provider = any(group.id in providers and after.id in group.members for group in sets)
        return not is_provider and not self._roles.was_preempted(after.id)

    def _follow_node(self, before: Node, after: Node) -> None:
        if self._is_running and (before.state, before.drain) != (after.state, after.drain):
            self._roles.lost_unobserved.discard(after.id)
            if before.state is not after.state:
                self._past.add_beginning(after, after.state, self._at, self._new)
            for episode in self._roles.add_node(NodeChange(before, after), self._at):
                self._note_drain(episode)

    def _note_drain(self, episode: Episode) -> None:
        source = self._new.find(Node, episode.source)
        if source and episode.has_moved and episode.reason and episode.reason.cause is Cause.DRAIN:
            self._past.add_drained(Key(Role.kind, episode.role), source)

    def _record_transitions(self, change: ItemChange) -> None:
        item = change.after
        assert item
        for transition in _transitions(change, self._at):
            if isinstance(item, Role | Resource) and (item.kind, transition.what) not in narration.MANUAL_FIELDS:
                self._roles.add_change(transition, item.role if isinstance(item, Resource) else item.id)
            else:
                self._others.add_change(transition, item)
            self.logs |= dict.fromkeys(log_choice.logs_of_change(transition, item, self._new))


def _has_other_state(before: Node | None, after: Node | None) -> bool:
    return before is not None and after is not None and before.state is not after.state


def _transitions(change: ItemChange, at: datetime) -> Iterator[Transition]:
    for what in RECORDED_FIELDS.get(change.key.kind, ()):
        before = field_text(getattr(change.before, what))
        after = field_text(getattr(change.after, what))
        if before != after:
            yield Transition(at, change.key, what, before, after)


def _failed_resources(changes: Sequence[ItemChange]) -> Iterator[Resource]:
    for change in changes:
        before = change.before
        after = change.after
        is_failed = isinstance(after, Resource) and after.state is ResourceState.FAILED
        if is_failed and isinstance(before, Resource) and before.state is not ResourceState.FAILED:
            yield cast(Resource, after)
