"""Forecasts: what an action or the failure of a node would do, as the cluster's own planner predicts it.

The request is stored as an inquiry. The process that controls the cluster answers it, and the page polls for it.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import wraps
from urllib.parse import urlencode

from django.http import Http404, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusters.access.permissions import Denied
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action
from clusters.domain.actions.node_stops import requested_together
from clusters.domain.commands import Command
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.requests.dialog_commands import already_there, commands_of
from clusters.domain.state import State
from clusters.models import Inquiry
from clusters.operations import inquiries, services
from clusters.presenters.actions.links import MAX_FORECAST_OBJECTS
from clusters.presenters.forecasts.forecast import Foresight, failed_forecast, present_forecast
from clusters.presenters.forecasts.placement_reasons import placement_reasons
from clusters.presenters.words.verdict import forecast_subject
from clusters.views.acting.actions import action_for_selection, answers_of, requested_action
from clusters.views.acting.forecast_blocks import INQUIRY, place_of, render_forecast, render_in_form
from clusters.views.acting.posted_destinations import posted_destinations
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_page, cluster_view


@require_POST
@cluster_view
def action_forecast(request: UserRequest, access: ClusterAccess, action: str) -> HttpResponse:
    """Request the forecast of an action with the answers that the dialog contains so far."""
    requested, keys = requested_action(request, access.cluster, action)
    if not requested.has_forecast or len(keys) > MAX_FORECAST_OBJECTS:
        raise Http404
    answers = answers_of(requested, request.POST)
    if INQUIRY in request.POST:
        foresight, status = _stored_forecast(access, request.POST[INQUIRY])
    else:
        foresight, status = _new_forecast(request, access, requested, keys, answers)
    if not place_of(request).holds_impact:
        return render_forecast(request, access, foresight, status)
    return render_in_form(request, access, requested, keys, answers, foresight, status)


def _new_forecast(
    request: UserRequest, access: ClusterAccess, requested: Action, keys: Sequence[Key], answers: Mapping[str, str]
) -> tuple[Foresight, int]:
    """Return the forecast, and the status of the response."""
    state = access.state
    requested = action_for_selection(requested, keys, answers)
    entry = registry.check_action(requested, state, keys, access.rights)
    try:
        # Also if all objects refuse: the page of a drain then still estimates which roles would have to move.
        commands = _commands(request, requested, state, entry.accepts or keys, answers)
    except ValueError:
        commands = []
    if not commands or _is_incomplete(requested, commands, request.POST, state):
        return failed_forecast(access.cluster, _("Enter the settings to see the forecast.")), 200
    if all(denials := [access.action_refusal(requested.name, key) for key in keys]):
        return failed_forecast(access.cluster, denials[0], forecast_subject(commands)), 403
    if not entry.accepts:
        return failed_forecast(access.cluster, entry.refusal, forecast_subject(commands)), 200
    return _request_forecast(access, commands)


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def node_failure(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Request the forecast for the failure of a node (POST), or open the page Forecast with that node selected."""
    node = access.state.find(Node, key)
    if node is None:
        raise Http404
    if request.method != "POST":
        return redirect(f"{reverse('capacity', args=[access.cluster.slug])}?{urlencode({'lost': node.id})}")
    if denied := access.refusal:
        return render_forecast(request, access, failed_forecast(access.cluster, denied), 403)
    failure = inquiries.failure_of(node)
    if isinstance(failure, Message):
        return render_forecast(request, access, failed_forecast(access.cluster, failure))
    return render_forecast(request, access, *_request_forecast(access, [failure]))


def _find(access: ClusterAccess, key: str) -> Inquiry | tuple[Foresight, int]:
    """Return the inquiry, or why the user gets none."""
    try:
        stored = inquiries.find(access.cluster, key, access.user, timezone.now())
    except Denied as denied:
        return failed_forecast(access.cluster, denied.message), 403
    return stored or (failed_forecast(access.cluster, _("This forecast has expired. Request a new forecast.")), 404)


def _stored_forecast(access: ClusterAccess, key: str) -> tuple[Foresight, int]:
    found = _find(access, key)
    return (present_forecast(access.cluster, found, timezone.now()), 200) if isinstance(found, Inquiry) else found


