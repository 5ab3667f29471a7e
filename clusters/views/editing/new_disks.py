"""The page that adds disks to a cluster."""

from uuid import uuid4

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from clusters.domain.commands import CLUSTER, AddDisk
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.requests.form_tokens import form_token
from clusters.models import Cluster
from clusters.operations import batches
from clusters.presenters.actions.links import refusal_text
from clusters.presenters.as_command.form_calls import (
    cluster_action_call,
)
from clusters.presenters.as_command.texts import Call
from clusters.presenters.editing.new_disks import present_new_disks
from clusters.presenters.words.actions import action_label
from clusters.views.acting import outcomes
from clusters.views.acting.form_commands import (
    NoCommand,
    cluster_form_command,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page

MAX_DISKS = 100
"""The limit for one request."""


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the disks that can be added (GET), or request to add the selected ones (POST)."""
    if request.method != "POST":
        return _show(request, access)
    selected = list(dict.fromkeys(request.POST.getlist("disk")))[:MAX_DISKS]
    access.require_operator()
    error, refused = _request(request, access.cluster, selected)
    return _show(request, access, refused, error) if error else redirect("storage", access.cluster.slug)


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    if not (selected := request.POST.getlist("disk")[:MAX_DISKS]):
        raise NoCommand(_("Select at least one disk."))
    return [cluster_action_call(access.state, "add-disk", {"unclustered": disk}) for disk in selected]


def _request(request: UserRequest, cluster: Cluster, selected: list[str]) -> tuple[str, frozenset[str]]:
    """Request each disk. Return why some were refused, or "", and which."""
    if not selected:
        return _("Select at least one disk."), frozenset()
    token = form_token(request.POST.get("token", ""))[:30] or uuid4().hex[:30]
    requests = {disk: CommandRequest(f"{token}-{number}", AddDisk(disk)) for number, disk in enumerate(selected)}
    batch = token if len(selected) > 1 else ""
    refused = batches.request_each(cluster, list(requests.values()), request.user, batch=batch)
    if not refused:
        return "", frozenset()
    found = list(refused.values())
    label = action_label("add-disk")
    text = (
        outcomes.summary(cluster, label, len(selected) - len(refused), found)
        if len(refused) < len(selected)
        else outcomes.reasons_text(cluster, found)
    )
    return text, frozenset(disk for disk, wanted in requests.items() if wanted.token in refused)


def _show(
    request: UserRequest, access: ClusterAccess, selected: frozenset[str] = frozenset(), error: str = ""
) -> HttpResponse:
    crumbs = Crumb(_("Disks"), reverse("storage", args=[access.cluster.slug])), Crumb(_("Add disk"))
    context = {
        "disks": present_new_disks(access.state, selected),
        "refusal": refusal_text("add-disk", access.state, CLUSTER, access.rights),
        "error": error,
        "token": uuid4().hex[:30],
    }
    return render_page(request, access, "clusters/storage/newdisks.html", crumbs, context, status=409 if error else 200)
