"""The state of a cluster that one answer shows, with its position and its age."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils import timezone

from clusters.domain.state import State
from clusters.ledger.snapshots import Snapshot
from clusters.ledger.sources import MAIN, has_current_data
from clusters.models import Cluster, Source
from clusters.models.query_internals import rows
from clusters.presenters.current_state import snapshot_of


@dataclass(frozen=True, slots=True)
class LatestMoment:
    """A cluster as it was last observed. `source` says when that was; None if no process has tried yet."""

    cluster: Cluster
    snapshot: Snapshot
    source: Source | None
    stale: bool

    @property
    def state(self) -> State:
        return self.snapshot.state

    @property
    def position(self) -> str:
        """The epoch and number of the last change."""
        return f"{self.snapshot.epoch}:{self.snapshot.seq}"

    @property
    def observed_at(self) -> datetime | None:
        """When the cluster last responded, by the console's clock; None if it never has."""
        return self.source.seen_at if self.source else None


def moment_of(cluster: Cluster) -> LatestMoment:
    """Return the present moment. Call this before reading rows, so that they are never older than the position."""
    sources = rows(Source, "cluster", cluster.pk)
    return _moment(cluster, next((source for source in sources if source.name == MAIN), None))


def moments_of(clusters: Sequence[Cluster]) -> list[LatestMoment]:
    """Do the same for the result of `load_states_once`, with one query."""
    sources = Source.objects.filter(cluster__in=[cluster.pk for cluster in clusters], name=MAIN)
    by_cluster = {source.cluster_id: source for source in sources}
    return [_moment(cluster, by_cluster.get(cluster.pk)) for cluster in clusters]


def _moment(cluster: Cluster, source: Source | None) -> LatestMoment:
    is_current = source is not None and has_current_data(source, timezone.now())
    return LatestMoment(cluster, snapshot_of(cluster), source, stale=not is_current)
