"""The list of incidents, the page of one incident, and its acknowledgement."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from clusters.domain.times.moments import with_moment
from clusters.incidents import acknowledging
from clusters.models import Incident
from clusters.presenters.as_command.texts import Call
from clusters.presenters.incidents.listing import parse_filter, periods, present_incidents
from clusters.presenters.pages.incident import present_incident
from clusters.presenters.past_records import incident_then
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.moments import moment_text
from clusters.views.acting.form_commands import (
    cluster_form_command,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, context_of_all_clusters, render_page
from clusters.views.login_required import signed_in
from clusters.views.looking_back import NotThen


@signed_in
@require_safe
def listing(request: UserRequest) -> HttpResponse:
    """Show the incidents of all clusters."""
    clusters, context = context_of_all_clusters(request)
    chosen = parse_filter(request.GET)
    named = (cluster for cluster in clusters if cluster.slug == request.GET.get("cluster"))
    above = [Crumb(cluster.name, reverse("cluster", args=[cluster.slug])) for cluster in named]
    context |= {
        "incidents": present_incidents(clusters, chosen),
        "chosen": chosen,
        "clusters": [(cluster.slug, marked_name(cluster)) for cluster in clusters],
        "periods": periods(),
        "crumbs": (*above, Crumb(_("Incidents"))),
    }
    return render(request, "clusters/incidents/list.html", context)


@require_safe
@cluster_page
def incident(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Show one incident."""
    stored = get_object_or_404(Incident, cluster=access.cluster, pk=number)
    row = incident_then(access.cluster, stored)
    if row is None:
        words = {"number": number, "moment": moment_text(stored.began_at, shown_zone(access.cluster))}
        link = _("Show that moment"), with_moment(request.path, stored.began_at)
        raise NotThen(_("Incident %(number)s began on %(moment)s") % words, "", link)
    details = present_incident(access.cluster, row, is_operator=access.audience.may_operate(access.cluster.pk))
    listed = reverse("incidents") + (f"?cluster={access.cluster.slug}" if access.cluster.is_copy else "")
    crumbs = Crumb(_("Incidents"), listed), Crumb(_("Incident %(number)s") % {"number": number})
    context = {
        "incident": details,
        "may_acknowledge": not acknowledging.refusal(row, access.audience),
        "is_to_acknowledge": acknowledging.is_to_acknowledge(row),
        "unseen_before": acknowledging.unseen_before(row, timezone.now()).count(),
        "max_note": acknowledging.MAX_NOTE,
    }
    return render_page(request, access, "clusters/incidents/incident.html", crumbs, context)


@require_POST
@cluster_view
def acknowledge(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Store who has seen the incident and takes care of it."""
    row = get_object_or_404(Incident, cluster=access.cluster, pk=number)
    note = acknowledging.with_unseen_note(row, request.POST.get("note", ""), request.POST.get("shown-note"))
    if request.POST.get("with-earlier"):  # only if the button has said so
        acknowledging.acknowledge_with_earlier(row, access.user, note, timezone.now())
    else:
        acknowledging.acknowledge(row, access.user, note, timezone.now())
    return HttpResponse(status=204) if request.htmx else redirect("incident", access.cluster.slug, number)


@require_POST
@cluster_view
def acknowledge_all(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Store who has seen all open incidents of the cluster."""
    acknowledging.acknowledge_all(access.cluster, access.user, timezone.now())
    return HttpResponse(status=204)


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess, number: int) -> list[Call]:
    fields = {"note": request.POST.get("note", "").strip()}
    return [Call(f"incidents/{number}/acknowledge", "incidents acknowledge", "", fields, (str(number),), waits=False)]
