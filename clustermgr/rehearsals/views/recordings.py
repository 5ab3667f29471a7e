"""Recorded rehearsals: starting and stopping, their list, and the page and the file of one."""

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header
from django.utils.text import slugify
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect, HttpResponseClientRefresh

from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.presenters.recordings import present_listed, present_recording
from clustermgr.rehearsals.services import recordings
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.presenters.pages.copy_origin import copies_of
from clusters.presenters.words.sentences import sentence
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, refusal, render_page

MAX_NAME_LENGTH = 100


@require_POST
@cluster_view
def switch(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Start a recording, or stop it and open its page. The break panel shows both like every other change."""
    access.require_operator()
    if not access.cluster.is_simulated:
        raise Http404
    if request.POST.get("on") == "on":
        try:
            recordings.start(access.cluster, access.user, timezone.now())
        except Refused as refused:
            return refusal(request, refused.message, access.names)
        if request.POST.get("then") == "break":
            return HttpResponseClientRedirect(reverse("break", args=[access.cluster.slug]))
    elif row := recordings.stop(access.cluster, access.user, timezone.now()):
        return HttpResponseClientRedirect(reverse("recording", args=[access.cluster.slug, row.pk]))
    return HttpResponse(status=204)


@require_safe
@cluster_page
def listing(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the copies of a cluster, and the recordings of the cluster and of its copies."""
    rows = recordings.of_cluster(access.cluster).filter(cluster__in=_readable_owners(access))
    context = {
        "copies": copies_of(access.cluster, access.audience),
        "recordings": [present_listed(row) for row in rows.defer("evaluation")],
    }
    return render_page(request, access, "rehearsals/recordings/list.html", [Crumb(_("Copies"))], context)


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Show a recording (GET), or save, repeat or delete it (POST)."""
    slug = access.cluster.slug
    error = ""
    if request.method == "POST":
        access.require_operator()
    row = get_object_or_404(recordings.of_cluster(access.cluster), cluster__in=_readable_owners(access), pk=number)
    is_waiting = bool(row.job) and not row.has_job_failed
    if "waiting" in request.GET and request.htmx:
        return HttpResponse(status=204) if is_waiting else HttpResponseClientRefresh()
    if request.method == "POST":
        if request.POST.get("do") == "delete":
            recordings.delete(row, access.user)
            return redirect("recordings", slug)
        if not (error := _change(request, access, row)):
            return redirect("recording", slug, row.pk)
    context = {
        "row": row, "page": present_recording(row), "error": error, "is_waiting": is_waiting,
        "name": request.POST.get("name", row.name), "repeated_on": _repeated_on(row, access),
    }  # fmt: skip
    crumbs = Crumb(_("Copies"), reverse("recordings", args=[slug])), Crumb(row.name or _("Recording"))
    return render_page(
        request, access, "rehearsals/recordings/recording.html", crumbs, context, status=409 if error else 200
    )


@require_safe
@cluster_view
def scenario(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Send the scenario as a file."""
    written = recordings.of_cluster(access.cluster).exclude(scenario="")
    row = get_object_or_404(written, cluster__in=_readable_owners(access), pk=number)
    disposition = content_disposition_header(True, f"{slugify(row.name) or 'rehearsal'}.txt") or ""
    return HttpResponse(row.scenario, "text/plain; charset=utf-8", headers={"Content-Disposition": disposition})


def _readable_owners(access: ClusterAccess) -> list[Cluster]:
    """Return the clusters to which the recordings on these pages may belong."""
    original = recordings.readable_original(access.cluster, access.audience)
    return [access.cluster, original] if original else [access.cluster]


def _change(request: UserRequest, access: ClusterAccess, row: Recording) -> str:
    """Save or repeat the recording. Return why that is not possible, or ""."""
    if request.POST.get("do") == "save":
        name = " ".join(request.POST.get("name", "").split())
        if not name or len(name) > MAX_NAME_LENGTH or not name.isprintable():
            return _("Enter a name of at most %(count)s characters.") % {"count": MAX_NAME_LENGTH}
        if row.evaluation is None:
            return _("The recording has not been evaluated yet.")
        recordings.save(row, name, access.user)
    elif row.evaluation and not row.name:
        return _("Save the recording as a scenario before you repeat it.")
    else:
        try:
            recordings.request_job(row, access.user)
        except Refused as refused:
            return sentence(refused.message, access.names)
    return ""


def _repeated_on(row: Recording, access: ClusterAccess) -> str:
    """Return the name of the cluster that the recording is repeated on, once it is saved."""
    original = None if row.name else recordings.readable_original(row.cluster, access.audience)
    return (original or row.cluster).name
