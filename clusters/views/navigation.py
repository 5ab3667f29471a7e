"""Tree, tabs, strip and bell of every page. Views that have read the clusters already provide their own."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any, cast
from urllib.parse import urlencode

from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from clusters.access import permissions, selectors
from clusters.ledger.positions import Position
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_states_once
from clusters.presenters.pages.all_clusters import Start, present_start
from clusters.presenters.pages.navigation import Navigation, present_navigation
from clusters.presenters.pages.notices import notices
from clusters.presenters.pages.places import ALL_HISTORY, HELP, HOUSEKEEPING, REPLICATION, SETTINGS, START
from clusters.presenters.pages.status_strip import Strip, present_strip
from clusters.presenters.pages.tree import Tree, present_tree
from clusters.views.login_required import signed_in
from clusters.views.page_position import position_of, render_position

OPENED_COOKIE = "opened"
"""The id of the cluster that was last open in the tree (`static/clusters/js/frame/panes.js`)."""
WITHOUT_TREE = "machine-screen"
NAMED_IN_QUERY = {"incidents": "cluster", "find": "copy", "tree": "cluster"}
"""Pages whose query can name a cluster, with the parameter."""


@dataclass(frozen=True, slots=True)
class Frame:
    """The strip of a page whose content is not live. `source` is the URL by which its websocket names it."""

    source: str
    at: str
    strip: Strip | None = None  # of the cluster that the page is about
    start: Start | None = None  # otherwise of all clusters
    disabled: str = ""  # or only the name of a disabled copy


def navigation_context(request: HttpRequest) -> dict[str, Any]:
    """Context processor. The values are functions, so that only templates with a frame read the clusters."""

    @cache
    def position() -> Position:
        return position_of(_frame_source(request), permissions.audience(cast(User, request.user)))

    @cache
    def readable() -> list[Cluster]:
        position()  # first, so that the page is not older than its position
        return _readable(request)

    @cache
    def frame() -> Frame | None:
        return _frame(request, readable(), position()) if _may_navigate(request) else None

    @cache
    def navigation() -> Navigation | None:
        if not _may_navigate(request):
            return None
        return navigation_of(request, _cluster_of(request, readable()) if _slug(request) else None)

    def shown() -> list[Cluster]:
        return all_clusters(readable(), _cluster_of(request, readable())) if _may_navigate(request) else []

    return {
        "navigation": navigation,
        "frame": frame,
        "entries": {
            "start": START,
            "history": ALL_HISTORY,
            "housekeeping": HOUSEKEEPING,
            "replication": REPLICATION,
            "settings": SETTINGS,
            "help": HELP,
        },
        "tree": cache(lambda: tree_of(request, readable()) if _may_navigate(request) else Tree(())),
        "notices_by_cluster": cache(lambda: tuple(map(notices, shown()))),
    }


def navigation_of(request: HttpRequest, cluster: Cluster | None) -> Navigation | None:
    """Return the place of the requested page, which is about this cluster; None for a page without a tree."""
    page = request.resolver_match.url_name or "" if request.resolver_match else ""
    return None if page == WITHOUT_TREE else present_navigation(page, cluster, cast(User, request.user))


def tree_of(request: HttpRequest, clusters: Sequence[Cluster]) -> Tree:
    """Return the tree of the page, for the clusters and copies that the user may read."""
    match = request.resolver_match
    node = match.kwargs["key"] if match and match.url_name == "node" else ""
    return present_tree(clusters, _cluster_of(request, clusters), request.COOKIES.get(OPENED_COOKIE), node)


@signed_in
@require_safe
def present_state(request: HttpRequest) -> HttpResponse:
    """Return tree, bell and strip, for pages whose content is not live (`static/clusters/js/live/liveframe.js`)."""
    return render(request, "clusters/frame/update.html")


def _frame(request: HttpRequest, readable: list[Cluster], position: Position) -> Frame:
    source = _frame_source(request)
    at = render_position(position)
    own = _cluster_of(request, readable)
    if own and own.enabled:
        return Frame(source, at, strip=present_strip(own))
    if own and own.is_copy:  # its pages never show real clusters
        return Frame(source, at="", disabled=own.name)
    return Frame(source, at, start=present_start(all_clusters(readable)))


def _frame_source(request: HttpRequest) -> str:
    return f"{reverse('tree')}?{urlencode({'cluster': _slug(request)})}"


def _readable(request: HttpRequest) -> list[Cluster]:
    audience = permissions.audience(cast(User, request.user))
    return load_states_once(selectors.clusters(audience).order_by("name", "pk"))


def _may_navigate(request: HttpRequest) -> bool:
    """Return whether the user has signed in, and the middleware has found that no second factor is overdue."""
    return isinstance(getattr(request, "user", None), User) and not getattr(request, "lacks_factor", True)


def _slug(request: HttpRequest) -> str:
    """Return the cluster that the URL is about, or ""."""
    match = request.resolver_match
    if match is None:
        return ""
    if match.url_name in NAMED_IN_QUERY:
        return request.GET.get(NAMED_IN_QUERY[match.url_name], "")
    return str(match.kwargs.get("slug", "")) if match.route.startswith("clusters/") else ""


def _cluster_of(request: HttpRequest, clusters: Sequence[Cluster]) -> Cluster | None:
    slug = _slug(request)
    found = next((cluster for cluster in clusters if cluster.slug == slug), None)
    if found or not slug or "\0" in slug:  # PostgreSQL refuses NUL characters
        return found
    return selectors.disabled_clusters(cast(User, request.user)).filter(slug=slug).first()
