"""The link to the patching run of a cluster, in its status strip and on the start page."""

from collections.abc import Callable

from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster
from clusters.presenters.lists.facts import StateLink

PATCHING_LINKS: ListRegistry[Callable[[Cluster], StateLink | None]] = ListRegistry()
"""Functions that return how far an open patching run is. The first that finds one is shown."""


def patching_link(cluster: Cluster) -> StateLink | None:
    """Return the link, or None if the cluster is not being patched."""
    return next(filter(None, (find(cluster) for find in PATCHING_LINKS)), None)
