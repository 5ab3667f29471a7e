"""Defines which regions each live page has.

To make a page live, add it to `LIVE_PAGES` with a function that returns its regions.

A websocket names its page by the URL. The URL is resolved here with the user's permissions, so that the server
trusts nothing else that the browser sends.
"""

from collections.abc import Callable, Container, Mapping
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import unquote, urlencode, urlsplit

from django.http import QueryDict

from clusters.access import selectors
from clusters.access.permissions import Audience
from clusters.domain.values.registries import ListRegistry, Registry
from clusters.live import board_view
from clusters.live.list_window import PageList
from clusters.live.page_lookup import match_of
from clusters.live.regions import ALL_CLUSTERS, PageRegion, View
from clusters.models.cluster import all_clusters
from clusters.presenters.board.looks import LOOK, VIEW, chosen_look
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import parse_spec

PageContent = tuple[tuple[PageRegion, ...], PageList | None]
"""The regions of a page, and its list if it has one."""

ContentFunction = Callable[[int, Mapping[str, Any], QueryDict], PageContent]
"""Returns the content of a page for the id of its cluster and the arguments and query of its URL."""


@dataclass(frozen=True, slots=True)
class LivePage:
    """A live page of one cluster. All have the tree. A `framed` page also has the status strip and the operations."""

    content_of: ContentFunction
    framed: bool = True


OWN_VIEWS: Registry[str, Callable[[str, Audience], View | None]] = Registry()
"""By URL name, for pages that belong to no cluster: returns the view for the slug in the URL, if it is allowed."""

ONLY_FRAME = "tree"
"""The name of the URL that stands for all pages of which only tree, strip and bell are live."""

BREAK_REGIONS = ListRegistry(["speed", "faults-on", "topology", "log"])
"""The regions of the page that simulates failures."""


def view_of(url: str, audience: Audience, language: str) -> View | None:
    """Return the view of a URL such as "/clusters/lab/roles/?q=web".

    Returns None if the page is not live or these permissions do not allow it.
    """
    if "\0" in unquote(url):
        return None  # PostgreSQL refuses NUL characters
    if (match := match_of(url)) is None:
        return None
    return view(match.url_name or "", match.kwargs, QueryDict(urlsplit(url).query), audience, language)


def view(name: str, kwargs: Mapping[str, Any], query: QueryDict, audience: Audience, language: str) -> View | None:
    """Return the same for a URL that is already resolved."""
    if name in OWN_VIEWS:
        return OWN_VIEWS[name](kwargs["slug"], audience)
    readable = selectors.outlines(audience)
    slug = query.get("cluster") if name == ONLY_FRAME else kwargs.get("slug")
    shown = next((cluster for cluster in readable if cluster.slug == slug), None)
    clusters = tuple(cluster.pk for cluster in all_clusters(readable, shown))
    notices_of_all = tuple(PageRegion("notices", cluster) for cluster in clusters)
    tree = tuple(PageRegion("tree", cluster) for cluster in clusters)
    with_copies = tuple(cluster.pk for cluster in readable)  # for pages that name the copies
    if name == "start":
        around = (PageRegion(part, ALL_CLUSTERS) for part in ("start-strip", "start-head", "start-clusters"))
        return View(with_copies, (*around, *tree, *notices_of_all), None, language, audience)
    if name in ("housekeeping", "replication", "failover-steps", "audit-log") or (name == ONLY_FRAME and not shown):
        strip = PageRegion("start-strip", ALL_CLUSTERS)
        return View(clusters, (strip, *tree, *notices_of_all), None, language, audience)
    if name in ("incidents", "handover"):
        listed = PageRegion("start-strip", ALL_CLUSTERS), PageRegion(name, ALL_CLUSTERS, query=query.urlencode())
        followed = with_copies if name == "incidents" else clusters
        named = next((cluster for cluster in readable if cluster.slug == query.get("cluster")), None)
        if named and name == "incidents":  # a copy has a tree of its own
            tree = tuple(PageRegion("tree", cluster.pk) for cluster in all_clusters(readable, named))
        return View(followed, (*listed, *tree, *notices_of_all), None, language, audience)
    if name not in LIVE_PAGES or shown is None:
        return None
    cluster_id = shown.pk
    only_offers_copy = name == "break" and not selectors.clusters(audience).filter(pk=cluster_id, backend="simulator")
    page = ONLY_STRIP if only_offers_copy else LIVE_PAGES[name]
    own, page_list = page.content_of(cluster_id, kwargs, query)
    if page_list:
        page_list = replace(page_list, spec=page_list.spec.with_rights(audience.rights(cluster_id)))
    if name == "node":
        tree = tuple(
            PageRegion("tree", cluster, kwargs["key"] if cluster == cluster_id else "") for cluster in clusters
        )
    others = frozenset(clusters) - {cluster_id}
    frame = (PageRegion("strip", cluster_id), PageRegion("tray", cluster_id)) if page.framed else ()
    return View(clusters, (*own, *frame, *tree, *notices_of_all), page_list, language, audience, others)


