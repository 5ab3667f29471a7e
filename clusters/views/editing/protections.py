"""The dialogs that switch delete protection on and off, and the list of protected objects."""

import json

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.urls import path
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from clusters.access import signin
from clusters.domain import protections
from clusters.domain.actions.definition import Risk
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.operations import approvals, protecting, services
from clusters.presenters.as_command.form_calls import (
    protection_call,
)
from clusters.presenters.as_command.texts import Call
from clusters.presenters.protections import protection_line, protection_lines
from clusters.presenters.words.names import name_of
from clusters.views.acting.confirmation import password_error
from clusters.views.acting.form_commands import (
    cluster_form_command,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view, refusal


@require_safe
@cluster_view
def listing(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show all protections of the cluster, also those of objects that it no longer has."""
    lines = protection_lines(access.cluster, access.state)
    context = {"cluster": access.cluster, "protections": lines, "may_switch": not access.refusal}
    return render(request, "clusters/protections/list.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def protect(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the dialog, or protect the object."""
    access.require_operator()
    key = _requested_key(request)
    if request.method != "POST":
        name = access.cluster.name if key == CLUSTER else name_of(access.state, key)
        return render(
            request, "clusters/protections/on.html", {"cluster": access.cluster, "name": name, "kind": key.kind}
        )
    try:
        protecting.switch_on(access.cluster, key, access.user, request.POST.get("reason", ""))
    except services.Refused as refused:
        return refusal(request, refused.message)
    return _done(_("Delete protection is on."))


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def unprotect(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the dialog, or switch the protection off after the user has confirmed that it is them."""
    access.require_operator()
    key = _requested_key(request)
    line = protection_line(access.cluster, access.state, key)
    if line is None:
        return refusal(request, say("not-protected"))
    needs_password = signin.is_password_entry_old(request)
    reason = request.POST.get("reason", "")
    error = password_error(request) if needs_password and request.method == "POST" else ""
    if request.method == "POST" and not error:
        protecting.request_switch_off(access.cluster, key, access.user, reason)
        return _done(_("Delete protection is off."))
    context = {
        "cluster": access.cluster,
        "protection": line,
        "error": error,
        "reason": reason,
        "needs_password": needs_password,
        "needs_approval": approvals.is_needed(access.cluster, Risk.DESTROYS),
    }
    return render(request, "clusters/protections/off.html", context, status=422 if error else 200)


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess, switch: str) -> list[Call]:
    return [protection_call(access.state, _requested_key(request), switch, request.POST.get("reason", ""))]


def _requested_key(request: UserRequest) -> Key:
    key = Key(request.GET.get("kind", ""), request.GET.get("key", ""))
    if key.kind not in protections.KINDS or not key.id:
        raise Http404
    return key


def _done(text: str) -> HttpResponse:
    return HttpResponse(status=204, headers={"HX-Trigger": json.dumps({"asked": {"text": text}})})


urlpatterns = [
    path("", listing, name="protections"),
    path("on/", protect, name="protect"),
    path("on/command/", as_command, {"switch": "on"}, name="protect-command"),
    path("off/", unprotect, name="unprotect"),
    path("off/command/", as_command, {"switch": "off"}, name="unprotect-command"),
]
