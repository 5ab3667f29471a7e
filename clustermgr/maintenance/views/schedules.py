"""Shows the windows of a patching schedule, and confirms and stops it. The plan of a run stores it."""

from zoneinfo import ZoneInfo

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect

from clustermgr.maintenance.forms import ScheduleForm
from clustermgr.maintenance.presenters.patching.schedule import next_windows
from clustermgr.maintenance.services import schedules
from clusters.access import permissions
from clusters.domain.messages import say
from clusters.ledger import clocks
from clusters.operations.services import Refused
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view, refusal


@require_POST
@cluster_view
def decide(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Store a decision about the schedule that the page has shown."""
    permissions.require_operator(access.user, access.cluster)
    decision = request.GET.get("decision")
    if decision not in ("confirm", "stop"):
        raise Http404
    row = schedules.current(access.cluster.pk)
    if row is None or row.pk != number:
        return refusal(request, say("schedule-changed"))
    try:
        if decision == "stop":
            schedules.stop(row, access.user)
        else:
            schedules.confirm(row, access.user, timezone.now())
    except Refused as refused:
        return refusal(request, refused.message, access.names)
    return HttpResponseClientRedirect(reverse("patching", args=[access.cluster.slug]))


@require_safe
@cluster_view
def windows(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show when the schedule in the form would begin its next runs."""
    form = ScheduleForm(request.GET)
    now = (
        clocks.present_time(access.cluster.pk, access.snapshot, timezone.now())
        if access.snapshot.at
        else timezone.now()
    )
    found = next_windows(form.repetition(), now, ZoneInfo(access.cluster.time_zone)) if form.is_valid() else ()
    return render(request, "maintenance/patching/_windows.html", {"cluster": access.cluster, "windows": found})
