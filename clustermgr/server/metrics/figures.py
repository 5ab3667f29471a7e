"""Reads the figures of clusters. Every process reads the same ones."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from django.db.models import Count, FloatField, Value

from clusters.domain.incidents.rules import RuleCode
from clusters.domain.state import State
from clusters.ledger.ages import Age, read_ages
from clusters.ledger.sources import MAIN, has_current_data
from clusters.models import Cluster, Incident, Operation, Source, Total
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.summary import WITHOUT_QUORUM


@dataclass(frozen=True, slots=True)
class Contact:
    """Whether the cluster responds, and the seconds since its last response (None: it never responded).

    `without_quorum` means that only nodes without quorum respond.
    """

    responds: bool = False
    without_quorum: bool = False
    age_s: float | None = field(default=None, compare=False)


@dataclass(frozen=True, slots=True)
class Event:
    """How often something happened since the cluster was added, and how many seconds it took altogether."""

    count: int = 0
    seconds: float = 0


@dataclass(frozen=True, slots=True)
class Figures:
    """The figures of one cluster. If it does not respond, its last state may look healthier than it is."""

    cluster: Cluster
    contact: Contact
    state: State
    events: Mapping[str, Event]  # by the names in `clusters.ledger.totals`; operations also by status
    incidents: Mapping[int, int]  # open ones, by level
    has_missed_patching: bool = False


def read_contacts(clusters: Sequence[Cluster], now: datetime) -> dict[int, Contact]:
    """Return the contact with each cluster."""
    ages = read_ages((cluster.pk for cluster in clusters), now)
    sources = {source.cluster_id: source for source in Source.objects.filter(name=MAIN)}
    return {
        cluster.pk: _contact(sources[cluster.pk], ages.get(cluster.pk), now) if cluster.pk in sources else Contact()
        for cluster in clusters
    }


def _contact(source: Source, age: Age | None, now: datetime) -> Contact:
    # If no process controls the cluster, its source has no error, but the last response is old.
    responds = has_current_data(source, now)
    at = age.seen_at if responds and age else source.seen_at
    age_s = None if at is None else max(0, (now - at).total_seconds())
    return Contact(responds, source.error.get("code") in WITHOUT_QUORUM, age_s)


def read_figures(clusters: Sequence[Cluster], contacts: Mapping[int, Contact]) -> list[Figures]:
    """Return the figures of these clusters, with two queries if their states are loaded."""
    if not clusters:
        return []
    events = _count_events(clusters)
    incidents, missed = _count_incidents(clusters)
    return [
        Figures(
            cluster,
            contacts[cluster.pk],
            state_of(cluster),
            events[cluster.pk],
            incidents[cluster.pk],
            cluster.pk in missed,
        )
        for cluster in clusters
    ]


def _count_events(clusters: Sequence[Cluster]) -> Mapping[int, Mapping[str, Event]]:
    """Return the totals of each cluster, and its operations by status."""
    stored = Operation.objects.filter(cluster__in=clusters).order_by().values_list("cluster", "status")
    operations = stored.annotate(count=Count("pk"), seconds=Value(0.0, output_field=FloatField()))
    totals = Total.objects.filter(cluster__in=clusters).values_list("cluster", "name", "count", "seconds")
    # In one query: an operation that is being deleted is either still in its table or already in the total.
    rows: Iterable[tuple[int, str, int, float]] = operations.union(totals, all=True).order_by()
    events: defaultdict[int, dict[str, Event]] = defaultdict(dict)
    for cluster_id, name, count, seconds in rows:
        events[cluster_id][name] = Event(count, seconds)
    return events


def _count_incidents(clusters: Sequence[Cluster]) -> tuple[Mapping[int, Counter[int]], set[int]]:
    """Return the number of open incidents of each cluster by level, and the clusters whose schedule needs attention."""
    incidents: defaultdict[int, Counter[int]] = defaultdict(Counter)
    rows = Incident.objects.filter(cluster__in=clusters, ended_at=None)
    found = list(rows.values_list("cluster", "level", "rule"))
    for cluster_id, level, _rule in found:
        incidents[cluster_id][level] += 1
    return incidents, {cluster_id for cluster_id, _level, rule in found if rule == RuleCode.PATCHING_MISSED}
