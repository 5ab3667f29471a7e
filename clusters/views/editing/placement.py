"""The page "Placement and start order": where the roles of a cluster run."""

from dataclasses import replace
from uuid import uuid4

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from clusters.domain.actions import registry
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.presenters.actions.conflicts import changed_meanwhile, resolve_conflicts, with_values
from clusters.presenters.actions.refill import refill, reordered
from clusters.presenters.editing.affinity_rules import present_rules
from clusters.presenters.editing.preferred_owners import ACTION, chosen_role, present_owners, with_requested_value
from clusters.presenters.editing.sites import present_sites
from clusters.presenters.editing.start_order import present_start_order
from clusters.presenters.pages.overview import PANELS
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.actions import answers_of
from clusters.views.acting.outcomes import request_command
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the page (GET), or save the preferred owners of the selected role (POST)."""
    wanted = request.GET.get("role", "")
    role = chosen_role(access.state, wanted)
    if request.method != "POST":
        return _show(request, access, role, _("No role has this name.") if wanted and not role else "")
    if role is None:
        raise Http404
    access.require_action(ACTION.name, [Key("role", role.id)])
    if {"up", "down"} & request.POST.keys():
        return _show(request, access, role)
    if error := _save(request, access, role):
        return _show(request, access, role, error, status=409)
    return redirect(f"{reverse('placement', args=[access.cluster.slug])}?{urlencode({'role': role.id})}")


def _save(request: UserRequest, access: ClusterAccess, role: Role) -> str:
    """Request the new order. Return why that is not possible, or ""."""
    key = Key("role", role.id)
    posted = resolve_conflicts(ACTION, request.POST)
    if changed_meanwhile(ACTION, access.state, [key], posted):
        return _("Somebody else has changed this setting since you opened the page. Choose which value to keep.")
    return request_command(request, access, registry.command(ACTION, key, answers_of(ACTION, posted)))


def _show(
    request: UserRequest, access: ClusterAccess, role: Role | None, error: str = "", status: int = 200
) -> HttpResponse:
    context: dict[str, object] = {
        "error": error,
        "refusal": sentence(Refusals(access.state).everything, access.names),
        "rules": present_rules(access.cluster),
        "start_order": present_start_order(access.cluster),
        "panels": [url(access.cluster.slug) for url in PANELS],
        "sites": present_sites(access.cluster),
    }
    if role:
        owners = present_owners(access.cluster, role, access.rights, uuid4().hex)
        shown = owners.dialog
        if request.method == "POST":
            entered = dict(resolve_conflicts(ACTION, request.POST).lists())
            shown = refill(shown, reordered(entered) if {"up", "down"} & request.POST.keys() else entered)
        shown = with_values(shown, ACTION, access.state, [Key("role", role.id)], request.POST)
        context["may_save"] = not access.action_refusal(ACTION.name, Key("role", role.id))
        context["owners"] = replace(owners, dialog=with_requested_value(shown, access.cluster, role.id))
    crumbs = [Crumb(_("Placement and start order"))]
    return render_page(request, access, "clusters/placement/page.html", crumbs, context, status)
