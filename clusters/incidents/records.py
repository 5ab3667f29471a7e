"""Converts incidents to rows of the table and back."""

from collections.abc import Hashable
from copy import copy
from dataclasses import replace
from datetime import datetime
from typing import Any

from clusters.domain import codec
from clusters.domain.incidents.causes import cause_of
from clusters.domain.incidents.incident import AffectedRole, EarlierFailure, Gap, Incident, IncidentOutcome
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.models import Incident as Row

GAP = "gap"
"""The key under which the column `summary` has the incident's gap. The decoder of messages ignores it."""


def incident_of(row: Row) -> Incident:
    """Return the stored incident as a value."""
    return Incident(
        rule=row.rule,
        subject=Key(row.kind, row.key),
        name=row.name,
        level=IncidentLevel(row.level),
        highest_level=IncidentLevel(row.highest_level),
        began_at=row.began_at,
        summary=summary_of(row),
        roles=affected_roles(row),
        cause_ended_at=row.cause_ended_at,
        ended_at=row.ended_at,
        times=row.times,
        number=row.pk,
        earlier=tuple(map(_decoded_failure, row.earlier)),
        gap=codec.decode_as(Gap | None, row.summary.get(GAP)),
    )


def without_roles(row: Row) -> Incident:
    """Return the incident for its title. Decoding thousands of roles would take long."""
    short = copy(row)
    short.roles, short.earlier = [], []
    return incident_of(short)


def affected_roles(row: Row) -> tuple[AffectedRole, ...]:
    """Return the roles that the incident affected."""
    return tuple(map(_decoded, row.roles))


def cause_of_row(row: Row) -> Hashable:
    """Return a value that is the same for stored incidents with the same cause."""
    return cause_of(row.rule, Key(row.kind, row.key), summary_of(row))


def summary_of(row: Row) -> Message:
    """Return what is wrong with the object of the incident."""
    summary: Message = codec.decode(row.summary) if row.summary else NOTHING
    return summary


def columns(incident: Incident, now: datetime) -> dict[str, Any]:
    """Return the values of the columns that the evaluation writes. `now` is wall time."""
    gap = {GAP: codec.encode(incident.gap)} if incident.gap else {}
    return {
        "rule": incident.rule,
        "kind": incident.subject.kind,
        "key": incident.subject.id,
        "name": incident.name[:255],
        "level": incident.level.value,
        "highest_level": incident.highest_level.value,
        "began_at": incident.began_at,
        "cause_ended_at": incident.cause_ended_at,
        "ended_at": incident.ended_at,
        "changed_at": now,
        "times": incident.times,
        "summary": codec.encode(incident.summary) | gap,
        "roles": [*map(_encoded, incident.roles)],
        "earlier": [*map(_encoded_failure, incident.earlier)],
    }


def _encoded_failure(failure: EarlierFailure) -> dict[str, Any]:
    return {**codec.encode(replace(failure, roles=())), "roles": [*map(_encoded, failure.roles)]}


def _decoded_failure(stored: dict[str, Any]) -> EarlierFailure:
    failure: EarlierFailure = codec.decode_as(EarlierFailure, stored | {"roles": []})
    return replace(failure, roles=tuple(map(_decoded, stored.get("roles", ()))))


def _encoded(role: AffectedRole) -> dict[str, Any]:
    """Return the role as `codec.encode` does. That is too slow for thousands of roles."""
    return {
        "id": role.id,
        "name": role.name,
        "state": role.state.value,
        "node": role.node,
        "since": role.since.isoformat(),
        "reason": codec.encode(role.reason) if role.reason else _NO_REASON,
        "stopped_at": role.stopped_at.isoformat() if role.stopped_at else None,
        "former": [*map(_encoded, role.former)],
        "is_workload": role.is_workload,
        "keeps_memory": role.keeps_memory,
        "is_estimated": role.is_estimated,
    }


def _decoded(stored: dict[str, Any]) -> AffectedRole:
    """Return the role as `codec.decode_as` does, which is too slow as well. Earlier versions stored fewer fields."""
    reason = stored.get("reason", _NO_REASON)
    stopped_at = stored.get("stopped_at")
    return AffectedRole(
        id=stored["id"],
        name=stored["name"],
        state=IncidentOutcome(stored["state"]),
        node=stored["node"],
        since=datetime.fromisoformat(stored["since"]),
        reason=NOTHING if reason == _NO_REASON else codec.decode_as(Message, reason),
        stopped_at=datetime.fromisoformat(stopped_at) if stopped_at else None,
        former=tuple(map(_decoded, stored.get("former", ()))),
        is_workload=stored.get("is_workload", True),
        keeps_memory=stored.get("keeps_memory", False),
        is_estimated=stored.get("is_estimated", False),
    )


_NO_REASON = codec.encode(NOTHING)
