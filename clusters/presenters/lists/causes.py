"""What is wrong in a cluster, by cause: the open incidents, and the roles that do not run because of them."""

from dataclasses import dataclass
from datetime import datetime

from django.db.models import QuerySet

from clusters.domain.incidents.causes import by_cause, lost_paths
from clusters.domain.incidents.incident import SETTLED, IncidentOutcome
from clusters.domain.keys import Key
from clusters.incidents.records import cause_of_row, summary_of
from clusters.models import Cluster, Incident
from clusters.models.lookups import Prepared
from clusters.presenters.current_state import cached_until_change, moment_of
from clusters.presenters.past_records import open_incidents


@dataclass(frozen=True, slots=True)
class Cause:
    """The open incidents with one cause.

    `number` is that of the first incident, and `subjects` are the objects of all. `roles` do not run because of them.
    `nodes` lost their path to these volumes. `seen_by` is the name of the person who acknowledged all of them.
    """

    number: int
    began_at: datetime  # cluster time
    subjects: tuple[Key, ...]
    name: str
    roles: frozenset[str]
    nodes: tuple[str, ...]
    seen_by: str
    restarted: int  # of the roles that the first incident has affected
    affected: int


@cached_until_change
def open_causes(cluster: Cluster) -> tuple[Cause, ...]:
    """Return the causes of all open incidents."""
    rows = open_incidents(cluster, _incidents(cluster.pk)) if moment_of(cluster) else _open_now(cluster.pk)
    return tuple(_cause(incidents) for incidents in by_cause(rows, cause_of_row))


def _incidents(cluster: int) -> QuerySet[Incident]:
    return Incident.objects.filter(cluster=cluster).defer("earlier").order_by("pk")


_open_now = Prepared(lambda cluster: _incidents(cluster).filter(ended_at=None))


def _cause(incidents: list[Incident]) -> Cause:
    first = incidents[0]
    subjects = tuple(Key(row.kind, row.key) for row in incidents)
    # Thousands of roles may be affected, so they are not decoded.
    stopped = {role["id"] for row in incidents for role in row.roles if role["state"] not in SETTLED}
    nodes = lost_paths(first.rule, summary_of(first))
    return Cause(
        first.pk,
        min(row.began_at for row in incidents) if nodes else first.began_at,
        subjects,
        first.name,
        frozenset(stopped - {subject.id for subject in subjects if subject.kind == "role"}),
        nodes,
        first.acknowledged_by_name if all(row.acknowledged_at for row in incidents) else "",
        sum(role["state"] == IncidentOutcome.RESTARTED for role in first.roles),
        len(first.roles),
    )