def with_closed_clusters(whole: View, opened: Container[str] = ()) -> View:
    """Return the view of a page whose tree has lines only below its own cluster, and those with an id in `opened`."""
    closed = whole.clusters if whole.shows_all_clusters else whole.other_clusters
    trees = {
        PageRegion("tree", cluster): PageRegion("closed-tree", cluster)
        for cluster in closed
        if str(cluster) not in opened
    }
    return replace(whole, regions=tuple(trees.get(region, region) for region in whole.regions))


def _list_page(kind: str) -> ContentFunction:
    """Return the content of a page with a list and the details of the selected objects."""

    def content_of(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
        selected = query.getlist("sel")
        details: tuple[PageRegion, ...] = ()
        if len(selected) == 1:
            details = (PageRegion("details", cluster, f"{kind}/{selected[0]}", query.urlencode()),)
        elif selected:
            details = (PageRegion("selection", cluster, kind, urlencode({"sel": selected}, doseq=True)),)
        return details, PageList(cluster, parse_spec(kind, query))

    return content_of


def _nodes_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    """Return the content of the page Nodes: the board or the list."""
    if query.get("view") == VIEW:
        return board_view.regions_of_board(cluster, chosen_look(query.get(LOOK, ""))), None
    return _list_page("node")(cluster, kwargs, query)


def _item_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    """Return the content of the page of one role or node."""
    return (PageRegion("item", cluster, f"{kwargs['kind']}/{kwargs['key']}", query.urlencode()),), None


def _pools_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    return (PageRegion("pools", cluster, query.get("disks", "")),), None


def _regions_page(*names: str) -> ContentFunction:
    """Return the content of a page that has only these regions."""

    def content_of(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
        return tuple(PageRegion(name, cluster) for name in names), None

    return content_of


def report_page(region: str, identity: str = "number") -> ContentFunction:
    """Return the content of a page about one object, which this argument of its URL identifies."""

    def content_of(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
        return (PageRegion(region, cluster, str(kwargs[identity])), PageRegion("strip", cluster)), None

    return content_of


def _incident_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    return (PageRegion("incident", cluster, str(kwargs["number"])),), None


def _break_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    """Return the content of the page that simulates failures."""
    parts = (PageRegion(name, cluster) for name in BREAK_REGIONS)
    return (*parts, PageRegion("power-cut", cluster, query.get("sel", ""))), None


ONLY_STRIP = LivePage(_regions_page("strip"), framed=False)
"""A page whose other statements depend on what is entered: `static/clusters/js/live/current.js` keeps them current."""

LIVE_PAGES: Registry[str, LivePage] = Registry(
    {
        **{listed.page: LivePage(_list_page(kind)) for kind, listed in KINDS.items()},
        "nodes": LivePage(_nodes_page),
        "role": LivePage(_item_page),
        "node": LivePage(_item_page),
        "cluster": LivePage(_regions_page("overview")),
        "pools": LivePage(_pools_page),
        "break": LivePage(_break_page),
        "incident": LivePage(_incident_page),
        "dependencies": LivePage(report_page("dependency-report", "key"), framed=False),
        "placement": LivePage(_regions_page("rules", "sites", "start-sets", "strip"), framed=False),
        "configuration": ONLY_STRIP,
        "connection": ONLY_STRIP,
        ONLY_FRAME: ONLY_STRIP,
        **dict.fromkeys(("plan", "add-disk", "add-node", "new-role", "network-settings", "quorum"), ONLY_STRIP),
    }
)
"""By URL name."""
