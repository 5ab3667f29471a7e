"""What the search offers before anything is entered: actions that fit the page, and what was open last."""

from collections.abc import Iterable, Iterator
from functools import cache
from itertools import islice

from django.utils.translation import gettext as _

from clusters.domain.commands import CLUSTER
from clusters.domain.items import Node, key_of
from clusters.domain.states import NodeState
from clusters.domain.text.search_text import Match
from clusters.presenters.actions.list_actions import LIST_ACTIONS
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.search_results import Hit, SearchCandidate
from clusters.presenters.search.name_results import cluster_hit, console_hit, selected_hits
from clusters.presenters.search.offers import Offer, offers
from clusters.presenters.search.places import CONSOLE_PAGES
from clusters.presenters.search.ranking import MAX_HITS, Searcher
from clusters.presenters.search.recent import recent_hits
from clusters.presenters.search.request_results import object_hits

MAX_FOR_SELECTED = 4
MAX_SUGGESTIONS = 3
MAX_RECENT = 4
ON_EVERY_PAGE = ("patching", "set-witness")
"""Actions of a cluster that are suggested on pages without a list."""


def suggestions(searcher: Searcher, urls: Iterable[str]) -> list[tuple[str, list[Hit]]]:
    """Return the results with their headings. The URLs are those of the pages that were open last."""
    selected = frequent_actions(searcher)
    suggested = list(islice(_for_page(searcher), MAX_SUGGESTIONS))
    recent = [hit for hit in recent_hits(searcher, urls) if hit not in suggested][:MAX_RECENT]
    others = [*selected, *suggested, *recent]
    known = {hit.href for hit in others} | {searcher.page.path}
    pages = [hit for hit in _pages(searcher) if hit.href not in known][: MAX_HITS - len(others)]
    groups = (
        (_("Selected: %(name)s") % {"name": _selected_name(searcher)}, selected),
        (_("Suggestions"), suggested),
        (_("Recent"), recent),
        (_("Pages"), pages),
    )
    return [group for group in groups if group[1]]


def _selected_name(searcher: Searcher) -> str:
    item = state_of(searcher.cluster).get(searcher.selected) if searcher.cluster and searcher.selected else None
    return item.name if item else ""


def frequent_actions(searcher: Searcher) -> list[Hit]:
    """Return the frequent actions on the selected object that are possible now, and then its pages."""
    frequent = (offer for offer in offers() if offer.is_frequent)
    in_order = sorted(frequent, key=lambda offer: (offer.action is None, offer.place))
    hits = (hit for offer in in_order for hit in selected_hits(searcher, offer) if not hit.refused)
    return list(islice(hits, MAX_FOR_SELECTED))


def _for_page(searcher: Searcher) -> Iterator[Hit]:
    """Yield what remains to be done in the cluster, and what can be added to the list on the page."""
    if searcher.cluster is None:
        return
    state = state_of(searcher.cluster)
    for node in state.all(Node):
        if node.state is NodeState.PAUSED and key_of(node) != searcher.selected:
            candidate = SearchCandidate(Match.EXACT, searcher.cluster, node)
            yield from _possible(hit for _, hit in object_hits(searcher, _named("resume-fail-back"), [candidate]))
    for name in LIST_ACTIONS.get(searcher.page.kind, ON_EVERY_PAGE):
        offer = _named(name)
        if offer.applies(state, CLUSTER):
            yield from _possible([cluster_hit(searcher, offer, searcher.cluster)])


def _possible(hits: Iterable[Hit]) -> Iterator[Hit]:
    return (hit for hit in hits if not hit.refused)


def _pages(searcher: Searcher) -> Iterator[Hit]:
    if searcher.cluster is None:
        return _possible(console_hit(searcher, page) for page in CONSOLE_PAGES)
    cluster = searcher.cluster
    state = state_of(searcher.cluster)
    pages = (offer for offer in offers() if offer.heading == "pages" and offer.kinds == {"cluster"})
    return _possible(cluster_hit(searcher, offer, cluster) for offer in pages if offer.applies(state, CLUSTER))


@cache
def _named(name: str) -> Offer:
    return next(offer for offer in offers() if offer.name == name)
