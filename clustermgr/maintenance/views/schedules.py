"""Confirms and stops a patching schedule. The plan of a run stores it."""

from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST
from django_htmx.http import HttpResponseClientRedirect

from clustermgr.maintenance.services import schedules
from clusters.access import permissions
from clusters.domain.messages import say
from clusters.operations.services import Refused
from clusters.views.frame import UserRequest, cluster_view, refusal
from clusters.views.visit import Visit


@require_POST
@cluster_view
def decide(request: UserRequest, visit: Visit, number: int) -> HttpResponse:
    """Store a decision about the schedule that the page has shown."""
    permissions.require_operator(visit.user, visit.cluster)
    decision = request.GET.get("decision")
    if decision not in ("confirm", "stop"):
        raise Http404
    row = schedules.current(visit.cluster.pk)
    if row is None or row.pk != number:
        return refusal(request, say("schedule-changed"))
    try:
        if decision == "stop":
            schedules.stop(row, visit.user)
        else:
            schedules.confirm(row, visit.user, timezone.now())
    except Refused as refused:
        return refusal(request, refused.message, visit.names)
    return HttpResponseClientRedirect(reverse("patching", args=[visit.cluster.slug]))
