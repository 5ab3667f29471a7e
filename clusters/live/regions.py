"""Defines regions: the parts of a page that the server replaces when their cluster changes.

A region depends only on the state of its cluster, the language and the permissions, not on the time or the user.
Therefore it is rendered once for all browsers. `clusters.live.page_views` registers them.
"""

from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from clusters.access.permissions import Audience
from clusters.ledger.changes_since import Changed
from clusters.live.list_window import PageList

EVERY_KIND = frozenset({"*"})

ALL_CLUSTERS = 0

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
    """A region on a page: the region's name, its cluster (or ALL_CLUSTERS), its object and the query of the address.

    A tuple, because each frame hashes two regions for every cluster.
    """

    region: str
    cluster: int
    subject: str = ""
    query: str = ""


Digests = tuple[int, ...]
"""Digests of a rendered region: one of all its HTML, or one of its shape followed by one for each piece."""


@dataclass(frozen=True, slots=True)
class View:
    """Everything that determines the content of a page. Pages with the same view and position are identical."""

    clusters: tuple[int, ...]
    regions: tuple[PageRegion, ...]
    page_list: PageList | None
    language: str
    audience: Audience

    @property
    def shows_all_clusters(self) -> bool:
        """Whether a region shows all clusters together."""
        return ALL_CLUSTERS in [region.cluster for region in self.regions]


REGIONS: dict[str, Region] = {}


def register(*regions: Region) -> None:
    """Add regions. Raises ValueError if a name is already used."""
    for region in regions:
        if REGIONS.setdefault(region.name, region) is not region:
            raise ValueError(f"two regions are called {region.name}")
