"""What all pages of a cluster have in common: permissions, breadcrumbs, tree, status strip and operations."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import wraps
from typing import Any

from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django_htmx.http import HttpResponseClientRedirect
from django_htmx.middleware import HtmxDetails

from clusters.access import permissions, selectors
from clusters.access.permissions import Denied
from clusters.domain.actions.definition import Tier
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_state_once, load_states_once
from clusters.presenters.operations.pane import tray
from clusters.presenters.pages.all_clusters import present_start
from clusters.presenters.pages.earlier_moment import clusters_then, present_band
from clusters.presenters.pages.notices import notices
from clusters.presenters.pages.status_strip import present_strip
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence
from clusters.views import looking_back
from clusters.views.cluster_access import ClusterAccess
from clusters.views.login_required import DIALOG, signed_in
from clusters.views.navigation import navigation_of, tree_of
from clusters.views.page_position import read_position, render_position, store_rows


class UserRequest(HttpRequest):
    """A request of a user who has signed in."""

    user: User
    htmx: HtmxDetails


ClusterView = Callable[..., HttpResponseBase]


@dataclass(frozen=True, slots=True)
class Crumb:
    text: str
    href: str = ""


def cluster_view(view: ClusterView) -> Callable[..., HttpResponseBase]:
    """Pass a `ClusterAccess` to the view: the cluster of the URL, and the user's permissions. Views may raise Denied.

    Without permission, the answer is the same as for a cluster that does not exist.
    """

    @signed_in
    @wraps(view)
    def guarded(request: UserRequest, slug: str, **kwargs: Any) -> HttpResponseBase:
        audience = permissions.audience(request.user)
        # Read at each request, so that withdrawn permissions end at once.
        try:
            cluster = selectors.cluster(audience, slug)
        except Cluster.DoesNotExist:
            return no_access(request, slug)
        try:
            access = ClusterAccess(cluster, request.user, audience)
            if looking_back.is_looking_back(request):
                return looking_back.answer(request, access, lambda earlier: view(request, earlier, **kwargs))
            return view(request, access, **kwargs)
        except Denied as denied:
            return refusal(request, denied.message, status=403)

    return guarded


def cluster_page(view: ClusterView) -> Callable[..., HttpResponseBase]:
    """Do the same for a view that returns a whole page, and read the position of the page before the view begins.

    The websocket then sends again what changes while the page is rendered. If a menu requests the page, the browser
    opens it, because menus have room for a dialog only.
    """

    @cluster_view
    @wraps(view)
    def page(request: UserRequest, access: ClusterAccess, **kwargs: Any) -> HttpResponseBase:
        if request.htmx and request.htmx.target == DIALOG:
            return HttpResponseClientRedirect(request.get_full_path())
        if access.moment:  # without a position, a page has no websocket
            return view(request, access, **kwargs)
        access = replace(access, position=read_position(request, access.audience))
        if request.method != "POST":  # so that the page can use what was computed since the last change
            load_state_once(access.cluster)
        return view(request, access, **kwargs)

    return page


def render_page(
    request: UserRequest,
    access: ClusterAccess,
    template: str,
    crumbs: Sequence[Crumb],
    content: Mapping[str, Any],
    status: int = 200,
    rows: Sequence[str] = (),
) -> HttpResponse:
    """Render a page of a cluster: the content, and what surrounds it. `rows` are the keys of the rows in its list."""
    at = render_position(access.position, store_rows(access.cluster, rows))
    context = {**_frame_context(request, access, crumbs), "at": at, **content}
    return render(request, template, context, status=status)


def _frame_context(request: UserRequest, access: ClusterAccess, crumbs: Sequence[Crumb]) -> dict[str, Any]:
    """Return the context for everything around the content of a page."""
    cluster = access.cluster
    readable = load_states_once(selectors.clusters(access.audience).order_by("name", "pk"))
    clusters = all_clusters(readable, cluster)
    own = Crumb(cluster.name, reverse("cluster", args=[cluster.slug]))
    loaded = next((other for other in clusters if other.pk == cluster.pk), cluster)
    if access.moment:
        tree = tree_of(request, clusters_then(clusters, cluster, access.moment.at))
        shown: dict[str, Any] = {
            "strip": present_strip(cluster),
            "tree": tree,
            "band": present_band(loaded, access.moment),
            "notices_by_cluster": (),
        }
    else:
        tree = tree_of(request, readable)
        shown = {"strip": present_strip(loaded), "tree": tree, "tray": tray(loaded), "live": True}
        shown["notices_by_cluster"] = tuple(notices(cluster) for cluster in clusters)
    return {
        **shown,
        "cluster": cluster,
        "crumbs": (own, *crumbs),
        "navigation": navigation_of(request, loaded),
        "themes": themes(),
        "tier_word": _tier_word(access),
        "reader": access.tier < Tier.OPERATOR,
        "is_limited": access.tier < Tier.OPERATOR and access.has_actions,
    }


def _tier_word(access: ClusterAccess) -> str:
    if access.tier == Tier.OPERATOR:
        return _("Operator")
    return _("Limited rights") if access.has_actions else _("Reader")


def context_of_all_clusters(request: UserRequest) -> tuple[list[Cluster], dict[str, Any]]:
    """Return the clusters and copies that the user may read, and what surrounds a page about all clusters."""
    audience = permissions.audience(request.user)
    at = read_position(request, audience)
    readable = load_states_once(selectors.clusters(audience).order_by("name", "pk"))
    clusters = all_clusters(readable)
    return readable, {
        "start": present_start(clusters),
        "tree": tree_of(request, readable),
        "themes": themes(),
        "notices_by_cluster": tuple(notices(cluster) for cluster in clusters),
        "live": True,
        "at": render_position(at),
    }


def strip_context(request: UserRequest, cluster: Cluster) -> dict[str, Any]:
    """Return the live status strip for a page that also shows disabled clusters, which have none."""
    at = read_position(request, permissions.audience(request.user))
    if not at:
        return {}
    return {"strip": present_strip(load_state_once(cluster)), "live": True, "at": render_position(at)}


def themes() -> tuple[tuple[str, str], ...]:
    """Return the themes that users can choose."""
    return (("system", _("System")), ("light", _("Light")), ("dark", _("Dark")))


def no_access(request: UserRequest, slug: str) -> HttpResponse:
    """Return the same page for a missing permission and a missing cluster, so that guessing reveals nothing."""
    if cluster := selectors.disabled_clusters(request.user).filter(slug=slug).first():
        title = _("%(name)s is disabled") % {"name": cluster.name}
        return render_denial(request, title, _("To enable it, select it under “All clusters”."), status=404)
    title = _("This cluster does not exist, or you do not have access to it")
    text = _("Ask an administrator of the console to give you the Reader or Operator role on this cluster.")
    return render_denial(request, title, text, status=404)


def render_denial(request: HttpRequest, title: str, text: str, status: int = 403) -> HttpResponse:
    """Show a page that says why the user has no access, and who can help."""
    crumbs = (Crumb(_("All clusters"), reverse("start")), Crumb(_("No access")))
    context = {"crumbs": crumbs, "themes": themes(), "title": title, "text": text}
    return render(request, "clusters/frame/noright.html", context, status=status)


def refusal(request: UserRequest, message: Any, names: Names | None = None, status: int = 409) -> HttpResponse:
    """Show in the dialog why an action was refused."""
    return render(request, "clusters/frame/_refused.html", {"reason": sentence(message, names)}, status=status)


def undo_refusal(request: UserRequest, total: int, reasons: Mapping[str, Sequence[str]]) -> HttpResponse:
    """Show which operations could not be undone: each reason once, with the names of its objects."""
    failed = sum(map(len, reasons.values()))
    context: dict[str, Any] = {"reasons": reasons} if total > 1 else {"reason": next(iter(reasons))}
    if failed < total:
        context["title"] = _("Undone: %(done)s. Not undone: %(failed)s.") % {"done": total - failed, "failed": failed}
    return render(request, "clusters/frame/_refused.html", context, status=409)
