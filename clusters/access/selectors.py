"""Finds the clusters that a user may see. All pages use these functions to get a cluster.

A cluster that a user may not read is in none of his lists, counts, searches and live updates.
"""

from functools import lru_cache

from django.db.models import QuerySet
from django.db.models.fields.json import KT

from clusters.access import permissions
from clusters.access.permissions import Audience, User
from clusters.models import Cluster
from clusters.models.query_internals import Prepared, rows

MAX_OUTLINES = 1024

_enabled = Prepared(
    lambda: Cluster.objects.filter(enabled=True).order_by("name", "pk").values_list("slug", "pk", KT("options__sample"))
)


def clusters(audience: Audience) -> QuerySet[Cluster]:
    """Return the clusters that the audience may read. Disabled clusters are left out, because their data is old."""
    enabled = Cluster.objects.filter(enabled=True)
    return enabled if audience.reads is None else enabled.filter(pk__in=audience.reads)


def outlines(audience: Audience) -> list[Cluster]:
    """Return the same clusters quickly, in the order of the tree. They have only `pk`, `slug` and `is_copy`."""
    readable = (row for row in _enabled() if audience.may_read(row[1]))
    return [_outline(*row) for row in readable]


@lru_cache(maxsize=MAX_OUTLINES)
def _outline(slug: str, cluster_id: int, sample: str | None) -> Cluster:
    return Cluster(pk=cluster_id, slug=slug, options={"sample": sample})


def cluster(audience: Audience, slug: str) -> Cluster:
    """Return one cluster. Raises Cluster.DoesNotExist also without permission, so that guessing reveals nothing."""
    return clusters(audience).get(slug=slug)


def cluster_by_id(audience: Audience, cluster_id: int) -> Cluster | None:
    """Return one cluster, or None without permission and if it is disabled or removed."""
    if not audience.may_read(cluster_id):
        return None
    return next((cluster for cluster in rows(Cluster, "pk", cluster_id) if cluster.enabled), None)


def disabled_clusters(user: User) -> QuerySet[Cluster]:
    """Return the disabled clusters, if the user may enable them."""
    disabled = Cluster.objects.filter(enabled=False).order_by("name", "pk")
    return disabled if permissions.may_configure(user) else disabled.none()
