"""Says how old the data of clusters is. This needs no write, so it also works while the disk is full."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import NamedTuple

from clusters.ledger.sources import MAIN
from clusters.models import Source

UNREAD_AFTER = timedelta(minutes=1)
UNREAD_INTERVALS = 3  # for a cluster that is read at long intervals


class Age(NamedTuple):
    """The age of a cluster's data: when its slowest source last responded.

    `is_unread`: that is too long ago, although no failure is stored. The console cannot write, or no process
    controls the cluster.
    """

    seen_at: datetime
    is_unread: bool = False


def read_ages(clusters: Iterable[int], now: datetime) -> dict[int, Age]:
    """Return the ages with one query. Clusters and sources with a stored failure are left out: pages show that."""
    responding = Source.objects.filter(cluster__in=tuple(clusters), failing_since=None).order_by()
    oldest: dict[int, datetime] = {}
    limits: dict[int, timedelta] = {}
    for cluster, name, seen_at, every_s in responding.values_list("cluster", "name", "seen_at", "every_s"):
        if seen_at is None:
            continue
        oldest[cluster] = min(seen_at, oldest.get(cluster, seen_at))
        if name == MAIN:
            limits[cluster] = max(UNREAD_AFTER, UNREAD_INTERVALS * timedelta(seconds=every_s or 0))
    return {cluster: Age(oldest[cluster], now - oldest[cluster] > limit) for cluster, limit in limits.items()}
