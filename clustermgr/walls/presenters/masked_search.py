"""Finds the object that a wall shows under a masked name, such as "Role A118" or "Rol A118"."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from django.urls import reverse

from clustermgr.walls.models import Wall
from clusters.ledger.masked_numbers import objects_with
from clusters.models import Cluster
from clusters.presenters.board.names import number_of
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.search_results import Hit, object_hit

OBJECT = re.compile(r"(?:\w+\s+)?([a-z]{1,4})(\d{1,9})", re.IGNORECASE | re.ASCII)
CLUSTER = re.compile(r"cluster\s+([a-z]{1,4})", re.IGNORECASE | re.ASCII)


def find_masked(clusters: Sequence[Cluster], query: str) -> tuple[Hit, ...]:
    """Return the objects of these clusters that have this masked name; none if no wall shows masked names."""
    hits = tuple(_find(clusters, " ".join(query.split())))
    return hits if hits and Wall.objects.filter(masked=True).exists() else ()


def _find(clusters: Sequence[Cluster], query: str) -> Iterator[Hit]:
    by_letters = {cluster.pk: cluster for cluster in clusters}
    if found := CLUSTER.fullmatch(query):
        if cluster := by_letters.get(number_of(found[1].upper())):
            address = reverse("cluster", args=[cluster.slug])
            yield Hit(cluster.name, "topology-ring-3", summarize(cluster).mark, query, address)
    elif (found := OBJECT.fullmatch(query)) and (cluster := by_letters.get(number_of(found[1].upper()))):
        hits = (object_hit(cluster, kind, key) for kind, key in objects_with(cluster.pk, int(found[2])))
        yield from (replace(hit, where=f"{hit.where} · {query}") for hit in hits if hit)
