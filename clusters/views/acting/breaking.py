"""The break panel, which simulates failures and shows how the cluster recovers."""

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe
from django_htmx.http import HttpResponseClientRefresh

from clusters.domain.items import key_of
from clusters.domain.keys import Key, parse_key
from clusters.presenters.pages.added_panels import BREAK_PANELS, panels_context
from clusters.presenters.pages.break_panel import guests_on, possible_faults, power_cut, present_panel, targets
from clusters.presenters.pages.copy_origin import copies_of
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page

BREAKABLE = ("node", "role", "disk", "interface", "resource", "cluster", "access", "physical-disk")


@require_safe
@cluster_page
def panel(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show possible and active faults, and how the cluster responds. A real cluster offers a copy instead."""
    if not access.cluster.is_simulated:
        offer = {"copies": copies_of(access.cluster, access.audience)}
        return render_page(request, access, "clusters/faults/real.html", (Crumb(_("Break panel")),), offer)
    state = access.state
    rights = access.rights
    nodes = state.nodes()
    if request.htmx.trigger == "cluster-starts":  # a new copy is opened before its first observation
        return HttpResponseClientRefresh() if nodes else HttpResponse(status=204)
    chosen = request.GET.get("sel") or (nodes[0].id if nodes else "")
    guests = guests_on(state, chosen)
    # Keep the selected object, so that the next click does not affect another one.
    if "target" in request.GET:
        selected = _target(request)
    elif guests:
        selected = key_of(guests[0])
    else:
        selected = None
    context = {
        "panel": present_panel(access.cluster),
        **panels_context([present(access.cluster) for present in BREAK_PANELS]),
        "kind": "break",
        "is_rehearsal": "rehearse" in request.GET,
        "chosen": chosen,
        "about_node": possible_faults(access.cluster, "node", chosen, rights),
        "about_cluster": possible_faults(access.cluster, "cluster", "self", rights),
        "targets": targets(state, chosen),
        "about_guest": possible_faults(access.cluster, selected.kind, selected.id, rights) if selected else None,
        "guest": str(selected or ""),
        "forecast": power_cut(access.cluster, state, chosen),
    }
    return render_page(request, access, "clusters/faults/break.html", (Crumb(_("Break panel")),), context)


@require_safe
@cluster_view
def faults(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the possible faults of one object as a fragment."""
    if not access.cluster.is_simulated:
        raise Http404
    target = _target(request)
    block = possible_faults(access.cluster, target.kind, target.id, access.rights)
    return render(request, "clusters/faults/_faults.html", {"block": block})


def _target(request: UserRequest) -> Key:
    """Return the selected object. Raises Http404."""
    try:
        target = parse_key(request.GET.get("target", ""))
    except ValueError as error:
        raise Http404 from error
    if target.kind not in BREAKABLE:
        raise Http404
    return target
