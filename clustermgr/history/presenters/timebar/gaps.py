"""The periods in which the console knew nothing about a cluster. The bar must not show them as quiet."""

from dataclasses import dataclass
from datetime import datetime

from django.db.models import Q

from clustermgr.history.presenters.timebar.episodes import MAX_ROWS
from clusters.domain.times.moments import end_of
from clusters.domain.times.timebar.windows import Window
from clusters.domain.values.traits import Trait
from clusters.ledger.snapshots import Snapshot
from clusters.ledger.sources import MAIN
from clusters.models import Cluster, Outage


@dataclass(frozen=True, slots=True)
class Gap:
    """A period without data, in cluster time."""

    began: datetime
    ended: datetime


def gaps(cluster: Cluster, snapshot: Snapshot, window: Window, now: datetime) -> list[Gap]:
    """Return the gaps in the window. `snapshot` is that of the moment, and relates the two clocks."""
    # The clock of a simulated cluster stops while no process observes it, and has its own speed.
    if snapshot.at is None or snapshot.read_at is None or Trait.SIMULATED in snapshot.state.cluster.traits:
        return []
    rows = Outage.objects.filter(cluster=cluster, name=MAIN)
    ahead = snapshot.at - snapshot.read_at
    rows = rows.filter(Q(ended_at=None) | Q(ended_at__gte=window.start - ahead), began_at__lt=window.end - ahead)
    found = rows.order_by("-began_at").values_list("began_at", "ended_at")[:MAX_ROWS]
    return [Gap(began + ahead, ended + ahead if ended else end_of(now)) for began, ended in found]
