"""Turns a stored incident back to what was known of it at an earlier time."""

from dataclasses import replace
from datetime import datetime

from clusters.domain.incidents.incident import AffectedRole, Incident
from clusters.domain.incidents.outcomes import as_in_state
from clusters.domain.items import Role
from clusters.domain.state import State


def incident_before(incident: Incident, end: datetime, state: State) -> Incident | None:
    """Return the incident as it was just before `end`, when the cluster had this state; None if it began later.

    Only its last level and summary are stored. Of former failures, the roles are not known.
    """
    if incident.began_at < end:
        roles = (_role_before(role, incident, end, state) for role in incident.roles)
        return replace(
            incident,
            roles=tuple(role for role in roles if role),
            cause_ended_at=_if_before(incident.cause_ended_at, end),
            ended_at=_if_before(incident.ended_at, end),
        )
    failures = [failure for failure in incident.earlier if failure.began_at < end]
    if not failures:
        return None
    *earlier, last = failures
    return replace(
        incident,
        began_at=last.began_at,
        summary=last.summary,
        roles=(),
        cause_ended_at=None,
        ended_at=_if_before(last.ended_at, end),
        times=incident.times - len(incident.earlier) + len(earlier),
        earlier=tuple(earlier),
    )


def _if_before(at: datetime | None, end: datetime) -> datetime | None:
    return at if at and at < end else None


def _role_before(affected: AffectedRole, incident: Incident, end: datetime, state: State) -> AffectedRole | None:
    if affected.since < end:
        return affected
    role, stopped_at = state.find(Role, affected.id), affected.stopped_at or incident.began_at
    return as_in_state(affected, role, stopped_at) if role and stopped_at < end else None
