"""Finds the regions of a page that differ from what the browser has, and renders them.

Each region is rendered once for all pages that show it. A large region is sent in pieces: if one number in the tree
changed, the browser receives that line, not the whole tree.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial

from django.template.loader import render_to_string

from clusters.ledger.changes_since import Changed
from clusters.ledger.positions import Position
from clusters.live.fragment_cache import render_cached
from clusters.live.recent_html import RecentHtml
from clusters.live.regions import ALL_CLUSTERS, REGIONS, Digests, PageRegion, Split, View
from clusters.models import Cluster

PIECES_PER_CHANGE = 4  # if more than one piece in four changed, replacing the whole region is less work for browsers


@dataclass(frozen=True, slots=True)
class RenderedRegion:
    """A region at one position. `whole` returns all its HTML, for pages where its shape has changed."""

    digests: Digests
    pieces: tuple[str, ...]
    whole: Callable[[], str]
    length: int


_RENDERED = RecentHtml[RenderedRegion](characters=2_000_000, length_of=lambda region: region.length)


def fragments(
    view: View, shown: Cluster | list[Cluster], changed: Changed, at: Position, known: dict[PageRegion, Digests]
) -> Iterator[str]:
    """Return the HTML of the cluster's regions that differ from `known`, and update `known`.

    With a list of all clusters, these are the regions that show all of them.
    """
    cluster_id = shown.pk if isinstance(shown, Cluster) else ALL_CLUSTERS
    for region in view.regions_of(cluster_id):
        if REGIONS[region.region].is_touched(changed):
            rendered = _render_region(view, region, shown, at)
            before = known.get(region, ())
            known[region] = rendered.digests
            yield from _changed_html(rendered, before)


def clear_cache() -> None:
    """Forget all rendered regions (for tests)."""
    _RENDERED.clear()


def _changed_html(rendered: RenderedRegion, before: Digests) -> list[str]:
    if rendered.digests == before:
        return []
    # If the shape differs, the page has no elements that the pieces could replace.
    if rendered.digests[:1] != before[:1]:
        return [rendered.whole()]
    pieces = zip(rendered.pieces, rendered.digests[1:], before[1:], strict=True)
    changed = [html for html, new, old in pieces if new != old]
    return changed if len(changed) <= len(rendered.pieces) // PIECES_PER_CHANGE else [rendered.whole()]


def _render_region(view: View, on_page: PageRegion, shown: Cluster | list[Cluster], at: Position) -> RenderedRegion:
    region = REGIONS[on_page.region]
    # Only personal regions depend on the permissions. All others are shared by all users.
    key = (on_page, at, view.language, view.audience if region.personal else None)
    return _RENDERED.get(key, lambda: _render_anew(view, on_page, shown))


def _render_anew(view: View, on_page: PageRegion, shown: Cluster | list[Cluster]) -> RenderedRegion:
    region = REGIONS[on_page.region]
    context = region.context(shown, on_page, view.audience)
    if region.split and context is not None:
        return _render_pieces(region.split(context))
    template = region.otherwise if context is None else region.template
    html = render_to_string(template, {"cluster": shown, **(context or {})})
    return RenderedRegion((hash(html),), (), partial(str, html), len(html))


def _render_pieces(split: Split) -> RenderedRegion:
    pieces = tuple(render_cached(*piece) for piece in split.pieces)
    digests = (hash(split.shape), *map(hash, pieces))
    return RenderedRegion(digests, pieces, partial(render_cached, *split.whole), sum(map(len, pieces)))
