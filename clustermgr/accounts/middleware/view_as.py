"""Serves pages as another person while a superuser uses "View as", and refuses everything that could change something.

The user is replaced only while the view runs. All other middleware sees the superuser.
"""

from collections.abc import Callable
from typing import Any

from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponseBase
from django.urls import ResolverMatch

from clustermgr.accounts.views.access.view_as import ended, refused
from clusters.access import view_as

AS_SUPERUSER = frozenset({"view-as-stop", "logout", "set_language"})
GENERAL_PAGES = frozenset(
    "start find terms document incidents handover columns access approvals approval-count timebar-clusters".split()
)
"""The only pages outside clusters. Tokens, sessions and second factors of the person stay private."""
CLUSTER_PAGES = "clusters/<slug:slug>/"
CLOSED_CLUSTER_PAGES = ("machine-screen", "logs", "connection")  # beginnings of names


class ViewAs:
    """Middleware."""

    def __init__(self, respond: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self._respond = respond

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        try:
            return self._respond(request)
        finally:
            request.user = vars(request).get("viewer", request.user)

    def process_view(self, request: HttpRequest, *view: Any) -> HttpResponseBase | None:
        """Replace the user, or refuse the request."""
        match = request.resolver_match
        viewer = request.user
        if view_as.VIEWED not in request.session or match is None or match.view_name in AS_SUPERUSER:
            return None
        person = view_as.viewed_person(viewer, request.session) if isinstance(viewer, User) else None
        if person is None:
            view_as.stop(request)
            return ended(request)
        vars(request)["viewer"] = viewer
        request.user = person
        return None if request.method in ("GET", "HEAD") and _is_shown(match) else refused(request)


def _is_shown(match: ResolverMatch) -> bool:
    if match.route.startswith(CLUSTER_PAGES):
        return not match.view_name.startswith(CLOSED_CLUSTER_PAGES)
    return match.view_name in GENERAL_PAGES
