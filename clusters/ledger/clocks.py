"""Tells what the clock of a cluster shows now."""

from datetime import datetime

from clusters.domain.values.traits import Trait
from clusters.ledger import sources
from clusters.ledger.snapshots import Snapshot, cluster_time
from clusters.models import Source


def present_time(cluster_id: int, snapshot: Snapshot, now: datetime) -> datetime:
    """Return what the clock of the cluster shows at `now` (wall time). The cluster must have been observed.

    The clock of a simulated cluster stops while no process controls it, so it shows the time of the last response.
    After a restart of the console, `cluster_time` would be too late until the first observation.
    """
    assert snapshot.at
    if Trait.SIMULATED not in snapshot.state.cluster.traits:
        return cluster_time(snapshot, now)
    main = Source.objects.filter(cluster_id=cluster_id, name=sources.MAIN)
    responded_at = main.values_list("seen_at", flat=True).first()
    return max(snapshot.at, cluster_time(snapshot, responded_at))
