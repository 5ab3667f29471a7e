"""The tree, the tabs and the bell of every page. Views that have read the clusters already provide tree and bell."""

from collections.abc import Sequence
from functools import cache
from typing import Any, cast

from django.contrib.auth.models import User
from django.http import HttpRequest

from clusters.access import permissions, selectors
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_states_once
from clusters.presenters.pages.navigation import Navigation, present_navigation
from clusters.presenters.pages.notices import notices
from clusters.presenters.pages.places import ALL_HISTORY, HELP, SETTINGS, START
from clusters.presenters.pages.tree import Tree, present_tree

OPENED_COOKIE = "opened"
"""The ids of the clusters that the user has opened in the tree (`static/clusters/js/frame/panes.js`)."""
WITHOUT_TREE = "machine-screen"
NAMED_IN_QUERY = {"incidents": "cluster", "find": "copy"}
"""Pages whose query can name a cluster, with the parameter."""


def navigation_context(request: HttpRequest) -> dict[str, Any]:
    """Context processor. The values are functions, so that only templates with a frame read the clusters."""

    @cache
    def readable() -> list[Cluster]:
        audience = permissions.audience(cast(User, request.user))
        return load_states_once(selectors.clusters(audience).order_by("name", "pk"))

    @cache
    def navigation() -> Navigation | None:
        if not _may_navigate(request):
            return None
        return navigation_of(request, _cluster_of(request, readable()) if _slug(request) else None)

    def shown() -> list[Cluster]:
        return all_clusters(readable(), _cluster_of(request, readable())) if _may_navigate(request) else []

    return {
        "navigation": navigation,
        "entries": {"start": START, "history": ALL_HISTORY, "settings": SETTINGS, "help": HELP},
        "tree": cache(lambda: tree_of(request, shown())),
        "notices_by_cluster": cache(lambda: tuple(map(notices, shown()))),
    }


def navigation_of(request: HttpRequest, cluster: Cluster | None) -> Navigation | None:
    """Return the place of the requested page, which is about this cluster; None for a page without a tree."""
    page = request.resolver_match.url_name or "" if request.resolver_match else ""
    return None if page == WITHOUT_TREE else present_navigation(page, cluster, cast(User, request.user))


def tree_of(request: HttpRequest, clusters: Sequence[Cluster]) -> Tree:
    """Return the tree of the page, in which its cluster and those that the user has opened are open."""
    current = _cluster_of(request, clusters)
    return present_tree(all_clusters(clusters, current), current, request.COOKIES.get(OPENED_COOKIE, "").split("."))


def _may_navigate(request: HttpRequest) -> bool:
    """Return whether the user has signed in, and the middleware has found that no second factor is overdue."""
    return isinstance(getattr(request, "user", None), User) and not getattr(request, "lacks_factor", True)


def _slug(request: HttpRequest) -> str:
    """Return the cluster that the address is about, or ""."""
    match = request.resolver_match
    if match is None:
        return ""
    if match.url_name in NAMED_IN_QUERY:
        return request.GET.get(NAMED_IN_QUERY[match.url_name], "")
    return str(match.kwargs.get("slug", "")) if match.route.startswith("clusters/") else ""


def _cluster_of(request: HttpRequest, clusters: Sequence[Cluster]) -> Cluster | None:
    slug = _slug(request)
    return next((cluster for cluster in clusters if cluster.slug == slug), None)
