"""The work that is planned next, for walls and dashboards."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedWork:
    """Times are those of the console. A person has typed the `reason`. Without a `node`, it is about the cluster."""

    cluster: Cluster
    title: str
    href: str
    begins_at: datetime
    ends_at: datetime
    node: str = ""
    reason: str = ""


PLANNERS: ListRegistry[Callable[[Mapping[int, Cluster]], Iterable[PlannedWork]]] = ListRegistry()
"""Functions that return the work in these clusters, which are given by id."""


def upcoming_work(clusters: Sequence[Cluster]) -> list[PlannedWork]:
    """Return the work that has not ended, the earliest first."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    return sorted((work for find in PLANNERS for work in find(by_id)), key=lambda work: work.begins_at)
