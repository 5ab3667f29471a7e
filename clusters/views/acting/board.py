"""The board of the page Nodes, and what it requests."""

from hashlib import sha256

from django.http import Http404, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from clusters.access import columns
from clusters.domain.items import Node, Role
from clusters.domain.times.moments import PARAMETER, with_moment
from clusters.presenters.actions.list_actions import list_actions
from clusters.presenters.board.answers import present_answers
from clusters.presenters.board.board import count_text, nodes_with, present_board
from clusters.presenters.board.looks import LOOK, VIEW, board_query, chosen_look, look_choices
from clusters.presenters.board.processors import present_processors
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.role_counts import role_counts
from clusters.views.acting.action_menus import MAX_OBJECTS, actions_of
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_view, render_page
from clusters.views.login_required import signed_in
from clusters.views.opened_details import opened_details

LIST = "list"
MAX_TEXT = 100  # letters to highlight


def board_instead_of_list(request: UserRequest, access: ClusterAccess) -> HttpResponse | None:
    """Return the board of nodes if the URL names it, or the way there unless the user has chosen the list.

    The URL always names it, because the websocket of a page knows nothing else.
    """
    if request.GET.get("view") == VIEW:
        return _board(request, access)
    # An open list that is loaded again stays a list, also if the user has chosen the board in another window.
    is_reloaded = request.headers.get("X-Requested-With") == "live"
    if request.GET.keys() - {PARAMETER} or is_reloaded:
        return None
    view, _separator, look = columns.chosen_view(request.user, Node.kind).partition(" ")
    at = access.moment.at if access.moment else None
    return redirect(with_moment(f"{request.path}?{board_query(look)}", at)) if view != LIST else None


def _board(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    selected = request.GET.getlist("sel")
    title = str(KINDS[Node.kind].title)
    look = chosen_look(request.GET.get(LOOK, ""))
    roles = role_counts(access.cluster).total
    context = {
        "board": present_board(access.cluster, look),
        "looks": look_choices(request.path, roles, look),
        "count": count_text(access.cluster),
        "kind": Node.kind,
        "selects": Role.kind,
        "list_title": title,
        "list_actions": list_actions(access.cluster, Node.kind, access.rights),
        "details": opened_details(access.cluster, Role.kind, selected[0], "") if len(selected) == 1 else None,
        "menu": actions_of(request, access, Role.kind, selected),
    }
    return render_page(request, access, "clusters/board/page.html", (Crumb(title),), context)


@signed_in
@require_POST
def choose(request: UserRequest, kind: str) -> HttpResponse:
    """Store whether the user wants to see the board or the list, and the tiles of the board."""
    if kind != Node.kind:
        raise Http404
    _view, _separator, stored = columns.chosen_view(request.user, kind).partition(" ")
    look = chosen_look(request.POST.get(LOOK, stored))
    view = VIEW if request.POST.get("view") == VIEW else LIST
    columns.choose_view(request.user, kind, f"{view} {look}".strip())
    return HttpResponse(status=204)


@require_safe
@cluster_view
def answers(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return for each node whether the selected roles can move there."""
    found = present_answers(access.cluster, request.GET.getlist("key")[:MAX_OBJECTS], access.rights)
    if found is None:
        raise Http404
    return render(request, "clusters/board/answers.html", {"answers": found})


@require_safe
@cluster_view
def matches(request: UserRequest, access: ClusterAccess) -> JsonResponse:
    """Return the nodes with roles that contain the text, for boards that do not have the names of roles."""
    return JsonResponse(nodes_with(access.cluster, request.GET.get("q", "")[:MAX_TEXT]), safe=False)


@require_safe
@cluster_view
def processors(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the processor use of all nodes, or no content if the page already shows the same figures."""
    shown = present_processors(access.cluster, timezone.now())
    version = sha256(repr(shown).encode()).hexdigest()[:16]
    if version == request.GET.get("at"):
        return HttpResponse(status=204)
    return render(request, "clusters/board/processors.html", {"nodes": shown, "version": version})