def _inquiry_view(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponseBase]:
    """Pass the stored inquiry to the view. If there is none, or the user may not see it, the answer says so."""

    @cluster_view
    @wraps(view)
    def guarded(request: UserRequest, access: ClusterAccess, key: str, **kwargs: str) -> HttpResponse:
        found = _find(access, key)
        if isinstance(found, Inquiry):
            return view(request, access, found, **kwargs)
        if not place_of(request).holds_impact:
            return render_forecast(request, access, *found)
        if request.method == "POST":
            return _asks_form_again()
        # The block of a form must not lose its impact.
        context = {"forecast": replace(found[0], key=key, is_outdated=True)}
        return render(request, "clusters/confirmation/source.html", context, status=found[1])

    return guarded


@require_safe
@_inquiry_view
def inquiry(request: UserRequest, access: ClusterAccess, stored: Inquiry) -> HttpResponse:
    """Return the forecast, or a fragment that requests it again until it is ready."""
    return render_forecast(request, access, present_forecast(access.cluster, stored, timezone.now()))


@require_safe
@_inquiry_view
def next_loss(request: UserRequest, access: ClusterAccess, stored: Inquiry) -> HttpResponse:
    """Return the whole forecast, or nothing while the loss of one more node is still being calculated."""
    now = timezone.now()
    if inquiries.is_next_loss_pending(stored, now):
        # Not status 204, which closes a dialog, because its action has then been requested.
        return HttpResponse(headers={"HX-Reswap": "none"})
    return render_forecast(request, access, present_forecast(access.cluster, stored, now))


@require_safe
@_inquiry_view
def age(request: UserRequest, access: ClusterAccess, stored: Inquiry) -> HttpResponse:
    """Show whether the forecast is still valid."""
    forecast = present_forecast(access.cluster, stored, timezone.now())
    return render(request, "clusters/confirmation/source.html", {"forecast": forecast})


@require_POST
@_inquiry_view
def repeat(request: UserRequest, access: ClusterAccess, stored: Inquiry) -> HttpResponse:
    """Request the same forecast again."""
    if place_of(request).holds_impact:
        return _asks_form_again()
    return render_forecast(request, access, *_request_forecast(access, inquiries.commands_of(stored)))


def _asks_form_again() -> HttpResponse:
    """The form then shows its present impact, and requests the forecast itself."""
    return HttpResponse(headers={"HX-Reswap": "none", "HX-Trigger": "forecast-repeated"})


@require_safe
@_inquiry_view
def why(request: UserRequest, access: ClusterAccess, stored: Inquiry, role: str) -> HttpResponse:
    """Show why the forecast moves a role to this node and not to the others."""
    forecast = inquiries.forecast_of(stored)
    reasons = placement_reasons(access.cluster, forecast, role) if forecast else None
    if reasons is None:
        raise Http404
    return render(request, "clusters/forecasts/_placementreasons.html", {"reasons": reasons})


def _commands(
    request: UserRequest, action: Action, state: State, keys: Sequence[Key], answers: Mapping[str, str]
) -> list[Command]:
    shown = posted_destinations(request.POST)
    if shown is None:
        return requested_together(state, [registry.command(action, key, answers) for key in keys])
    wanted = commands_of(action, state, keys, answers, shown)
    staying = already_there(action, state, wanted)
    return [command for key, command in wanted if key not in staying]


def _is_incomplete(action: Action, commands: Sequence[Command], answers: Mapping[str, str], state: State) -> bool:
    """Return whether the commands are refused while a field is still empty, as in a dialog that was just opened."""
    has_empty_field = any(not answers.get(question.name) for question in action.questions)
    return has_empty_field and any(action.refuses(state, command) for command in commands)


def _request_forecast(access: ClusterAccess, commands: Sequence[Command]) -> tuple[Foresight, int]:
    now = timezone.now()
    subject = forecast_subject(commands)
    try:
        requested = inquiries.request_forecast(access.cluster, commands, access.user, now)
    except Denied as denied:
        return failed_forecast(access.cluster, denied.message, subject), 403
    except services.Refused as refused:
        return failed_forecast(access.cluster, refused.message, subject), 200
    return present_forecast(access.cluster, requested, now), 200
