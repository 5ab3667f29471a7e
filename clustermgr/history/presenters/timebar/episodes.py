"""Reads the incidents and operations of a time bar. Of more than `MAX_ROWS`, the database returns only counts."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import Any

from django.db import connection
from django.db.models import BigIntegerField, Count, Func, Max, Min, OuterRef, Q, QuerySet, Subquery
from django.utils.translation import ngettext

from clusters.domain import codec
from clusters.domain.incidents.incident import EarlierFailure
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.log import Cause
from clusters.domain.operations import OPEN, Status
from clusters.domain.times.moments import end_of, whole_second
from clusters.domain.times.timebar.counts import MOVES, WEIGHTS, Tally, Weight
from clusters.domain.times.timebar.layout import MIN_DISTANCE, WIDE, Episode
from clusters.domain.times.timebar.windows import Window
from clusters.incidents.records import incident_of
from clusters.models import Change, Cluster, Incident, Operation, Transition
from clusters.presenters.incidents.listing import joined_paths, title_of_paths
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.names import Names, subject_name

MAX_ROWS = 200
LONG_OPERATION = timedelta(hours=6)  # operations that began so long before a bar may still reach into it
SEEN_WITHIN = timedelta(minutes=5)
PARTS_OF_MARK = 4  # the database counts by such parts of the least distance between marks
_BAD = sorted({value for values in WEIGHTS.values() for value in values})
_FAILED = Q(status=Status.FAILED)


def incidents(cluster: Cluster, window: Window, now: datetime) -> list[Episode]:
    """Return the incidents that were open during the window, with their earlier failures."""
    rows = _incidents(cluster).order_by("began_at")
    lasting = rows.filter(Q(ended_at=None) | Q(ended_at__gte=window.start))
    within = lasting.filter(began_at__lt=window.end)
    if within[MAX_ROWS:].exists():
        counted = _counted(rows, "began_at", window, Q(highest_level=IncidentLevel.CRITICAL), Weight.WARN)
        return [*_failures(cluster, within.filter(began_at__lt=window.start)[:MAX_ROWS], now), *counted]
    return list(_failures(cluster, [*within, *rows.filter(times__gt=1, began_at__gte=window.end)[:MAX_ROWS]], now))


def neighbours(cluster: Cluster, at: datetime, now: datetime) -> tuple[Episode | None, Episode | None]:
    """Return the last incident that was shown first before this moment, and the first one after it."""
    rows = _incidents(cluster)
    since = rows.filter(began_at__gte=end_of(at)).order_by("began_at")
    near = [
        *rows.filter(began_at__lt=at - SEEN_WITHIN).order_by("-began_at")[:1],
        *rows.filter(began_at__gte=at - SEEN_WITHIN, began_at__lt=end_of(at))[:MAX_ROWS],
        *since[:10],
        *since.filter(times__gt=1)[:MAX_ROWS],
    ]
    found = sorted(_failures(cluster, near, now), key=lambda episode: episode.moment)
    earlier = [episode for episode in found if episode.moment < whole_second(at)]
    return earlier[-1] if earlier else None, next((episode for episode in found if episode.moment >= end_of(at)), None)


def with_seen_at(cluster: Cluster) -> QuerySet[Any]:
    """Return the incidents of the cluster. `seen_at` is when the failure of the object was stored, or None."""
    failed = Transition.objects.filter(cluster=cluster, kind=OuterRef("kind"), key=OuterRef("key"), after__in=_BAD)
    soon = failed.filter(at__gte=OuterRef("began_at"), at__lte=OuterRef("began_at") + SEEN_WITHIN).order_by("at")
    stored = Change.objects.filter(cluster=cluster, seq=OuterRef("seen_seq")).values("at")[:1]
    return _incidents(cluster).annotate(seen_seq=Subquery(soon.values("seq")[:1])).annotate(seen_at=Subquery(stored))


def _incidents(cluster: Cluster) -> QuerySet[Incident]:
    return Incident.objects.filter(cluster=cluster).defer("roles")


def _failures(cluster: Cluster, incidents: Iterable[Incident], now: datetime) -> Iterator[Episode]:
    rows = list(dict.fromkeys(incidents))
    # In a query of its own, because Django takes long to prepare each query with `seen_at`.
    pks = [row.pk for row in rows]
    seen = dict(with_seen_at(cluster).filter(pk__in=pks).values_list("pk", "seen_at")) if pks else {}
    for same in joined_paths(rows):
        row = min(same, key=lambda row: row.began_at)
        ended = max(one.ended_at or now for one in same)
        row.roles = []  # there may be thousands, and the title needs none
        title = title_of_paths(cluster, same) if len(same) > 1 else incident_title(incident_of(row))
        weight = Weight.CRIT if row.highest_level == IncidentLevel.CRITICAL else Weight.WARN
        for failure in (codec.decode_as(EarlierFailure, stored | {"roles": []}) for stored in row.earlier):
            yield Episode(failure.began_at, failure.ended_at, failure.began_at, weight, title)
        yield Episode(row.began_at, ended, row.began_at, weight, title, seen=seen.get(row.pk))


def operations(cluster: Cluster, window: Window, now: datetime, names: Names) -> list[Episode]:
    """Return the operations that were sent to the cluster during the window, or shortly before."""
    rows = Operation.objects.filter(cluster=cluster).order_by("submitted_at")
    near = rows.filter(submitted_at__gte=window.start - LONG_OPERATION, submitted_at__lt=window.end)
    if near[MAX_ROWS:].exists():
        near = near.filter(submitted_at__gte=window.start)
        if near[MAX_ROWS:].exists():
            return _counted(rows, "submitted_at", window, _FAILED, Weight.CALM)
    # The end of an operation is stored in wall time. Its last change has the time of the cluster.
    last = Change.objects.filter(cluster=cluster, seq__lte=OuterRef("seq")).order_by("-seq").values("at")[:1]
    return [_operation(row, row.changed_at, now, names) for row in near.annotate(changed_at=Subquery(last))]


def _operation(row: Operation, changed_at: datetime | None, now: datetime, names: Names) -> Episode:
    began = row.submitted_at or now
    name = f"{operation_label(row.action, row.command)}: {subject_name(row, names)}"
    ended = now if row.status in OPEN else max(began, changed_at or began)
    return Episode(began, ended, began, Weight.CRIT if row.status == Status.FAILED else Weight.CALM, name)


def moves(counts: Iterable[Tally], window: Window) -> list[Episode]:
    """Return the moves that the cluster made by itself. Those with one cause and little time in between are one."""
    near = timedelta(seconds=window.length.seconds * MIN_DISTANCE / WIDE.pixels)
    runs: dict[str, list[Tally]] = {cause: [] for cause in MOVES}
    for tally in sorted((tally for tally in counts if tally.kind in runs), key=lambda tally: tally.first_at):
        run = runs[tally.kind]
        if run and tally.first_at - run[-1].first_at < near:
            run[-1] = run[-1].plus(tally)
        else:
            run.append(tally)
    return [
        Episode(tally.first_at, tally.last_at, tally.first_at, Weight.CALM, _moves_name(tally))
        for run in runs.values()
        for tally in run
    ]


def _moves_name(tally: Tally) -> str:
    count = tally.count
    texts: dict[str, str] = {
        Cause.FAILOVER: ngettext("Failover of %(count)s role", "Failover of %(count)s roles", count),
        Cause.FAILBACK: ngettext("Failback of %(count)s role", "Failback of %(count)s roles", count),
        Cause.BALANCER: ngettext("Load balancing of %(count)s role", "Load balancing of %(count)s roles", count),
    }
    return texts[tally.kind] % {"count": count}


def _counted(rows: QuerySet[Any], field: str, window: Window, critical: Q, otherwise: Weight) -> list[Episode]:
    """Return one episode for each part of the window in which marks would become one anyway."""
    step = timedelta(seconds=window.length.seconds * MIN_DISTANCE / WIDE.pixels)
    within = rows.filter(**{f"{field}__gte": window.start, f"{field}__lt": window.end})
    parts = within.annotate(part=_seconds(field) / max(1, int(step.total_seconds() / PARTS_OF_MARK))).values("part")
    counted = parts.annotate(first=Min(field), last=Max(field), count=Count("pk"), worst=Min("pk", filter=critical))
    found: list[Episode] = []
    for first, last, count, worst in counted.order_by("part").values_list("first", "last", "count", "worst"):
        episode = Episode(first, last, last, Weight.CRIT if worst else otherwise, "", count)
        if found and first - found[-1].began < step:
            before = found.pop()
            episode = Episode(before.began, last, last, max(before.weight, episode.weight), "", before.count + count)
        found.append(episode)
    return found


def _seconds(field: str) -> Func:
    """Return the whole seconds since 1970. In SQLite, the date functions of Django call Python for each row."""
    template = "CAST(FLOOR(EXTRACT(EPOCH FROM %(expressions)s)) AS bigint)"
    if connection.vendor == "sqlite":
        template = "CAST(ROUND((JULIANDAY(SUBSTR(%(expressions)s, 1, 19)) - 2440587.5) * 86400) AS integer)"
    return Func(field, template=template, output_field=BigIntegerField())


def incidents_name(count: int) -> str:
    """Return the name of a mark for this many incidents."""
    return ngettext("%(count)s incident", "%(count)s incidents", count) % {"count": count}


def operations_name(count: int) -> str:
    """Return the name of a mark for this many operations."""
    return ngettext("%(count)s operation", "%(count)s operations", count) % {"count": count}
