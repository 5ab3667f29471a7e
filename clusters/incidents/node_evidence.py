"""Collects the stored evidence for the node failures of incidents, with three queries for any number of them."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.db.models import Q

from clusters.domain import codec
from clusters.domain.commands import CLUSTER, FenceNode
from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.node_causes import CLOCK_ERROR
from clusters.domain.incidents.node_evidence import (
    CONFIRMED,
    FENCED,
    RESOURCE_FAILED,
    Absence,
    FailedStop,
    FenceRequest,
    NodeEvidence,
    NodeFencing,
)
from clusters.domain.incidents.node_logs import NodeLog
from clusters.domain.incidents.rules import OF_QUORUM, IncidentLevel, is_node_failure
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import Status
from clusters.incidents.absences import absence_of
from clusters.models import LogEntry, NodeAbsence, Operation

MAX_ABSENCES = 128  # twice the nodes of the largest cluster

ClusterNode = tuple[int, str]
"""The ids of a cluster and of one of its nodes."""


@dataclass(frozen=True, slots=True)
class EvidenceQuery:
    """An incident of a cluster. With `before`, only what had happened by that time counts."""

    cluster_id: int
    incident: Incident
    before: datetime | None = None

    @property
    def node(self) -> str:
        """The node whose failure the incident is, or ""."""
        return self.incident.subject.id if is_node_failure(self.incident.rule) else ""

    @property
    def is_lost_quorum(self) -> bool:
        is_critical = self.incident.highest_level is IncidentLevel.CRITICAL
        return self.incident.rule in OF_QUORUM and self.incident.subject == CLUSTER and is_critical

    @property
    def end(self) -> datetime | None:
        """Absences that began later belong to another incident."""
        return min(filter(None, (self.incident.cause_ended_at or self.incident.ended_at, self.before)), default=None)


def evidence_of(queries: Sequence[EvidenceQuery]) -> list[tuple[NodeEvidence, ...]]:
    """Return, for each incident, the evidence for its absences, the oldest first."""
    found = [
        (query, [_of_node(row, query.before) for row in rows])
        for query, rows in zip(queries, _absences(queries), strict=True)
    ]
    absences = [(query.cluster_id, one.absence) for query, evidence in found for one in evidence]
    events = _cluster_events(absences)
    operations = _fence_operations(absences, events)
    return [tuple(_with_cluster_log(query, evidence, events, operations)) for query, evidence in found]


def absences_of(cluster_id: int, incident: Incident) -> list[NodeAbsence]:
    """Return the absences of the incident's node, or of those that the quorum lacked, the oldest first."""
    return _absences([EvidenceQuery(cluster_id, incident)])[0]


def _absences(queries: Sequence[EvidenceQuery]) -> list[list[NodeAbsence]]:
    of_node = defaultdict[ClusterNode, list[NodeAbsence]](list)
    of_quorum = defaultdict[int, list[NodeAbsence]](list)
    for row in _stored_absences([query for query in queries if query.node or query.is_lost_quorum]):
        if row.observed.get("is_inquiry"):
            continue
        of_node[row.cluster_id, row.node].append(row)
        if absence_of(row).lacked_quorum:
            of_quorum[row.cluster_id].append(row)
    found = []
    for query in queries:
        rows = of_quorum[query.cluster_id] if query.is_lost_quorum else of_node[query.cluster_id, query.node]
        found.append([row for row in rows if _overlaps(row, query)][-MAX_ABSENCES:])
    return found


def _stored_absences(queries: Sequence[EvidenceQuery]) -> Iterable[NodeAbsence]:
    """Return all that can belong to one of the incidents."""
    if not queries:
        return ()
    wanted = Q(node__in={query.node for query in queries})
    if any(query.is_lost_quorum for query in queries):
        wanted |= Q(observed__lacked_quorum=True)
    has_not_returned = Q(returned_at=None) | Q(returned_at__gt=min(query.incident.began_at for query in queries))
    rows = NodeAbsence.objects.filter(wanted, has_not_returned, cluster__in={query.cluster_id for query in queries})
    ends = [query.end for query in queries if query.end]
    if len(ends) == len(queries):
        rows = rows.filter(began_at__lt=max(ends))
    return rows.order_by("began_at", "node")


def _overlaps(row: NodeAbsence, query: EvidenceQuery) -> bool:
    if row.returned_at and row.returned_at <= query.incident.began_at:
        return False
    return query.end is None or row.began_at < query.end


