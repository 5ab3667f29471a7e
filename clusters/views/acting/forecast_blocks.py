"""Draws the confirmation again with its forecast, always from the impact that the form holds."""

from collections.abc import Mapping, Sequence

from django.http import HttpResponse
from django.shortcuts import render

from clusters.access import signin
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.keys import Key
from clusters.domain.requests.dialog_commands import announcement_in_dialog, cuts_power_of_others, depends_on_answers
from clusters.presenters.actions.dialog import confirming_text
from clusters.presenters.actions.dialog_sources import dialog_sources, live_migration_first, shut_down_first
from clusters.presenters.confirmation.block import present_confirmation, present_forecast_alone
from clusters.presenters.confirmation.sources import Place
from clusters.presenters.forecasts.forecast import Foresight
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.views.acting.posted_impacts import held_impact
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest

INQUIRY = "inquiry"
"""The parameter with which a form asks whether its forecast is ready."""
BLOCK = "clusters/confirmation/block.html"


def place_of(request: UserRequest) -> Place:
    name = request.POST.get("place") or request.GET.get("place")
    return next((place for place in Place if place == name), Place.PANEL)


def render_forecast(
    request: UserRequest, access: ClusterAccess, foresight: Foresight, status: int = 200
) -> HttpResponse:
    """Show a forecast by itself."""
    block = present_forecast_alone(access.state, foresight, place_of(request))
    return render(request, BLOCK, {"confirmation": block}, status=status)


def render_in_form(
    request: UserRequest,
    access: ClusterAccess,
    action: Action,
    keys: Sequence[Key],
    answers: Mapping[str, str],
    foresight: Foresight,
    status: int,
) -> HttpResponse:
    """Show the confirmation of a dialog or a drain. While it waits, only its request is replaced."""
    context: dict[str, object] = {"href": request.get_full_path()}
    if foresight.is_awaited and INQUIRY in request.POST:
        response = render(request, "clusters/confirmation/waiting.html", context | {"forecast": foresight})
        response["HX-Retarget"] = "this"
        response["HX-Reswap"] = "outerHTML"
        return response
    state = state_with_age(access.cluster)
    entry = registry.check_action(action, state, keys, access.rights)
    raised = announcement_in_dialog(action, state, entry.accepts, answers if depends_on_answers(action) else None)
    held = held_impact(request.POST)
    place = place_of(request)
    block = present_confirmation(
        dialog_sources(entry, state, keys, raised, place=place, held=held, foresight=foresight)
    )
    if place is Place.DRAIN:
        target = answers.get("target", "")
        context["offer"] = live_migration_first(access.cluster.slug, state, access.rights, block.paused_roles, target)
    else:
        context["offer"] = shut_down_first(access.cluster.slug, state, access.rights, block)
    asks_already = max(action.risk, raised.risk) is Risk.DESTROYS or cuts_power_of_others(held, keys)
    if foresight.added and not asks_already and cuts_power_of_others(foresight.added.confirmed, keys):
        name = confirming_text(access.cluster, state, entry.accepts or keys)
        context["consent"] = {"name_to_type": name, "needs_password": signin.is_password_entry_old(request)}
    return render(request, BLOCK, context | {"confirmation": block}, status=status)
