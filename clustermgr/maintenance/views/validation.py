"""Validation: the choice of tests, the page of a run, its cancellation, and the reports of Windows."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect

from clustermgr.maintenance.domain.validation.failover import NAME as FAILOVER
from clustermgr.maintenance.domain.validation.run import begin
from clustermgr.maintenance.models import ValidationRun
from clustermgr.maintenance.presenters.calls import validation_call
from clustermgr.maintenance.presenters.validation.page import present_plan
from clustermgr.maintenance.presenters.validation.report import present_report
from clustermgr.maintenance.presenters.validation.windows_reports import present_windows_reports, report_file
from clustermgr.maintenance.services import validation as runs
from clusters.ledger import windows_reports
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.presenters.as_command.texts import Call
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.form_commands import (
    cluster_form_command,
    incomplete,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def plan(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the tests (GET), or start a run with the selected ones (POST)."""
    error = ""
    if request.method == "POST":
        try:
            return redirect("validation-report", access.cluster.slug, _start(request, access).pk)
        except Refused as refused:
            error = sentence(refused.message, access.names)
    context = {
        "plan": present_plan(access.cluster, access.state, _selected(request, access.cluster)),
        "windows": present_windows_reports(access.cluster, access.state, access.tier),
        "error": error,
        "moves_disk": FAILOVER in request.POST.getlist("test"),
        "disk": request.POST.get("disk", ""),
    }
    crumbs = [Crumb(_("Validate cluster"))]
    return render_page(
        request, access, "maintenance/validation/plan.html", crumbs, context, status=409 if error else 200
    )


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    if not (chosen := request.POST.getlist("test")):
        raise incomplete()
    return [validation_call(access.state, chosen, request.POST.get("disk", ""))]


def _start(request: UserRequest, access: ClusterAccess) -> ValidationRun:
    """Store a run with the posted tests. Raises Denied or Refused."""
    chosen = frozenset(request.POST.getlist("test"))
    run = begin(access.state, chosen, request.POST.get("disk", "") if FAILOVER in chosen else "")
    return runs.start(access.cluster, run, access.user, _("Disk failover of a cluster validation"), timezone.now())


def _selected(request: UserRequest, cluster: Cluster) -> frozenset[str] | None:
    """Return the posted tests after an error, or those of an earlier run; None for the default."""
    if request.method == "POST":
        return frozenset(request.POST.getlist("test"))
    again = request.GET.get("again", "")
    is_number = again.isascii() and again.isdecimal() and len(again) < 19
    row = ValidationRun.objects.filter(cluster=cluster, pk=int(again)).first() if is_number else None
    run = runs.run_of(row) if row else None
    return frozenset((*(outcome.test for outcome in run.tested), *run.waiting)) if run and run.total else None


@require_safe
@cluster_page
def report(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Show a run. When it has ended, it is the report."""
    row = get_object_or_404(ValidationRun, cluster=access.cluster, pk=number)
    plan = Crumb(_("Validate cluster"), reverse("validation", args=[access.cluster.slug]))
    context = {"report": present_report(access.cluster, row)}
    return render_page(
        request, access, "maintenance/validation/report.html", (plan, Crumb(_("Validation report"))), context
    )


@require_safe
@cluster_view
def latest(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Open the newest report; without any, the page that creates one."""
    slug = access.cluster.slug
    newest = ValidationRun.objects.filter(cluster=access.cluster).first()
    url = reverse("validation-report", args=[slug, newest.pk]) if newest else reverse("validation", args=[slug])
    return HttpResponseClientRedirect(url) if request.htmx else redirect(url)


@require_safe
@cluster_view
def windows_report(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Send a report of Windows as a file."""
    access.require_operator()
    report = get_object_or_404(windows_reports.newest(access.cluster.pk), cluster=access.cluster, pk=number)
    return report_file(access.cluster, report)


@require_POST
@cluster_view
def cancel(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Cancel a run. The page then shows it like every other change."""
    runs.cancel(get_object_or_404(ValidationRun, cluster=access.cluster, pk=number), access.user)
    return HttpResponse(status=204)
