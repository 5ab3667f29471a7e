"""The page of a status wall, for its screens and for users who may read all its clusters."""

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils import timezone, translation
from django.views.decorators.http import require_safe

from clustermgr.walls.live import context_of_wall, find_view, view_of_wall
from clustermgr.walls.presenters.readings import kept_readings, present_readings
from clustermgr.walls.services import screens
from clustermgr.walls.services.access import find_wall
from clusters.access import permissions, selectors
from clusters.ledger import positions
from clusters.live.regions import View
from clusters.live.updates import position_element
from clusters.models import Cluster
from clusters.presenters.current_state import load_states_once
from clusters.views.login_required import signed_in
from clusters.views.page_position import render_position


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


@require_safe
def readings(request: HttpRequest, slug: str) -> HttpResponse:
    """Return the processor use to those who may see the wall, if it shows capacity."""
    screen = screens.screen_of(request.COOKIES)
    found = screen.wall if screen and screen.wall.slug == slug else None
    if found is None and request.user.is_authenticated:
        found = find_wall(slug, permissions.audience(request.user))
    if found is None or not found.shows_capacity:
        raise Http404
    view, now = view_of_wall(found), timezone.now()
    text = kept_readings(view.clusters, now) or present_readings(view.clusters, _clusters_of(view), now)
    return HttpResponse(text, content_type="application/json")


@signed_in
def _show_to_user(request: HttpRequest, slug: str) -> HttpResponse:
    """Show a wall. Without permission, the answer is the same as for a wall that does not exist."""
    view = find_view(slug, permissions.audience(request.user))
    if view is None:
        raise Http404
    return _show(request, view)


def _show(request: HttpRequest, view: View) -> HttpResponse:
    at = positions.now(view.clusters)  # first, so that the websocket sends again what changes meanwhile
    # A wall without clusters is live too, because nobody reloads it when it gets one.
    position = render_position(at) or position_element(at, "")
    with translation.override(view.language):
        context = {**context_of_wall(view, _clusters_of(view)), "at": position}
        return render(request, "walls/display/wall.html", context)


def _clusters_of(view: View) -> list[Cluster]:
    return load_states_once(selectors.clusters(view.audience).filter(pk__in=view.clusters))
