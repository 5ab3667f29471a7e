"""Stores when each source of a cluster last responded. The cluster itself is the main source.

The time is written every few seconds, without a sequence number. When a source stops responding or responds again,
this is a change with a number, because every page has to show it.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta

from django.conf import settings

from clusters.contract import backend as base
from clusters.domain import codec
from clusters.domain.times import pauses
from clusters.ledger import outages
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.models import Source, query_internals

MAIN = base.MAIN_SOURCE
MIN_INTERVAL = timedelta(seconds=5)
NEGLECTED_AFTER = timedelta(minutes=2)  # much longer than a controller takes to start on a busy computer
_RESPONDED = f"""
    UPDATE {Source._meta.db_table} SET seen_at = %s WHERE cluster_id = %s AND name = %s AND failing_since IS NULL
"""  # noqa: S608  (all names are constants)


def changed_sources(
    cluster_id: int, observed: Sequence[base.Source], now: datetime, *, clock_jumped: bool = False
) -> list[Source]:
    """Return the unsaved sources whose errors or intervals have changed, and write the times of all others.

    If `clock_jumped`, or after a time without observations, the main source counts as changed. Pages and incidents
    then get the new time.
    """
    stored = {row.name: row for row in query_internals.rows(Source, "cluster", cluster_id)}
    changed = []
    for source in observed or (base.Source(MAIN, now),):
        row = stored.get(source.name) or Source(cluster_id=cluster_id, name=source.name)
        error = codec.encode(source.error) if source.error else {}
        was_neglected = source.name == MAIN and not row.failing_since and _was_neglected(row, now)
        if was_neglected and row.seen_at:
            outages.record_unobserved(row, row.seen_at, now)
        has_changed = row.error != error or (row.every_s, row.pushed) != (source.every_s, source.pushed)
        if row.pk is None or has_changed or was_neglected or (clock_jumped and source.name == MAIN):
            changed.append(_updated(row, source, error, now))
        elif source.seen_at and (row.seen_at is None or pauses.is_over(MIN_INTERVAL, row.seen_at, source.seen_at)):
            Source.objects.filter(pk=row.pk).update(seen_at=source.seen_at)
    return changed + _removed(stored, observed, now)


def record_times(cluster_id: int, observed: Sequence[base.Source], now: datetime, writes: DeferredWrites) -> None:
    """Write when these sources responded. Nothing else about them has changed."""
    for source in observed or (base.Source(MAIN, now),):
        writes.add(_RESPONDED, source.seen_at, cluster_id, source.name)


def has_current_data(source: Source, now: datetime) -> bool:
    """Return whether the source responded lately. Otherwise it does not respond, or no process observes it."""
    limit = timedelta(seconds=settings.STALE_AFTER_SECONDS + (source.every_s or 0))
    is_old = source.seen_at is None or pauses.is_over(limit, source.seen_at, now)
    return source.failing_since is None and not is_old


def neglected(now: datetime) -> list[str]:
    """Return the clusters whose data is old although they did not stop responding: no process observes them."""
    observed = Source.objects.filter(name=MAIN, failing_since=None, seen_at__isnull=False, cluster__enabled=True)
    times = observed.values_list("cluster__slug", "seen_at", "every_s")
    return [
        slug
        for slug, seen_at, every_s in times
        if seen_at and pauses.is_over(NEGLECTED_AFTER + timedelta(seconds=every_s or 0), seen_at, now)
    ]


def last_response(cluster_id: int) -> datetime | None:
    """Return when the cluster last responded, or None if it never has."""
    return Source.objects.filter(cluster_id=cluster_id, name=MAIN).values_list("seen_at", flat=True).first()


def time_without_response(cluster_id: int, now: datetime) -> timedelta:
    """Return for how long (wall time) the cluster has not responded, even if its controller changed meanwhile."""
    since = Source.objects.filter(cluster_id=cluster_id, name=MAIN).values_list("failing_since", flat=True).first()
    return now - since if since else timedelta(0)


def _was_neglected(row: Source, now: datetime) -> bool:
    return row.seen_at is not None and now - row.seen_at > NEGLECTED_AFTER + timedelta(seconds=row.every_s or 0)


def _removed(stored: Mapping[str, Source], observed: Sequence[base.Source], now: datetime) -> list[Source]:
    """Delete the rows of sources that no longer exist. Failing ones are first returned, with their error cleared."""
    # If the main source fails, the observation does not contain the others, although they still exist.
    if not any(source.name == MAIN and not source.error for source in observed):
        return []
    removed = [row for name, row in stored.items() if name not in {source.name for source in observed}]
    if unreported := [row.pk for row in removed if row.failing_since is None]:
        Source.objects.filter(pk__in=unreported).delete()
    recovered = [_updated(row, base.Source(row.name, None), {}, now) for row in removed if row.failing_since]
    for row in recovered:
        row.seen_at = None  # otherwise it would be the oldest source of the cluster until it is deleted
    return recovered


def save(number: int, rows: Sequence[Source], now: datetime) -> None:
    """Save the result of `changed_sources` under the number of the commit."""
    for row in rows:
        row.seq = number
        row.save()
    outages.record(rows, now)


def _updated(row: Source, source: base.Source, error: codec.Json, now: datetime) -> Source:
    row.seen_at = source.seen_at or row.seen_at
    row.failing_since = (row.failing_since or now) if error else None
    row.error = error
    row.every_s = source.every_s
    row.pushed = source.pushed
    return row
