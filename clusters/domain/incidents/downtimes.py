"""When the roles of an incident were down. Times are in cluster time."""

from datetime import datetime, timedelta
from typing import NamedTuple

from clusters.domain.incidents.incident import NOT_SERVING, AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.rules import RuleCode

BLIND = (RuleCode.NO_RESPONSE, RuleCode.UNOBSERVED_FAILURE)
"""The rules of incidents during which the console sees no role."""


class DownPeriod(NamedTuple):
    began_at: datetime
    ended_at: datetime | None  # None: it continues


def down_periods(incident: Incident, role: AffectedRole) -> tuple[DownPeriod, ...]:
    """Return the interruptions of the role, the oldest first, or none if its downtime is not known."""
    is_down = role.state in NOT_SERVING and incident.is_open
    is_timed = role.state is IncidentOutcome.RESTARTED and incident.restarted_after(role)
    if not incident.is_observed or not (is_down or is_timed):
        return ()
    periods = []
    earliest = None
    for outcome in (*role.former, role):
        began_at = outcome.stopped_at or incident.began_at
        began_at = max(began_at, earliest or began_at)  # a second stop in the first minute has the time of the first
        earliest = max(outcome.since, began_at)
        periods.append(DownPeriod(began_at, earliest if outcome.state is IncidentOutcome.RESTARTED else None))
    return tuple(periods)


def ended_downtime(periods: tuple[DownPeriod, ...]) -> timedelta:
    """Return the sum of the periods that have ended."""
    return sum((period.ended_at - period.began_at for period in periods if period.ended_at), timedelta(0))


def are_roles_known(incident: Incident) -> bool:
    """Return whether the incident has all roles that were interrupted."""
    if incident.rule in BLIND:
        return incident.gap is not None and incident.gap.is_complete
    return incident.is_observed
