"""Decides which users may see a wall. Its screens may, too (see `clustermgr.walls.services.screens`)."""

from clustermgr.walls.models import Wall
from clusters.access import selectors
from clusters.access.permissions import Audience
from clusters.models.cluster import all_clusters


def audience_of(wall: Wall) -> Audience:
    """Return the permissions with which the wall is rendered: to read its clusters, and nothing else."""
    reads = None if wall.all_clusters else frozenset(wall.clusters.values_list("pk", flat=True))
    return Audience(reads, frozenset())


def cluster_ids(wall: Wall, audience: Audience) -> tuple[int, ...]:
    """Return the clusters of a wall with this `audience_of`. A wall shows a copy only if it selects that copy."""
    readable = selectors.outlines(audience)
    return tuple(cluster.pk for cluster in (all_clusters(readable) if wall.all_clusters else readable))


def find_wall(slug: str, audience: Audience) -> Wall | None:
    """Return the wall at this address if users with these permissions may read all its clusters."""
    wall = Wall.objects.filter(slug=slug).first()
    if wall is None or audience.reads is None:
        return wall
    shown = set(cluster_ids(wall, audience_of(wall)))
    return wall if shown and audience.reads >= shown else None  # without clusters, it is for administrators only
