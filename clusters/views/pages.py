"""The pages: start page, cluster, lists with details, and single nodes and roles."""

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.access import columns, permissions, selectors, token_lists
from clusters.access.saved_queries import saved_queries
from clusters.ledger import positions
from clusters.models.cluster import all_clusters
from clusters.presenters.actions.list_actions import WITHOUT_PANE, list_actions
from clusters.presenters.current_state import load_state_once
from clusters.presenters.dashboard.processors import is_measured
from clusters.presenters.details import details as detail
from clusters.presenters.lists.column_choices import choices
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.listing import own_count
from clusters.presenters.lists.page import list_page
from clusters.presenters.lists.specification import MINE, parse_spec
from clusters.presenters.pages.added_panels import START_PANELS, panels_context
from clusters.presenters.pages.all_clusters import present_rows
from clusters.presenters.pages.copy_origin import origin_of
from clusters.presenters.pages.first_steps import present_first_steps
from clusters.presenters.pages.overview import present_overview
from clusters.presenters.pages.tree import cluster_item
from clusters.views.acting.action_menus import actions_of, selected_ids
from clusters.views.acting.board import board_instead_of_list
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, context_of_all_clusters, render_page
from clusters.views.login_required import signed_in
from clusters.views.opened_details import opened_details


@signed_in
@require_safe
def start(request: UserRequest) -> HttpResponse:
    """Show all clusters, the first steps and the copies."""
    readable, context = context_of_all_clusters(request)
    audience = permissions.audience(request.user)
    context["copies"] = [(copy, origin_of(copy, audience)) for copy in readable if copy.is_copy]
    context |= {"off": selectors.disabled_clusters(request.user), "crumbs": (Crumb(_("All clusters")),)}
    context["shown"] = present_rows(all_clusters(readable), audience)
    context["first_steps"] = present_first_steps(request.user, audience, readable)
    context["expiring_tokens"] = list(token_lists.expiring_for(request.user, timezone.now()))
    if request.user.is_superuser:
        context |= panels_context([panel() for panel in START_PANELS])
    return render(request, "clusters/start/start.html", context)


@require_safe
@cluster_page
def cluster(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the overview of a cluster."""
    context = {
        "overview": present_overview(access.cluster),
        "kind": "cluster",
        "selected": "self",
        "menu": actions_of(request, access, "cluster", ["self"]),
    }
    return render_page(request, access, "clusters/overview/cluster.html", (), context)


@require_safe
@cluster_page
def listing(request: UserRequest, access: ClusterAccess, kind: str) -> HttpResponse:
    """Show a list: roles, nodes, disks, networks, events or operations."""
    if kind == "node" and (board := board_instead_of_list(request, access)):
        return board
    spec = parse_spec(kind, request.GET).with_rights(access.rights)
    # The URL names the filter, because the websocket of a page knows nothing else.
    if not request.GET and request.headers.get("X-Requested-With") != "live" and own_count(access.cluster, spec):
        return redirect(request.path + spec.url(chip=MINE))
    content = list_page(access.cluster, spec)
    selected = request.GET.getlist("sel")
    tab = request.GET.get("tab", "")
    has_readings = kind == "role" and is_measured(access.cluster)
    context = {
        "list": content,
        "kind": kind,
        "details": opened_details(access.cluster, kind, selected[0], tab) if len(selected) == 1 else None,
        "selection": detail.present_selection(access.cluster, kind, selected) if len(selected) > 1 else None,
        "menu": actions_of(request, access, kind, selected),
        "list_title": content.title,
        "list_actions": list_actions(access.cluster, kind, access.rights),
        "columns": choices(kind, *columns.chosen_columns(access.user, kind), is_measured=has_readings),
        "has_readings": has_readings,
        "without_pane": kind in WITHOUT_PANE,
    }
    if kind == "event":
        context["saved_queries"] = saved_queries(access.user, access.cluster)
    rows = [row.id for row in content.rows]
    return render_page(request, access, "clusters/lists/list.html", (Crumb(content.title),), context, rows=rows)


@require_safe
@cluster_page
def item(request: UserRequest, access: ClusterAccess, kind: str, key: str) -> HttpResponse:
    """Show the page of one role or node."""
    crumbs, context = item_content(request, access, kind, key)
    return render_page(
        request, access, "clusters/details/item.html", crumbs, context, 200 if context["details"] else 404
    )


def item_content(
    request: UserRequest, access: ClusterAccess, kind: str, key: str
) -> tuple[tuple[Crumb, ...], dict[str, object]]:
    """Return the path to that page, and the values of its template."""
    details = opened_details(access.cluster, kind, key, request.GET.get("tab", ""), request.GET.dict())
    page = Crumb(_("Roles") if kind == "role" else _("Nodes"), reverse(KINDS[kind].page, args=[access.cluster.slug]))
    crumbs = page, Crumb(details.name if details else _("Gone"))
    menu = actions_of(request, access, kind, [key] if details else [])
    return crumbs, {"details": details, "kind": kind, "selected": key, "menu": menu}


@require_safe
@cluster_view
def branch(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the cluster with all lines below it in the tree."""
    at = positions.now([access.cluster.pk])  # lets the page recognise a frame that is newer than this answer
    context = {"item": cluster_item(load_state_once(access.cluster)), "at": positions.write(at)}
    return render(request, "clusters/frame/branch.html", context)


@require_safe
@cluster_view
def selection(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return details and actions of the selected objects as fragments."""
    at = positions.now([access.cluster.pk])  # lets the page recognise a frame that is newer than this answer
    if not access.moment:  # so that the details can use what was computed since the last change
        load_state_once(access.cluster)
    kind = request.GET.get("kind", "")
    listed = request.GET.get("list", kind)  # the board of nodes selects roles
    selected = selected_ids(request, access.cluster, kind, "sel")
    context: dict[str, object] = {
        "cluster": access.cluster,
        "at": positions.write(at),
        "menu": actions_of(request, access, kind, selected),
        "kind": listed,
        "without_pane": listed in WITHOUT_PANE,
    }
    if listed in KINDS and "alone" not in request.GET:
        context |= {
            "list_title": KINDS[listed].title,
            "list_actions": list_actions(access.cluster, listed, access.rights),
        }
    if len(selected) == 1:
        options = request.GET.dict()
        context["details"] = opened_details(access.cluster, kind, selected[0], options.get("tab", ""), options)
    elif selected:
        context["selection"] = detail.present_selection(access.cluster, kind, selected)
    return render(request, "clusters/lists/selection.html", context)