def _of_node(row: NodeAbsence, before: datetime | None) -> NodeEvidence:
    absence = absence_of(row)
    if absence.returned_at is None or (before and absence.returned_at >= before):
        return NodeEvidence(replace(absence, returned_at=None), unread=say("node-cause-still-down"), awaits_log=True)
    if row.log is not None:
        return NodeEvidence(absence, codec.decode_as(NodeLog, row.log))
    error: Message = codec.decode(row.error) if row.error else NOTHING
    if not error:
        return NodeEvidence(absence, unread=say("node-cause-being-read"), awaits_log=True)
    if row.due_at:
        return NodeEvidence(absence, unread=say("node-cause-read-again", why=to_parameter([error])), awaits_log=True)
    return NodeEvidence(absence, unread=say("node-cause-unreadable", why=to_parameter([error])))


def _log_period(absences: Sequence[Absence]) -> tuple[datetime, datetime | None]:
    """Return when the cluster can have logged something about them. It has no end while a node is away."""
    returns = [absence.returned_at for absence in absences if absence.returned_at]
    until = max(returns) + CLOCK_ERROR if len(returns) == len(absences) else None
    return min(absence.evidence_since for absence in absences), until


def _cluster_events(absences: Sequence[tuple[int, Absence]]) -> Mapping[ClusterNode, Sequence[LogEntry]]:
    """Return the fencings and the failed stops of each node."""
    found = defaultdict[ClusterNode, list[LogEntry]](list)
    if not absences:
        return found
    nodes = {absence.node for _cluster, absence in absences}
    fencings = Q(code=FENCED, subject_kind=Node.kind, subject__in=nodes)
    failed_stops = Q(code=RESOURCE_FAILED, node__in=nodes, params__task="stop")
    since, until = _log_period([absence for _cluster, absence in absences])
    clusters = {cluster for cluster, _absence in absences}
    events = LogEntry.objects.filter(fencings | failed_stops, cluster__in=clusters, at__gte=since)
    if until:
        events = events.filter(at__lte=until)
    for event in events.order_by("at", "id"):
        found[event.cluster_id, event.subject if event.code == FENCED else event.node].append(event)
    return found


def _fence_operations(
    absences: Sequence[tuple[int, Absence]], events: Mapping[ClusterNode, Sequence[LogEntry]]
) -> Mapping[ClusterNode, Sequence[FenceRequest]]:
    """Return the requests for each node that may have caused one of these fencings."""
    found = defaultdict[ClusterNode, list[FenceRequest]](list)
    fencings = [event for of_node in events.values() for event in of_node if event.code == FENCED]
    if not fencings:
        return found
    period = min(absence.evidence_since for _cluster, absence in absences), max(event.at for event in fencings)
    clusters = {event.cluster_id for event in fencings}
    rows = Operation.objects.filter(cluster__in=clusters, action=FenceNode.name, submitted_at__range=period)
    for row in rows.exclude(status__in=(Status.FAILED, Status.CANCELLED)).order_by("pk"):
        if row.submitted_at:
            request = FenceRequest(row.submitted_at, row.pk, row.key, row.requested_by_name, row.reason)
            found[row.cluster_id, row.subject].append(request)
    return found


def _with_cluster_log(
    query: EvidenceQuery,
    evidence: Sequence[NodeEvidence],
    events: Mapping[ClusterNode, Sequence[LogEntry]],
    requests: Mapping[ClusterNode, Sequence[FenceRequest]],
) -> Iterable[NodeEvidence]:
    if not evidence:
        return
    since, until = _log_period([one.absence for one in evidence])
    for one in evidence:
        node = query.cluster_id, one.absence.node
        logged = [event for event in events[node] if event.at >= since and (not until or event.at <= until)]
        if query.before:
            logged = [event for event in logged if event.at < query.before]
        yield _with_fencings(one, logged, requests[node])


def _with_fencings(
    evidence: NodeEvidence, events: Sequence[LogEntry], requests: Sequence[FenceRequest]
) -> NodeEvidence:
    fencings = tuple(
        NodeFencing(event.at, event.params.get("origin", ""), event.params.get("client", ""))
        for event in events
        if event.code == FENCED and CONFIRMED not in event.params
    )
    if not fencings:
        return evidence
    stops = tuple(FailedStop(event.at, event.subject) for event in events if event.code == RESOURCE_FAILED)
    in_time = tuple(one for one in requests if evidence.absence.evidence_since <= one.at <= fencings[-1].at)
    return replace(evidence, fencings=fencings, failed_stops=stops, requests=in_time)
