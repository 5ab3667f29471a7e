"""Converts moments of a cluster's clock, which may run faster in a simulation, to the clock of the console."""

from datetime import datetime, timedelta

from clusters.models import Cluster
from clusters.presenters.lists.summary import summarize

SAME_CLOCK = timedelta(seconds=30)


def wall_time(cluster: Cluster, at: datetime) -> datetime:
    """Return the console's time at this moment of the cluster, in whole seconds."""
    summary = summarize(cluster)
    cluster_at, wall_at = summary.contact.cluster_at, summary.contact.wall_at
    speed = summary.info.speed if summary.info else 1.0
    # Otherwise each commit could move the result by a second, and so cause a frame.
    if cluster_at and wall_at and (speed != 1 or abs(cluster_at - wall_at) > SAME_CLOCK):
        at = wall_at - (cluster_at - at) / (speed or 1)
    return at.replace(microsecond=0)
