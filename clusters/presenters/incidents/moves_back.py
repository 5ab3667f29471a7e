"""The failures whose roles can return to their repaired node. Acknowledging an incident does not finish that job."""

from datetime import timedelta

from django.db.models import Q

from clusters.domain.items import Node
from clusters.incidents.records import incident_of
from clusters.models import Cluster, Incident
from clusters.presenters.current_state import cached_until_change, moment_of, snapshot_of
from clusters.presenters.incidents.steps import NextStep, repaired_steps

UNFINISHED_STAYS = timedelta(days=7)
"""For so long after the end of an incident, pages show what is left to do."""


@cached_until_change
def moves_back(cluster: Cluster) -> dict[Incident, tuple[NextStep, ...]]:
    """Return the steps of each such incident, the oldest first. An earlier moment has none."""
    at = snapshot_of(cluster).at
    if at is None or moment_of(cluster):
        return {}
    recent = Q(ended_at=None) | Q(ended_at__gte=at - UNFINISHED_STAYS)
    rows = Incident.objects.filter(recent, cluster=cluster, kind=Node.kind).order_by("began_at")
    return {row: steps for row in rows if (steps := tuple(repaired_steps(cluster, incident_of(row))))}
