"""An incident as JSON."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated, Literal, cast

from pydantic import Field

from clusters.api.schemas import MessageOut, Output
from clusters.api.tasks.shared_fields import message_or_null
from clusters.domain.incidents.downtimes import are_roles_known, down_periods, ended_downtime
from clusters.domain.incidents.failures import former_incidents
from clusters.domain.incidents.incident import AffectedRole, IncidentOutcome
from clusters.domain.incidents.incident import Incident as Value
from clusters.domain.incidents.node_causes import NodeCause
from clusters.incidents.records import incident_of, without_roles
from clusters.models import Cluster
from clusters.models import Incident as Row
from clusters.presenters.incidents.failed_nodes import FailedNode, failed_nodes_of_each, latest_failures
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
    is_workload: Annotated[bool, Field(description="False for a volume that the cluster runs as a role.")]
    resumed: Annotated[bool, Field(description="The outcome is restarted, but it was only saved or paused.")]
    downtime_s: Annotated[
        float | None, Field(description="The sum of its interruptions. Null until it runs, or if that is not known.")
    ]
    max_downtime_s: Annotated[
        float | None, Field(description="The longest possible downtime, if the console did not see the role stop.")
    ]


class BootedNode(Output):
    node: str
    node_name: str
    booted_at: datetime


class EarlierIncidentFailure(Output):
    began_at: datetime
    ended_at: datetime | None
    roles: list[IncidentRole]
    booted_nodes: list[BootedNode]


class FailedNodeCause(Output):
    """Why a node failed, the last time in this incident."""

    node: str
    node_name: str
    cause: NodeCause
    detail: str
    is_pending: Annotated[bool, Field(description="The cause is not known, but the node's log is still to be read.")]
    missing: Annotated[MessageOut | None, Field(description="Why the cause is not known.")]
    event_id: Annotated[int | None, Field(description="The event of Windows that shows the cause, such as 41.")]
    stop_code: Annotated[str | None, Field(description="After a crash, such as 0x00000133.")]
    left_at: datetime
    fenced_at: datetime | None
    booted_at: Annotated[datetime | None, Field(description="Null if it did not reboot, or if that is not known.")]
    returned_at: datetime | None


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
    roles_known: Annotated[bool, Field(description="If false, roles that are not listed may have been interrupted.")]
    booted_nodes: Annotated[
        list[BootedNode], Field(description="Those known to have booted while the console could not see the cluster.")
    ]
    node_causes: Annotated[
        list[FailedNodeCause], Field(description="For the failed node, or for each node that a lost quorum lacked.")
    ]
    earlier_failures: Annotated[
        list[EarlierIncidentFailure], Field(description="Up to 20 times before the last one, the oldest first.")
    ]


def describe_incident(cluster: Cluster, row: Row, names: Names) -> Incident:
    return describe_incidents([(cluster, row, names)])[0]


def describe_incidents(incidents: Sequence[tuple[Cluster, Row, Names]]) -> list[Incident]:
    failures = failed_nodes_of_each((cluster, without_roles(row)) for cluster, row, _names in incidents)
    return [_described(*incident, failed) for incident, failed in zip(incidents, failures, strict=True)]


def _described(cluster: Cluster, row: Row, names: Names, failures: tuple[FailedNode, ...]) -> Incident:
    incident = incident_of(row)
    return {
        "id": str(row.pk),
        "cluster": cluster.slug,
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
        "roles": [_role(incident, role, names) for role in incident.roles],
        "roles_known": are_roles_known(incident),
        "booted_nodes": _booted(incident),
        "node_causes": [_cause(failure, names) for failure in latest_failures(failures)],
        "earlier_failures": [_earlier(former, names) for former in former_incidents(incident)],
    }


def _earlier(former: Value, names: Names) -> EarlierIncidentFailure:
    return {
        "began_at": former.began_at,
        "ended_at": former.ended_at,
        "roles": [_role(former, role, names) for role in former.roles],
        "booted_nodes": _booted(former),
    }


def _booted(incident: Value) -> list[BootedNode]:
    boots = incident.gap.boots if incident.gap else ()
    return [{"node": boot.node, "node_name": boot.name, "booted_at": boot.at} for boot in boots]


def _cause(failure: FailedNode, names: Names) -> FailedNodeCause:
    diagnosis = failure.diagnosis
    event_id = diagnosis.event.event_id if diagnosis.event else 0
    return {
        "node": failure.absence.node,
        "node_name": failure.absence.name,
        "cause": diagnosis.cause,
        "detail": failure.sentence,
        "is_pending": diagnosis.is_pending,
        "missing": message_or_null(diagnosis.missing, names),
        "event_id": event_id or None,
        "stop_code": failure.stop_code or None,
        "left_at": failure.absence.began_at,
        "fenced_at": diagnosis.fencing.at if diagnosis.fencing else None,
        "booted_at": diagnosis.booted_at,
        "returned_at": failure.absence.returned_at,
    }


def _role(incident: Value, role: AffectedRole, names: Names) -> IncidentRole:
    is_measured = role.state is IncidentOutcome.RESTARTED and not role.is_estimated
    periods = down_periods(incident, role) if is_measured else ()
    return {
        "id": role.id,
        "name": role.name,
        "outcome": role.state.value,
        "node": role.node or None,
        "node_name": names.get(role.node, role.node) or None,
        "reason": message_or_null(role.reason, names),
        "is_workload": role.is_workload,
        "resumed": role.is_resumed,
        "downtime_s": ended_downtime(periods).total_seconds() if periods else None,
        "max_downtime_s": incident.restarted_after(role).total_seconds() if role.is_estimated else None,
    }
