"""The ready-made rehearsals: their report, a new run and its progress, the nightly schedule, and accepted losses."""

from django.http import Http404, HttpResponse, HttpResponseBadRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRefresh

from clustermgr.rehearsals.models import DrillRun, NightlyDrill
from clustermgr.rehearsals.presenters import page as rehearsal_page
from clustermgr.rehearsals.presenters.report import present_rehearsals
from clustermgr.rehearsals.presenters.rows import rehearsal_lines
from clustermgr.rehearsals.services import nights as rehearsal_nights
from clustermgr.rehearsals.services import runs as rehearsal_runs
from clustermgr.rehearsals.words.outcomes import outcome_sentence
from clustermgr.replication.presenters.takeovers import present_takeovers
from clustermgr.replication.services.survey import survey_for
from clusters.domain.verdicts.recorded import remarks_on_recording
from clusters.models import Cluster, Copy
from clusters.operations.services import Refused
from clusters.presenters.as_command.texts import Call
from clusters.presenters.pages.tree import has_replication
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.form_commands import cluster_form_command
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, refusal, render_page
from clusters.views.sheets import sheet_response
from clusters.workers.run_claims import is_running

HOURS = {str(hour): hour for hour in range(24)}
USUAL_HOUR = 2


@require_safe
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the newest report, and the run that has not ended."""
    cluster = access.cluster
    row = rehearsal_runs.with_reports(access.cluster).first()
    compared = rehearsal_page.compare(row, access.names) if row else None
    nightly = NightlyDrill.objects.filter(cluster=cluster).first()
    done = rehearsal_page.done_since(row) if row else set()
    context = {
        "run": row,
        "is_changed": bool(done),
        "report": present_rehearsals(compared, cluster.slug, done) if compared else None,
        "warnings": list(rehearsal_page.warnings(cluster, nightly, timezone.now())),
        "recording_notes": [sentence(remark) for remark in remarks_on_recording(access.snapshot.state.cluster)],
        "nightly": nightly,
        "original": _original(access),
        **_progress(access),
        **_replicas(access),
    }
    return render_page(request, access, "rehearsals/page.html", [Crumb(_("What the cluster survives"))], context)


@require_POST
@cluster_view
def start(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Request a run."""
    rehearsal_runs.request(access.cluster, access.user, timezone.now())
    return _show_page(request, access)


@cluster_form_command
def start_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    return [Call("rehearsals", "rehearsals create", "", {})]


@require_safe
@cluster_view
def progress(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the progress, or load the page again when the run has ended."""
    context = {"cluster": access.cluster, **_progress(access)}
    return render(request, "rehearsals/_progress.html", context) if context["open_run"] else HttpResponseClientRefresh()


@require_POST
@cluster_view
def cancel(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Cancel a run."""
    rehearsal_runs.cancel(get_object_or_404(DrillRun, cluster=access.cluster, pk=number), access.user, timezone.now())
    return _show_page(request, access)


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def nights(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the dialog for the nightly run (GET), or store its hour (POST); an empty one ends the nightly runs."""
    access.require_operator()
    if request.method != "POST":
        nightly = NightlyDrill.objects.filter(cluster=access.cluster).first()
        context = {"cluster": access.cluster, "nightly": nightly, "hour": nightly.hour if nightly else USUAL_HOUR}
        return render(request, "rehearsals/_nights.html", {**context, "hours": HOURS.values()})
    hour = "" if "off" in request.POST else request.POST.get("hour", "?").strip()
    if hour and hour not in HOURS:
        return HttpResponseBadRequest(_("Choose an hour from 0 to 23."), content_type="text/plain; charset=utf-8")
    try:
        rehearsal_nights.schedule(access.cluster, HOURS.get(hour), access.user, timezone.now())
    except Refused as refused:
        return refusal(request, refused.message)
    return _show_page(request, access)


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def accept(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Show the dialog for the loss in one row (GET), or accept it or stop accepting it (POST)."""
    access.require_operator()
    row = get_object_or_404(DrillRun, cluster=access.cluster, pk=number)
    key = request.GET.get("row", "")
    try:
        if request.method != "POST":
            context = {"loss": outcome_sentence(rehearsal_runs.loss_in(row, key)), "href": request.get_full_path()}
            return render(request, "rehearsals/_accept.html", context)
        if "withdraw" in request.POST:
            rehearsal_runs.withdraw(row, key, access.user)
        else:
            rehearsal_runs.accept(row, key, request.POST.get("reason", ""), access.user, timezone.now())
    except Refused as refused:
        return refusal(request, refused.message)
    return _show_page(request, access)


@require_safe
@cluster_view
def sheet(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponseBase:
    """Return the table of a report as a CSV file."""
    compared = rehearsal_page.compare(get_object_or_404(DrillRun, cluster=access.cluster, pk=number), access.names)
    if compared is None:
        raise Http404
    return sheet_response(request, f"{access.cluster.slug}-rehearsals-{number}", rehearsal_lines(compared))


def _progress(access: ClusterAccess) -> dict[str, object]:
    row = DrillRun.objects.filter(cluster=access.cluster, ended_at=None).first()
    return {"open_run": row, "is_running": row and is_running(row, timezone.now()), "may_operate": not access.refusal}


def _replicas(access: ClusterAccess) -> dict[str, object]:
    """Return the verdicts on replicas. They depend on the clusters that the user may read, so no run has them."""
    if access.cluster.is_copy or not has_replication(access.cluster):
        return {}
    survey = survey_for(access.user)
    return {"takeovers": present_takeovers(survey, access.cluster.slug), "judged_at": survey.at}


def _original(access: ClusterAccess) -> Cluster | None:
    """Return the original of a copy, if the user may read it and the names are the same."""
    if not access.cluster.is_copy:
        return None
    copy = Copy.objects.filter(cluster=access.cluster, names_replaced=False).defer("setup").first()
    return copy.original if copy and copy.original and access.audience.may_read(copy.original.pk) else None


def _show_page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    return HttpResponseClientRefresh() if request.htmx else redirect("rehearsals", access.cluster.slug)
