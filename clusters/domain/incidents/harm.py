"""The order in which all pages list what is wrong: by harm. Time decides only among equals."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from enum import IntEnum
from typing import NamedTuple

from clusters.domain.incidents.incident import IncidentOutcome
from clusters.domain.incidents.outcomes import outcome_of
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Role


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


NOT_SERVING = frozenset({IncidentOutcome.STARTING, IncidentOutcome.WAITING, IncidentOutcome.FAILED})


def rank(harm: Harm, roles_down: int, spare_nodes: int, is_acknowledged: bool, began_at: datetime | None) -> Rank:
    """Something without a known beginning comes after its equals."""
    began = began_at.timestamp() if began_at else float("inf")
    return Rank(harm, -roles_down, spare_nodes if harm is Harm.CRITICAL else 0, is_acknowledged, began)


def is_still_down(interrupted: Role) -> bool:
    """Return whether a role that a failure has interrupted does not serve yet. One that restarts is down."""
    return outcome_of(interrupted) in NOT_SERVING


def harm_of(levels: Mapping[str, int], roles_down: int, interrupted: Iterable[Role]) -> Harm:
    """Return the harm of one cause. `levels` are those of its incidents, by rule."""
    if roles_down:
        return Harm.ROLES_DOWN
    if any(level >= IncidentLevel.CRITICAL for rule, level in levels.items() if rule != RuleCode.NO_RESPONSE):
        return Harm.CRITICAL
    is_unknown = any(outcome_of(role) is IncidentOutcome.UNKNOWN for role in interrupted)
    return Harm.UNKNOWN if is_unknown or RuleCode.NO_RESPONSE in levels else Harm.WARNING
