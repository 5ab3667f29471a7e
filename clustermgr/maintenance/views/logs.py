"""The download of the logs of all nodes: its page, the zip file, its progress and its cancellation."""

from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clustermgr.maintenance.presenters.calls import logs_call
from clustermgr.maintenance.presenters.logs import DownloadProgress, covering_period, periods, present_progress
from clustermgr.maintenance.services.logs import downloads
from clustermgr.maintenance.services.logs.responses import zip_file
from clusters.domain.text.amounts import amount
from clusters.operations.services import Refused
from clusters.presenters.as_command.texts import Call
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.form_commands import (
    cluster_form_command,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponseBase:
    """Show the periods and the latest download (GET), or respond with the zip file (POST)."""
    error = ""
    minutes = covering_period(access.cluster, request.GET.get("incident", ""))
    if request.method == "POST":
        minutes = _minutes(request.POST.get("minutes", ""))
        try:
            return zip_file(access.cluster, downloads.begin(access.cluster, minutes, access.user, timezone.now()))
        except Refused as refused:
            error = sentence(refused.message)
    context = {"periods": periods(), "minutes": minutes, "error": error, "refusal": sentence(access.refusal)}
    content = {**context, "progress": None if access.refusal else _progress(access)}
    crumbs = [Crumb(_("Download cluster logs"))]
    return render_page(request, access, "maintenance/logs/page.html", crumbs, content, status=409 if error else 200)


@require_safe
@cluster_view
def progress(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show how far each node is, unless the page shows that already."""
    access.require_operator()
    if not request.htmx:
        return redirect("logs", access.cluster.slug)
    found = _progress(access)
    if found is None or found.version == request.GET.get("version"):
        return HttpResponse(status=204)
    return render(request, "maintenance/logs/_progress.html", {"cluster": access.cluster, "progress": found})


@require_POST
@cluster_view
def cancel(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    downloads.cancel(access.cluster, request.POST.get("download", ""), access.user, timezone.now())
    return redirect("logs", access.cluster.slug)


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    return [logs_call(_minutes(request.POST.get("minutes", "")))]


def _minutes(text: str) -> int:
    try:
        return amount(text)
    except ValueError:
        return 0


def _progress(access: ClusterAccess) -> DownloadProgress | None:
    download = downloads.latest(access.cluster, timezone.now())
    return present_progress(download) if download else None
