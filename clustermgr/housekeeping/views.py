"""The page Housekeeping, its details pane, its CSV file, and the dialog "Keep on purpose"."""

from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe
from django_htmx.http import HttpResponseClientRefresh

from clustermgr.housekeeping.forms import KeepForm
from clustermgr.housekeeping.presenters.details import present_finding
from clustermgr.housekeeping.presenters.page import FindingFilter, present_housekeeping
from clustermgr.housekeeping.presenters.sheet import finding_sheet
from clustermgr.housekeeping.services import keeping
from clustermgr.housekeeping.services.survey import finding_for, survey_for
from clusters.domain.messages import say
from clusters.presenters.as_command.texts import Call, filled
from clusters.views.acting.form_commands import (
    cluster_form_command,
    valid_values,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_view, context_of_all_clusters, refusal
from clusters.views.login_required import signed_in
from clusters.views.sheets import sheet_response


@signed_in
@require_safe
def page(request: UserRequest) -> HttpResponse:
    _clusters, context = context_of_all_clusters(request)
    chosen = FindingFilter.parse(request.GET)
    context["housekeeping"] = present_housekeeping(survey_for(request.user), chosen)
    context["crumbs"] = (Crumb(_("Housekeeping")),)
    return render(request, "housekeeping/page.html", context)


@signed_in
@require_safe
def sheet(request: UserRequest) -> HttpResponseBase:
    lines = finding_sheet(survey_for(request.user), FindingFilter.parse(request.GET))
    return sheet_response(request, "housekeeping", lines)


@require_safe
@cluster_view
def details(request: UserRequest, access: ClusterAccess, finding: str) -> HttpResponse:
    """Return the content of the details pane."""
    found = finding_for(access.user, access.cluster.slug, finding)
    context = {"finding": present_finding(found, access.audience) if found else None}
    return render(request, "housekeeping/details.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def keep(request: UserRequest, access: ClusterAccess, finding: str) -> HttpResponse:
    """Show the dialog (GET). Keep the finding, or list it again (POST)."""
    found = keeping.find_to_change(access.user, access.cluster, finding)
    if found is None:
        return refusal(request, say("housekeeping-finding-gone"), status=404)
    stored = {"reason": found.kept.reason, "until": found.kept.until} if found.kept else {}
    form = KeepForm(request.POST if request.method == "POST" else None, initial=stored)
    if "list-again" in request.POST:
        keeping.list_again(found)
    elif form.is_valid():
        keeping.keep(found, access.user, **form.cleaned_data)
    else:
        context = {"form": form, "finding": present_finding(found, access.audience)}
        return render(request, "housekeeping/keep.html", context, status=422 if form.is_bound else 200)
    return HttpResponseClientRefresh() if request.htmx else redirect("housekeeping")


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess, finding: str) -> list[Call]:
    entered = valid_values(KeepForm(request.POST))
    fields = filled(reason=entered["reason"], until=entered["until"].isoformat())
    return [Call(f"housekeeping/{finding}/keep", "housekeeping keep", "", fields, (finding,), waits=False)]
