"""Defines regions: the parts of a page that the server replaces when their cluster changes.

A region depends only on the state of its cluster, the language and the permissions, not on the time or the user.
Therefore it is rendered once for all browsers. Each app adds its own to `REGIONS`.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple

from django.db.models import Manager

from clusters.access.permissions import Audience
from clusters.domain.values.registries import Registry
from clusters.ledger.changes_since import Changed
from clusters.live.list_window import PageList
from clusters.models import Cluster

EVERY_KIND = frozenset({"*"})

ALL_CLUSTERS = 0

GONE = "clusters/details/_gone.html"
"""The template for an object that no longer exists."""

Context = Callable[[Any, "PageRegion", Audience], Mapping[str, Any] | None]
"""Returns the context of a region's template, or None if the object no longer exists. The first argument is the
cluster, or the list of all clusters for a region that shows all of them."""


Fragment = tuple[str, str, Hashable]
"""The arguments of `fragment_cache.render_cached`: a template, the name of its value, and the value."""


@dataclass(frozen=True, slots=True)
class Split:
    """A large region in pieces. While `shape` stays the same, only changed pieces are sent. Each has its own id."""

    whole: Fragment
    shape: Hashable
    pieces: tuple[Fragment, ...]


@dataclass(frozen=True, slots=True)
class Region:
    """A kind of region. It is rendered again when objects of these `kinds` change.

    `otherwise` is the template for an object that no longer exists. `personal` regions depend on the permissions, so
    that users with different permissions do not share them.
    """

    name: str
    template: str
    kinds: frozenset[str]
    context: Context
    personal: bool = False
    otherwise: str = ""
    split: Callable[[Mapping[str, Any]], Split] | None = None

    def is_touched(self, changed: Changed) -> bool:
        """Return whether these changes can affect the region."""
        return bool(changed) if self.kinds is EVERY_KIND else not self.kinds.isdisjoint(changed)


class PageRegion(NamedTuple):
    """A region on a page: the region's name, its cluster (or ALL_CLUSTERS), its object and the query of the URL.

    A tuple, because each frame hashes two regions for every cluster.
    """

    region: str
    cluster: int
    subject: str = ""
    query: str = ""


Digests = tuple[int, ...]
"""Digests of a rendered region: one of all its HTML, or one of its shape followed by one for each piece."""


@dataclass(frozen=True)
class View:
    """Everything that determines the content of a page. Pages with the same view and position are identical.

    Of the `other_clusters`, the page shows only the tree and the notifications, which may come a little later.
    """

    clusters: tuple[int, ...]
    regions: tuple[PageRegion, ...]
    page_list: PageList | None
    language: str
    audience: Audience
    other_clusters: frozenset[int] = frozenset()

    def __hash__(self) -> int:
        return self._hash

    @property
    def shows_all_clusters(self) -> bool:
        """Whether a region shows all clusters together."""
        return ALL_CLUSTERS in self._by_cluster

    def regions_of(self, cluster_id: int) -> list[PageRegion]:
        """Return the regions of one cluster, or those of ALL_CLUSTERS."""
        return self._by_cluster.get(cluster_id, [])

    def needs_changes(self, cluster_id: int) -> bool:
        """Return whether a frame depends on which objects of the cluster have changed."""
        regions = (*self.regions_of(cluster_id), *self.regions_of(ALL_CLUSTERS))
        has_list = self.page_list is not None and self.page_list.cluster == cluster_id
        return has_list or any(REGIONS[region.region].kinds is not EVERY_KIND for region in regions)

    # Both are computed once, because a view has two regions for every cluster.

    @cached_property
    def _hash(self) -> int:
        return hash((self.clusters, self.regions, self.page_list, self.language, self.audience))

    @cached_property
    def _by_cluster(self) -> dict[int, list[PageRegion]]:
        found = defaultdict(list)
        for region in self.regions:
            found[region.cluster].append(region)
        return dict(found)


REGIONS: Registry[str, Region] = Registry()


def by_name(*regions: Region) -> dict[str, Region]:
    """Return these regions as entries of `REGIONS`."""
    return {region.name: region for region in regions}


def presented(name: str, present: Callable[[Any], object]) -> Context:
    """Return the context of a region whose template finds the result of `present` under this name."""
    return lambda shown, region, audience: {name: present(shown)}


def stored_row(name: str, rows: Manager[Any], present: Callable[[Cluster, Any], object]) -> Context:
    """Return the context of a region that shows one of these rows."""

    def context(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any] | None:
        row = rows.filter(cluster=cluster, pk=int(region.subject)).first()
        return {name: present(cluster, row)} if row else None

    return context
