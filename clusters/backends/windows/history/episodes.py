"""An episode is what happens to a role between two lasting statuses: one move, one restart, one start or one stop."""

from dataclasses import dataclass, field, replace
from datetime import datetime

from clusters.backends.windows.history.evidence import Effect, RoleEvidence
from clusters.backends.windows.history.explanations import NOTICED_WITHIN, SAME_MOMENT
from clusters.domain.items import Role
from clusters.domain.lifecycle import CHANGING, role_severity
from clusters.domain.log import Cause, ChangeReason, Transition
from clusters.domain.move_methods import MOVE_STATUSES
from clusters.domain.states import RoleState

PLANNED_MOVES = frozenset({*MOVE_STATUSES, "queued"})
NOT_LASTING = frozenset({"unmonitored", "unknown", "application-critical"})


@dataclass(slots=True)
class Episode:
    """`source` and `owner` are the role's node before it, and now. `waiting` are its transitions without a cause."""

    role: str
    source: str
    owner: str
    began_at: datetime
    changed_at: datetime
    is_planned: bool = False  # the role had a status that only a move without a failure has
    was_unknown: bool = False  # nobody could read its status, such as without quorum
    has_failed: bool = False  # the role is failed at its end
    is_over: bool = False
    reason: ChangeReason | None = None
    waiting: list[Transition] = field(default_factory=list)

    @property
    def has_moved(self) -> bool:
        return self.owner != self.source

    @property
    def present_reason(self) -> ChangeReason | None:
        """The reason of its next transitions: a restart on another node is a failover."""
        if self.reason and self.reason.cause is Cause.RESTART and self.has_moved:
            return replace(self.reason, cause=Cause.FAILOVER)
        return self.reason

    def follow(self, role: Role, at: datetime) -> None:
        self.owner, self.changed_at = role.owner, at
        self.is_planned |= role.status in PLANNED_MOVES
        self.was_unknown |= role.state is RoleState.UNKNOWN
        self.has_failed, self.is_over = role.state is RoleState.FAILED, is_lasting(role)

    def is_explained_by(self, evidence: RoleEvidence) -> bool:
        """Return whether the event happened at this time, and leads to what the role did."""
        if not self.began_at - NOTICED_WITHIN <= evidence.at <= self.changed_at + SAME_MOMENT:
            return False
        if evidence.source not in (self.source, ""):
            return False
        has_arrived = self.has_moved and evidence.target in (self.owner, "")
        match evidence.effect:
            case Effect.MOVE:
                return has_arrived or (self.is_planned and not self.has_moved and not self.is_over)
            case Effect.FAILOVER:
                return has_arrived and not self.is_planned
            case Effect.RESTART:
                # Somebody may have moved the role a little later, because it had failed.
                return not self.is_planned and (not self.has_moved or self.began_at - evidence.at <= SAME_MOMENT)
            case Effect.STOP:
                return not self.has_moved and not self.is_planned


def is_lasting(role: Role) -> bool:
    """Return whether the role keeps its status until something else happens."""
    is_changing = role_severity(role.status) == CHANGING and role.status != "paused"
    return not is_changing and role.status not in NOT_LASTING and role.state is not RoleState.PENDING
