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
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.pages.overview import PANELS
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.actions import answers_of
from clusters.views.acting.outcomes import request_command
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page
from clusters.views.visit import Visit

MAX_SUGGESTED_ROLES = 500


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, visit: Visit) -> HttpResponse:
    """Show the page (GET), or save the preferred owners of the selected role (POST)."""
    wanted = request.GET.get("role", "")
    role = chosen_role(visit.state, wanted)
    if request.method != "POST":
        return _show(request, visit, role, _("No role has this name.") if wanted and not role else "")
    if role is None:
        raise Http404
    visit.require_action(ACTION.name, [Key("role", role.id)])
    if {"up", "down"} & request.POST.keys():
        return _show(request, visit, role)
    if error := _save(request, visit, role):
        return _show(request, visit, role, error, status=409)
    return redirect(f"{reverse('placement', args=[visit.cluster.slug])}?{urlencode({'role': role.id})}")


def _save(request: UserRequest, visit: Visit, role: Role) -> str:
    """Request the new order. Return why that is not possible, or ""."""
    key = Key("role", role.id)
    posted = resolve_conflicts(ACTION, request.POST)
    if changed_meanwhile(ACTION, visit.state, [key], posted):
        return _("Somebody else has changed this setting since you opened the page. Choose which value to keep.")
    return request_command(request, visit, registry.command(ACTION, key, answers_of(ACTION, posted)))


def _show(request: UserRequest, visit: Visit, role: Role | None, error: str = "", status: int = 200) -> HttpResponse:
    context: dict[str, object] = {
        "error": error,
        "refusal": sentence(Refusals(visit.state).everything, visit.names),
        "rules": present_rules(visit.cluster),
        "start_order": present_start_order(visit.cluster),
        "panels": [address(visit.cluster.slug) for address in PANELS],
        "sites": present_sites(visit.cluster),
        "roles": sorted(shown.name for shown in shown_roles(visit.state))[:MAX_SUGGESTED_ROLES],
    }
    if role:
        owners = present_owners(visit.cluster, role, visit.rights, uuid4().hex)
        shown = owners.dialog
        if request.method == "POST":
            entered = dict(resolve_conflicts(ACTION, request.POST).lists())
            shown = refill(shown, reordered(entered) if {"up", "down"} & request.POST.keys() else entered)
        shown = with_values(shown, ACTION, visit.state, [Key("role", role.id)], request.POST)
        context["may_save"] = not visit.action_refusal(ACTION.name, Key("role", role.id))
        context["owners"] = replace(owners, dialog=with_requested_value(shown, visit.cluster, role.id))
    crumbs = [Crumb(_("Placement and start order"))]
    return render_page(request, visit, "clusters/placement/page.html", crumbs, context, status)
