"""Recent failures on the board: since when a node is down, and which roles were restarted."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from django.db.models import Q
from django.urls import reverse

from clusters.domain.incidents.incident import IncidentOutcome
from clusters.domain.items import Node
from clusters.incidents.records import affected_roles
from clusters.models import Cluster, Incident
from clusters.presenters.current_state import moment_of, snapshot_of
from clusters.presenters.incidents.moves_back import moves_back
from clusters.presenters.incidents.notes import move_back_notes
from clusters.presenters.lists.facts import Note
from clusters.presenters.past_records import incident_then, may_have_begun
from clusters.presenters.words.incident_texts import restarted_text, unsettled_text

RECENT = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class NodeFailure:
    """An incident of a node that is open, or whose roles can be moved back.

    `text` says what happened to its roles; "" if there were none.
    """

    began_at: datetime
    text: str
    href: str
    moves_back: tuple[Note, ...]


@dataclass(frozen=True, slots=True)
class Failures:
    """Incidents by node, and when roles were restarted after a failure, by role and node. Times are in cluster
    time."""

    nodes: Mapping[str, NodeFailure] = field(default_factory=dict)
    restarts: Mapping[tuple[str, str], datetime] = field(default_factory=dict)


def recent_failures(cluster: Cluster) -> Failures:
    """Return what is still open, and the restarts of the last day whose incident is not acknowledged."""
    snapshot = snapshot_of(cluster)
    if snapshot.at is None:
        return Failures()
    nodes: dict[str, NodeFailure] = {}
    restarts: dict[tuple[str, str], datetime] = {}
    for row in _incidents(cluster, snapshot.at - RECENT):
        roles = affected_roles(row)
        if row.acknowledged_at is None:
            restarted = (role for role in roles if role.state is IncidentOutcome.RESTARTED and not role.is_resumed)
            restarts |= {(role.id, role.node): role.since for role in restarted}
        if row.kind == Node.kind and row.ended_at is None:
            text = " ".join(filter(None, (restarted_text(roles), unsettled_text(roles, snapshot.state))))
            nodes[row.key] = NodeFailure(row.began_at, text, reverse("incident", args=[cluster.slug, row.pk]), ())
    repaired = {step.node: row for row, steps in moves_back(cluster).items() for step in steps}
    for node, row in repaired.items():
        failure = nodes.get(node) or NodeFailure(row.began_at, "", reverse("incident", args=[cluster.slug, row.pk]), ())
        nodes[node] = replace(failure, moves_back=move_back_notes(cluster, node))
    return Failures(nodes, restarts)


def _incidents(cluster: Cluster, since: datetime) -> list[Incident]:
    """Return the open incidents, and those since that time that are not acknowledged."""
    rows = Incident.objects.filter(cluster=cluster).order_by("level", "began_at")
    moment = moment_of(cluster)
    if moment is None:
        return list(rows.filter(Q(ended_at=None) | Q(began_at__gte=since, acknowledged_at=None)))
    rows = rows.filter(Q(ended_at=None) | Q(ended_at__gte=since), may_have_begun(moment))
    earlier = filter(None, (incident_then(cluster, row) for row in rows))
    return [row for row in earlier if not row.ended_at or (row.began_at >= since and not row.acknowledged_at)]
