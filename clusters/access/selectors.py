"""Finds the clusters that a user may see. All pages use these functions to get a cluster.

A cluster that a user may not read is in none of his lists, counts, searches and live updates.
"""

from django.db.models import QuerySet

from clusters.access import permissions
from clusters.access.permissions import Audience, User
from clusters.models import Cluster, Wall
from clusters.models.lookups import Prepared, rows

_enabled = Prepared(lambda: Cluster.objects.filter(enabled=True).order_by("name", "pk").values_list("slug", "pk"))


def clusters(audience: Audience) -> QuerySet[Cluster]:
    """Return the clusters that the audience may read. Disabled clusters are left out, because their data is old."""
    enabled = Cluster.objects.filter(enabled=True)
    return enabled if audience.reads is None else enabled.filter(pk__in=audience.reads)


def ids_by_slug(audience: Audience) -> dict[str, int]:
    """Return the ids of the same clusters, in the order of the tree."""
    return {slug: cluster_id for slug, cluster_id in _enabled() if audience.may_read(cluster_id)}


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


def any_wall_masks_names() -> bool:
    """Return whether a wall shows masked names, which users can then search for."""
    return Wall.objects.filter(masked=True).exists()
