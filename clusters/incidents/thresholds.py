"""Reads the thresholds that administrators changed."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from clusters.domain.incidents.conditions.problems import Thresholds
from clusters.domain.values.registries import ListRegistry


@dataclass(frozen=True, slots=True)
class ChangedThreshold:
    """The threshold of a rule for one cluster, or for all if `cluster_id` is None."""

    rule: str
    cluster_id: int | None
    limit: int


THRESHOLD_READERS: ListRegistry[Callable[[], Iterable[ChangedThreshold]]] = ListRegistry()
"""Functions that read stored thresholds. All other rules keep their defaults."""


class ChangedThresholds:
    """The thresholds that differ from their defaults, as they were when this was created."""

    def __init__(self) -> None:
        self._by_cluster: dict[int | None, dict[str, int]] = defaultdict(dict)
        for read in THRESHOLD_READERS:
            for changed in read():
                self._by_cluster[changed.cluster_id][changed.rule] = changed.limit

    def of(self, cluster_id: int) -> Thresholds:
        """Return those of one cluster. Its own come before those for all clusters."""
        return {**self._by_cluster.get(None, {}), **self._by_cluster.get(cluster_id, {})}
