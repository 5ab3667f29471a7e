"""An incident as JSON."""

from datetime import datetime
from typing import Annotated, Literal, cast

from pydantic import Field

from clusters.api.schemas import MessageOut, Output
from clusters.api.tasks.shared_fields import message_or_null
from clusters.domain.incidents.incident import AffectedRole
from clusters.incidents.records import incident_of
from clusters.models import Incident as Row
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.names import Names

LevelName = Literal["warning", "critical"]


class IncidentRole(Output):
    id: str
    name: str
    outcome: Literal["restarted", "starting", "waiting", "failed", "unknown", "stopped"]
    node: Annotated[str | None, Field(description="Where the role runs, starts or has failed.")]
    node_name: str | None
    reason: Annotated[MessageOut | None, Field(description="Why the role does not run.")]


class Incident(Output):
    id: str
    cluster: str
    rule: Annotated[str, Field(description="The kind of problem, such as node-down.")]
    level: Annotated[LevelName, Field(description="After the end: the highest level that it had.")]
    state: Literal["open", "ended"]
    title: str
    kind: Annotated[str, Field(description="The kind of the object.")]
    object: str
    name: Annotated[str, Field(description="The name of the object when the incident began.")]
    summary: MessageOut | None
    began_at: datetime
    ended_at: datetime | None
    times: Annotated[
        int, Field(description="How often the problem has occurred. The other fields describe the last time.")
    ]
    acknowledged_by: str | None
    acknowledged_at: datetime | None
    note: str
    roles: Annotated[list[IncidentRole], Field(description="The roles that were interrupted.")]


def describe_incident(slug: str, row: Row, names: Names) -> Incident:
    incident = incident_of(row)
    return {
        "id": str(row.pk),
        "cluster": slug,
        "rule": row.rule,
        "level": cast(LevelName, (incident.level if incident.is_open else incident.highest_level).name.lower()),
        "state": "open" if incident.is_open else "ended",
        "title": incident_title(incident, names),
        "kind": row.kind,
        "object": row.key,
        "name": row.name,
        "summary": message_or_null(incident.summary, names),
        "began_at": row.began_at,
        "ended_at": row.ended_at,
        "times": row.times,
        "acknowledged_by": row.acknowledged_by_name if row.acknowledged_at else None,
        "acknowledged_at": row.acknowledged_at,
        "note": row.note,
        "roles": [_role(role, names) for role in incident.roles],
    }


def _role(role: AffectedRole, names: Names) -> IncidentRole:
    return {
        "id": role.id,
        "name": role.name,
        "outcome": role.state.value,
        "node": role.node or None,
        "node_name": names.get(role.node, role.node) or None,
        "reason": message_or_null(role.reason, names),
    }
