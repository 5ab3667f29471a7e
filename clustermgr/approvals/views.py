"""The page Requests, and the dialogs that decide about a request or change what needs approval."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from django.contrib.auth.models import User
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRefresh

from clustermgr.approvals.presenters.requests import count_for, mark_seen, present_card, present_requests
from clustermgr.approvals.services import contents, deciders, deciding, levels
from clustermgr.approvals.services.details import present_details
from clustermgr.approvals.words.titles import LEVELS
from clusters.access import permissions, selectors, signin
from clusters.access.permissions import Denied
from clusters.domain import codec
from clusters.domain.requests.approvals import ApprovalLevel, Outcome
from clusters.domain.requests.confirmed import beyond_by_command
from clusters.models import Approval, Cluster
from clusters.operations import approvals, inquiries
from clusters.operations.services import Refused
from clusters.presenters.as_command.texts import Call, filled
from clusters.presenters.confirmation.block import present_forecast_alone
from clusters.presenters.confirmation.sources import Place
from clusters.presenters.current_state import state_of
from clusters.presenters.forecasts.forecast import failed_forecast, present_forecast
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.views.access_frame import manages_access, render_access_page
from clusters.views.acting.confirmation import password_error
from clusters.views.acting.form_commands import (
    cluster_form_command,
    incomplete,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, refusal
from clusters.views.login_required import signed_in


@dataclass(frozen=True, slots=True)
class Decision:
    """What a dialog does. `make` gets the request, the user, the reason and the time."""

    outcome: Outcome
    make: Callable[[Approval, User, str, datetime], None]
    carries_out: bool = False


DECISIONS = {
    "approve": Decision(Outcome.APPROVED, lambda row, user, _why, now: deciding.approve(row, user, now), True),
    "emergency": Decision(Outcome.SKIPPED, deciding.skip, True),
    "reject": Decision(Outcome.REJECTED, deciding.reject),
    "withdraw": Decision(Outcome.WITHDRAWN, lambda row, user, _why, now: deciding.withdraw(row, user, now)),
}
DECISIONS_OF_API = ("approve", "reject", "withdraw")


@require_safe
@signed_in
def page(request: UserRequest) -> HttpResponse:
    """Show the requests. The page asks for them again with `shown`, and gets them only if they have changed."""
    now = timezone.now()
    shown = present_requests(request.user, now)
    if "shown" not in request.GET or not request.htmx:
        if not hasattr(request, "viewer"):  # a superuser who views the page as this person
            mark_seen(request.user, now)
        return render_access_page(request, "approvals/page.html", _("Requests"), {"requests": shown})
    if request.GET["shown"] == shown.version:
        return HttpResponse(status=204)
    return render(request, "approvals/_requests.html", {"requests": shown})


@require_safe
@signed_in
def count(request: UserRequest) -> HttpResponse:
    """Return the count for the top bar, if it is not the one that is shown."""
    to_decide, unseen = count_for(request.user, timezone.now())
    if request.GET.get("shown") == f"{to_decide}.{unseen}":
        return HttpResponse(status=204)
    return render(request, "approvals/_count.html", {"is_used": True, "to_decide": to_decide, "unseen": unseen})


@sensitive_post_parameters("password")
@require_http_methods(["GET", "HEAD", "POST"])
@signed_in
def decide(request: UserRequest, key: str, decision: str) -> HttpResponse:
    """Show the dialog of a decision (GET), or store it (POST)."""
    approval = _find(request, key)
    wanted = DECISIONS[decision]
    now = timezone.now()
    if ended := deciding.decision_refusal(approval, now):
        return refusal(request, ended)
    if denied := deciding.denial(approval, wanted.outcome, request.user):
        return refusal(request, denied, status=403)
    error = ""
    if request.method == "POST":
        if not (error := _store_decision(request, approval, wanted, now)):
            return _show_page(request)
        approval = _find(request, key)
        if ended := deciding.decision_refusal(approval, now):  # somebody else was faster
            return refusal(request, ended)
    context = {
        "card": present_card(approval, request.user, permissions.audience(request.user), now),
        "decision": decision,
        "command_href": _command_href(request, approval, decision),
        "carries_out": wanted.carries_out,
        "needs_password": wanted.carries_out and signin.is_password_entry_old(request),
        "reason": request.POST.get("reason", ""),
        "error": error,
    }
    return render(request, "approvals/decision.html", context, status=422 if error else 200)


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess, key: str, decision: str) -> list[Call]:
    if decision not in DECISIONS_OF_API:
        raise Http404
    fields = filled(reason=request.POST.get("reason", "").strip())
    if decision == "reject" and not fields:
        raise incomplete()
    return [Call(f"approvals/{key}/{decision}", f"approvals {decision}", "", fields, (key,), waits=False)]


def _command_href(request: UserRequest, approval: Approval, decision: str) -> str:
    cluster = approval.cluster
    if (
        not cluster
        or decision not in DECISIONS_OF_API
        or permissions.refusal_for(permissions.audience(request.user), cluster)
    ):
        return ""
    return reverse("approval-command", args=[cluster.slug, approval.key, decision])


def _has_unread_details(request: UserRequest, approval: Approval) -> bool:
    """A request with an impact needs no such check: it cannot do more than both people have seen."""
    assert approval.cluster
    if contents.impact_of(approval) or "details" not in request.POST:
        return False
    return request.POST["details"] != present_details(approval, approval.cluster, state_of(approval.cluster)).digest


def _store_decision(request: UserRequest, approval: Approval, wanted: Decision, now: datetime) -> str:
    """Return why the decision was not stored, or ""."""
    assert approval.cluster
    if wanted.carries_out:
        if inquiries.is_forecast_outdated(approval.cluster, request.POST.get("foretold", "")):
            return _("The cluster has changed since this forecast. Check the new forecast, then confirm.")
        if _has_unread_details(request, approval):
            return _("The settings or the effects have changed since you opened this. Read them again, then confirm.")
        if signin.is_password_entry_old(request) and (wrong := password_error(request)):
            return wrong
    names = names_of(state_of(approval.cluster))
    try:
        wanted.make(approval, request.user, request.POST.get("reason", ""), now)
    except (Denied, Refused) as refused:
        return sentence(refused.message, names)
    return ""


@require_POST
@signed_in
def forecast(request: UserRequest, key: str) -> HttpResponse:
    """Request the forecast of the commands in the present state."""
    approval = _find(request, key)
    now = timezone.now()
    status = 200
    try:
        commands = contents.commands_of(approval)
    except codec.Unreadable:
        commands = []
    if approval.cluster is None or not commands or deciding.decision_refusal(approval, now):
        raise Http404
    differences = beyond_by_command(contents.impact_of(approval), commands, state_of(approval.cluster))
    within = [command for command, difference in zip(commands, differences, strict=True) if not difference]
    try:
        shown = present_forecast(
            approval.cluster, inquiries.request_forecast(approval.cluster, within or commands, request.user, now), now
        )
    except (Denied, Refused) as refused:
        shown, status = failed_forecast(approval.cluster, refused.message), 403 if isinstance(refused, Denied) else 200
    block = present_forecast_alone(state_of(approval.cluster), shown, Place.PANEL)
    return render(request, "clusters/confirmation/block.html", {"confirmation": block}, status=status)


@sensitive_post_parameters("password")
@require_http_methods(["GET", "HEAD", "POST"])
@manages_access
def level(request: UserRequest, slug: str = "") -> HttpResponse:
    """Show the dialog that chooses which actions need approval (GET), or change that (POST). No slug: all clusters."""
    try:
        cluster = selectors.cluster(permissions.audience(request.user), slug) if slug else None
        error = ""
    except Cluster.DoesNotExist:
        raise Http404 from None
    if request.method == "POST" and not (error := _change_level(request, cluster)):
        return _show_page(request)
    present = approvals.level_of(cluster) if cluster else approvals.general_level()
    context = {
        "cluster": cluster,
        "levels": [(value.value, *words) for value, words in LEVELS.items()],
        "selected": request.POST.get("level", present.value),
        "is_on": present is not ApprovalLevel.OFF,
        "reason": request.POST.get("reason", ""),
        "needs_password": signin.is_password_entry_old(request),
        "error": error,
    }
    return render(request, "approvals/level.html", context, status=422 if error else 200)


def _change_level(request: UserRequest, cluster: Cluster | None) -> str:
    """Return why the level was not changed, or "". Raises AwaitsApproval."""
    if request.POST.get("level") not in list(ApprovalLevel):
        return _("Choose which actions need approval.")
    if signin.is_password_entry_old(request) and (wrong := password_error(request)):
        return wrong
    try:
        if cluster:
            levels.change(cluster, ApprovalLevel(request.POST["level"]), request.user, request.POST.get("reason", ""))
        else:
            levels.change_for_all(ApprovalLevel(request.POST["level"]), request.user)
    except Refused as refused:
        return sentence(refused.message)
    return ""


def _find(request: UserRequest, key: str) -> Approval:
    if (found := deciders.visible(request.user, permissions.audience(request.user)).filter(key=key).first()) is None:
        raise Http404
    return found


def _show_page(request: UserRequest) -> HttpResponse:
    return HttpResponseClientRefresh() if request.htmx else redirect(reverse("approvals"))
