"""The order in which all pages list what is wrong: by harm. Time decides only among equals."""

from collections.abc import Iterable
from datetime import datetime
from enum import IntEnum
from typing import NamedTuple

from clusters.domain.incidents.conditions.unknowns import HIDES_ROLES
from clusters.domain.incidents.incident import NOT_SERVING, IncidentOutcome
from clusters.domain.incidents.lost_quorum import QUORUM_IN_DOUBT
from clusters.domain.incidents.outcomes import outcome_of
from clusters.domain.incidents.questions import is_recent_question
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Role
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.values.role_statuses import CHANGING, CRITICAL, UNKNOWN, WARNING


class Harm(IntEnum):
    """The worst is first."""

    ROLES_DOWN = 0
    CRITICAL = 1
    UNKNOWN = 2  # whether roles run
    WARNING = 3
    PLANNED = 4


class Rank(NamedTuple):
    """Sorts the worst first, also across clusters. `spare_nodes` can still fail in the cluster."""

    harm: Harm
    negated_roles_down: int
    spare_nodes: int
    is_acknowledged: bool
    began: float


SEVERITIES = {
    Harm.ROLES_DOWN: CRITICAL,
    Harm.CRITICAL: CRITICAL,
    Harm.UNKNOWN: UNKNOWN,
    Harm.WARNING: WARNING,
    Harm.PLANNED: CHANGING,
}


def rank(harm: Harm, roles_down: int, spare_nodes: int, is_acknowledged: bool, began_at: datetime | None) -> Rank:
    """Something without a known beginning comes after its equals."""
    began = began_at.timestamp() if began_at else float("inf")
    return Rank(harm, -roles_down, spare_nodes if harm is Harm.CRITICAL else 0, is_acknowledged, began)


def rank_of_lost_quorum(state: State, is_acknowledged: bool, began_at: datetime | None) -> Rank:
    """A lost quorum counts as the loss of all roles, and so leads all other causes in its cluster."""
    roles = state.all(Role)
    harm = Harm.ROLES_DOWN if any(role.type not in INTERNAL_ROLES for role in roles) else Harm.CRITICAL
    return rank(harm, len(roles) + 1, -1, is_acknowledged, began_at)


def is_still_down(interrupted: Role, recorded: str) -> bool:
    """Return whether a role that a failure has interrupted does not serve yet. One that restarts is down.

    While its state is unknown, the outcome that its incident has `recorded` decides.
    """
    outcome = outcome_of(interrupted)
    return (recorded if outcome is IncidentOutcome.UNKNOWN else outcome) in NOT_SERVING


def is_unknown(role: Role) -> bool:
    """Return whether the cluster cannot say that the role runs, or that it does not."""
    return role.severity == UNKNOWN or outcome_of(role) is IncidentOutcome.UNKNOWN


def harm_of(problems: Iterable[tuple[str, int, Message]], roles_down: int, affected: Iterable[Role]) -> Harm:
    """Return the harm of one cause. Each of its `problems` is a rule, a level and a summary."""
    if roles_down:
        return Harm.ROLES_DOWN
    harm = min((_own_harm(*problem) for problem in problems), default=Harm.WARNING)
    return Harm.UNKNOWN if harm is Harm.WARNING and any(map(is_unknown, affected)) else harm


def _own_harm(rule: str, level: int, summary: Message) -> Harm:
    """A cluster that does not respond may be running normally, unless its nodes say that their service has stopped."""
    if is_recent_question(rule, summary):
        return Harm.PLANNED
    if summary.code in HIDES_ROLES or (rule == RuleCode.NO_RESPONSE and summary.code != QUORUM_IN_DOUBT):
        return Harm.UNKNOWN
    return Harm.CRITICAL if level >= IncidentLevel.CRITICAL else Harm.WARNING
