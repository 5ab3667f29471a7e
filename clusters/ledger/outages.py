"""Stores when the sources of a cluster did not respond. Without this, an earlier moment would show the last known state
as if it had been current. All times are wall time."""

from collections.abc import Sequence
from datetime import datetime

from django.db.models import Q

from clusters.models import Outage, Source


def record(rows: Sequence[Source], now: datetime) -> None:
    """Begin or end the outages of these sources, whose errors may have changed."""
    for row in rows:
        open_ = Outage.objects.filter(cluster_id=row.cluster_id, name=row.name, ended_at=None)
        open_.update(ended_at=now)
        if row.failing_since:
            times = {"failing_since": row.failing_since, "began_at": now}
            Outage.objects.create(cluster_id=row.cluster_id, name=row.name, error=row.error, **times)


def record_unobserved(row: Source, since: datetime, until: datetime) -> None:
    """Store that no process observed the source during this time."""
    same = Outage.objects.filter(cluster_id=row.cluster_id, name=row.name, began_at=since, ended_at__isnull=False)
    if not same.update(ended_at=until):
        times = {"failing_since": since, "began_at": since, "ended_at": until}
        Outage.objects.create(cluster_id=row.cluster_id, name=row.name, **times)


def end_all(cluster_id: int, now: datetime) -> None:
    """End the outages of a cluster whose sources are deleted."""
    Outage.objects.filter(cluster_id=cluster_id, ended_at=None).update(ended_at=now)


def during(cluster_id: int, wall: datetime) -> list[Outage]:
    """Return the outages that had begun before this time, and had not ended."""
    has_not_ended = Q(ended_at=None) | Q(ended_at__gte=wall)
    return list(Outage.objects.filter(has_not_ended, cluster_id=cluster_id, began_at__lt=wall))
