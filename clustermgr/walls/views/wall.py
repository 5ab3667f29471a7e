"""The page of a status wall, for its screens and for users who may read all its clusters."""

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils import translation
from django.views.decorators.http import require_safe

from clustermgr.walls.live import context_of_wall, find_view, view_of_wall
from clustermgr.walls.services import screens
from clusters.access import permissions, selectors
from clusters.ledger import positions
from clusters.live.regions import View
from clusters.presenters.current_state import load_states_once
from clusters.views.frame import render_position
from clusters.views.login_required import signed_in


@require_safe
def wall(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show a wall in its own language."""
    screen = screens.screen_of(request.COOKIES)
    if screen and screen.wall.slug == slug:
        screens.record_use(screen)
        answer = _show(request, view_of_wall(screen.wall))
        screens.set_key(answer, request.COOKIES[screens.cookie_name()])
        return answer
    if screens.cookie_name() in request.COOKIES and not request.user.is_authenticated:
        return redirect("screen")  # which shows the present wall of this screen, or a code
    return _show_to_user(request, slug)


@signed_in
def _show_to_user(request: HttpRequest, slug: str) -> HttpResponse:
    """Show a wall. Without permission, the answer is the same as for a wall that does not exist."""
    view = find_view(slug, permissions.audience(request.user))
    if view is None:
        raise Http404
    return _show(request, view)


def _show(request: HttpRequest, view: View) -> HttpResponse:
    at = positions.now(view.clusters)  # first, so that the websocket sends again what changes meanwhile
    clusters = load_states_once(selectors.clusters(view.audience).filter(pk__in=view.clusters))
    with translation.override(view.language):
        return render(
            request, "walls/display/wall.html", {**context_of_wall(view, clusters), "at": render_position(at)}
        )
