"""Converts moments of a cluster's clock, which may run faster in a simulation, to compare them with those of others."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from clusters.models import Cluster
from clusters.presenters.lists.summary import summarize

LONG_AGO = timedelta(days=365)


@dataclass(frozen=True, slots=True)
class Clock:
    """A reading of the cluster's clock at a moment of the console's, and its speed. The browser continues it."""

    cluster_at: datetime | None
    wall_at: datetime | None
    speed: float

    def wall_time(self, at: datetime) -> datetime:
        """Return the console's time at this moment of the cluster's clock."""
        if self.cluster_at is None or self.wall_at is None:
            return at
        age = (self.cluster_at - at) / self.speed if self.speed else LONG_AGO
        return self.wall_at - age


def clock_of(cluster: Cluster) -> Clock:
    summary = summarize(cluster)
    speed = summary.info.speed if summary.info else 1.0
    return Clock(summary.contact.cluster_at, summary.contact.wall_at, speed)
