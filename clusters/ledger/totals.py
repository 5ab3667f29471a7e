"""Keeps totals for the metrics page, because the counted records are deleted after `HISTORY_DAYS`.

Events are counted when they are stored, and operations when they are deleted: the others are still in their table.
"""

from collections.abc import Iterable

from django.db.models import F

from clusters.domain.log import LogEntry
from clusters.domain.operations import Status
from clusters.domain.values.registries import Registry
from clusters.models import Total

LIVE_MIGRATIONS = "live-migrations"  # with the time that the virtual machines did not respond

EVENTS: Registry[int, tuple[str, str]] = Registry()
"""The events to count: by code, the name of the total and the parameter with the duration in milliseconds."""


def deleted_operations(result: Status) -> str:
    """Return the name of the total of deleted operations with this result."""
    return f"deleted-{result.value}"


def add(cluster_id: int, name: str, count: int, seconds: float = 0) -> None:
    """Add to a total of the cluster."""
    Total.objects.get_or_create(cluster_id=cluster_id, name=name)
    # The database does the addition, because another process may add at the same time.
    total = Total.objects.filter(cluster_id=cluster_id, name=name)
    total.update(count=F("count") + count, seconds=F("seconds") + seconds)


def count_events(cluster_id: int, events: Iterable[LogEntry]) -> None:
    """Count these events, which were stored just now."""
    for event in events:
        if event.code in EVENTS:
            name, parameter = EVENTS[event.code]
            # Windows may write an event whose duration cannot be read.
            if duration_ms := dict(event.params).get(parameter):
                add(cluster_id, name, 1, int(duration_ms) / 1000)
