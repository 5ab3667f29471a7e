"""An episode is what happens to a role between two lasting statuses: one move, one restart, one start or one stop."""

from dataclasses import dataclass, field, replace
from datetime import datetime

from clustermgr.backends.windows.history.evidence import Effect, RoleEvidence
from clustermgr.backends.windows.history.explanations import NOTICED_WITHIN, SAME_MOMENT
from clusters.domain.items import Role
from clusters.domain.log import Cause, ChangeReason, Transition
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import (
    CONNECTED_STATUSES,
    LASTING_STATUSES,
    LIVE_STATUSES,
    MOVING_STATUSES,
    RoleStatus,
)


@dataclass(slots=True)
class Episode:
    """`source` and `owner` are the role's node before it, and now. `waiting` are its transitions without a cause."""

    role: str
    source: str
    owner: str
    began_at: datetime
    changed_at: datetime
    is_planned: bool = False  # the role had a status that only a move without a failure has
    is_manual: bool = False  # it looks as if somebody had started, stopped, paused or resumed the role
    is_own_move: bool = False  # the console moves the role; only then is its target known
    is_in_drain: bool = False  # its source was being drained when it began
    precedes_drain: bool = False  # after its end, its source was read and was not being drained
    was_waiting: bool = False  # before it began, the role was already waiting for a node
    was_unknown: bool = False  # nobody could read its status, such as without quorum
    is_live: bool = False  # the role is being live migrated, or waits for that
    has_moved: bool = False
    has_failed: bool = False  # the role is failed at its end
    is_over: bool = False
    reason: ChangeReason | None = None
    failure: ChangeReason | None = None  # of a resource, on its present owner
    waiting: list[Transition] = field(default_factory=list)

    def follow(self, role: Role, at: datetime) -> None:
        if role.owner != self.owner:
            self.has_moved = True
            if self.failure:
                self.reason = replace(self.failure, cause=Cause.FAILOVER)
                self.failure = None
        self.owner = role.owner
        self.changed_at = at
        self.is_own_move |= bool(role.target)
        self.is_planned |= role.status in MOVING_STATUSES
        self.is_live = role.status in LIVE_STATUSES
        self.was_unknown |= role.state is RoleState.UNKNOWN
        self.has_failed = role.state is RoleState.FAILED
        self.is_over = _is_lasting(role) or (self.has_moved and role.status == RoleStatus.QUEUED)

    def fail(self, reason: ChangeReason) -> None:
        """Note that a resource has failed. A restart belongs to the change in progress, but a failover does not."""
        self.failure, self.reason = reason, self.reason or reason

    def use(self, evidence: RoleEvidence) -> None:
        if evidence.effect is Effect.RESTART and self.has_moved:
            self.reason = self.reason or replace(evidence.reason, cause=Cause.FAILOVER)
        elif evidence.effect is Effect.RESTART:
            self.fail(evidence.reason)
        else:
            self.reason = self.reason or evidence.reason

    def continues_with(self, role: Role, at: datetime) -> bool:
        """Return whether the next change of the role belongs to this episode."""
        is_moved = role.owner != self.owner
        if is_moved and not self.failure and (self.is_manual or (self.is_planned and self.has_moved)):
            return False
        if is_moved and self.is_live and not keeps_running(role):
            return False
        if role.status in MOVING_STATUSES and not self.is_planned:
            return not self.is_over and not self.is_manual and self.reason is None
        # The cluster restarts a failed role immediately, or only much later.
        return not self.is_over or (self.has_failed and at - self.changed_at <= SAME_MOMENT)

    def is_explained_by(self, evidence: RoleEvidence) -> bool:
        """Return whether the event happened at this time, and leads to what the role did."""
        if not self.began_at - NOTICED_WITHIN <= evidence.at <= self.changed_at + SAME_MOMENT:
            return False
        if evidence.source not in (self.source, ""):
            return False
        has_arrived = self.has_moved and evidence.target in (self.owner, "")
        match evidence.effect:
            case Effect.MOVE:
                return has_arrived or (self.is_planned and not self.has_moved)
            case Effect.FAILOVER:
                return has_arrived and not self.is_planned
            case Effect.RESTART:
                # Somebody may have moved the role a little later, because it had failed.
                is_in_time = not self.has_moved or self.began_at - evidence.at <= SAME_MOMENT
                return is_in_time and not self.is_planned and not self.is_manual
            case Effect.STOP:
                return not self.has_moved and not self.is_planned


def keeps_running(role: Role) -> bool:
    """Return whether the role has a status that can follow a live migration which has not failed."""
    return role.status == RoleStatus.LIVE_MIGRATING or role.status in CONNECTED_STATUSES


def _is_lasting(role: Role) -> bool:
    """Return whether the role keeps its status until something else happens."""
    return role.status in LASTING_STATUSES and role.state is not RoleState.PENDING
