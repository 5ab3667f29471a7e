"""The page "Configure quorum"."""

from dataclasses import replace
from uuid import uuid4

from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from clusters.domain.commands import SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.editing.quorum_settings import can_configure, change_refusal, recommended_settings
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.operations.services import Refused
from clusters.presenters.as_command.form_calls import (
    quorum_call,
)
from clusters.presenters.as_command.texts import Call
from clusters.presenters.editing.quorum import ALL, DISK_ONLY, fingerprint, present_quorum
from clusters.presenters.editing.quorum_options import present_options
from clusters.views.acting.form_commands import (
    cluster_form_command,
)
from clusters.views.acting.outcomes import request_command
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the settings (GET), or request the change (POST)."""
    state = access.state
    if not can_configure(state):
        return _show_options(request, access)
    if request.method != "POST":
        settings = recommended_settings(state) if "recommended" in request.GET else present_settings(state)
        return _show(request, access, settings)
    access.require_operator()
    settings = _entered(state, request.POST)
    now = present_settings(state)
    if request.POST.get("seen") != fingerprint(now):
        error = _("Another user has changed the quorum settings meanwhile. Compare yours with them, then apply again.")
        return _show(request, access, settings, error, status=409)
    if change_refusal(state, settings):
        return _show(request, access, settings, status=409)
    reason = request.POST.get("reason", "").strip()
    if settings != now and (error := request_command(request, access, settings, reason)):
        return _show(request, access, settings, error, status=409)
    return redirect("cluster", access.cluster.slug)


@require_POST
@cluster_view
def changes(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the consequences of the settings that are entered now."""
    access.require_operator()
    state = access.state
    context = {"page": present_quorum(state, _entered(state, request.POST)), "is_update": True}
    return render(request, "clusters/quorum/update.html", context)


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    if not can_configure(access.state):
        raise Refused(say("quorum-cannot-be-configured"))
    settings = _entered(access.state, request.POST)
    if refusal := change_refusal(access.state, settings):
        raise Refused(refusal)
    return [quorum_call(access.state, settings, request.POST.get("reason", ""))]


def _show_options(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the settings of a cluster that the console cannot change."""
    status = 409 if request.method == "POST" else 200
    context = {"page": present_options(access.state)}
    return render_page(request, access, "clusters/quorum/shown.html", [Crumb(_("Quorum"))], context, status)


def _entered(state: State, posted: QueryDict) -> SetWitness:
    """Return the posted settings. Unknown choices count as the present ones."""
    now = present_settings(state)
    nodes = tuple(node.id for node in state.nodes())
    witness = posted.get("witness", "")
    voting = posted.get("voting", ALL)
    disk_only = DISK_ONLY in (witness, voting)
    if witness == DISK_ONLY:
        kind = "disk"
    elif witness in ("none", "disk", "share", "cloud"):
        kind = witness
    else:
        kind = now.type
    selected = tuple(node for node in nodes if node in posted.getlist("voter"))
    if voting == DISK_ONLY:
        voters = now.voters
    elif voting == ALL:
        voters = nodes
    else:
        voters = selected
    settings = SetWitness(kind, voters=voters, dynamic="dynamic" in posted, disk_only=disk_only)
    match kind:
        case "disk":
            return replace(settings, disk=posted.get("only_disk" if witness == DISK_ONLY else "disk", ""))
        case "share":
            return replace(settings, share=posted.get("share", "").strip().replace("/", "\\").rstrip("\\"))
        case "cloud":
            return replace(settings, account=posted.get("account", now.account).strip().lower())
    return settings


def _show(
    request: UserRequest, access: ClusterAccess, settings: SetWitness, error: str = "", status: int = 200
) -> HttpResponse:
    context = {
        "page": present_quorum(access.state, settings),
        "error": error,
        "reason": request.POST.get("reason", ""),
        "token": uuid4().hex,
    }
    return render_page(
        request, access, "clusters/quorum/settings.html", [Crumb(_("Configure quorum"))], context, status
    )
