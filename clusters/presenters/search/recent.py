"""The objects and pages that the user had open last. The browser remembers their URLs
(`static/clusters/js/frame/recent.js`)."""

from collections.abc import Iterable, Iterator

from clusters.domain.commands import CLUSTER
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.search_results import Hit, object_hit
from clusters.presenters.search.name_results import cluster_hit, console_hit
from clusters.presenters.search.offers import KINDS, Offer, offers
from clusters.presenters.search.open_pages import OpenPage, read_page
from clusters.presenters.search.places import CONSOLE_PAGES
from clusters.presenters.search.ranking import Searcher


def recent_hits(searcher: Searcher, urls: Iterable[str]) -> list[Hit]:
    """Return what these pages showed, as it is now. Removed objects and the open page are left out."""
    pages = (read_page(url, searcher.clusters) for url in urls)
    hits = (hit for page in pages if page != searcher.page for hit in _hits(searcher, page))
    return list({hit.href: hit for hit in hits}.values())


def _hits(searcher: Searcher, page: OpenPage) -> Iterator[Hit]:
    """Yield the result for the page, if there is one."""
    if page.cluster is None:
        yield from (console_hit(searcher, place) for place in CONSOLE_PAGES if place.url == page.path)
    elif page.selected:
        if page.selected.kind in KINDS and (hit := object_hit(page.cluster, page.selected.kind, page.selected.id)):
            yield hit
    else:
        offer = next((offer for offer in offers() if _opens(offer, page, page.cluster)), None)
        if offer:
            yield cluster_hit(searcher, offer, page.cluster)


def _opens(offer: Offer, page: OpenPage, cluster: Cluster) -> bool:
    """Return whether this action or page of the cluster is the open page."""
    is_possible = "cluster" in offer.kinds and offer.applies(state_of(cluster), CLUSTER)
    return is_possible and offer.url(cluster.slug, CLUSTER) == page.path
