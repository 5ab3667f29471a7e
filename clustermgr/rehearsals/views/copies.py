"""Copies a cluster as a simulated cluster or as a file, and resets a copy."""

from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.formats import number_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods

from clustermgr.rehearsals.forms import EARLIER, REPLACE, ChoicesForm, CopyForm
from clustermgr.rehearsals.models import NightlyDrill
from clustermgr.rehearsals.presenters.copy import copied_parts
from clustermgr.rehearsals.presenters.incident_copy import break_url
from clustermgr.rehearsals.services import copies
from clustermgr.rehearsals.services import nights as rehearsal_nights
from clustermgr.rehearsals.services import runs as rehearsal_runs
from clustermgr.rehearsals.services.setup_format import setup_format
from clusters.access import permissions
from clusters.domain.incidents.incident import Incident
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.times.moments import PARAMETER, parse_moment, write_moment
from clusters.incidents.records import incident_of
from clusters.ledger.past import states as past
from clusters.models import Incident as IncidentRow
from clusters.operations.services import Refused
from clusters.presenters.as_command.texts import Call, deleting_call, filled, no_confirmation_note
from clusters.presenters.lists.summary import contact_of
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.form_commands import (
    cluster_form_command,
    valid_values,
)
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page

NIGHTLY_HOUR = 2


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show what a copy would be, create it (POST), or respond with its file (POST with `download`)."""
    cluster = access.cluster
    if request.method != "POST":
        return _show(request, access, ChoicesForm(cluster, _first_values(request, access)))
    is_download = "download" in request.POST
    if not is_download and not permissions.may_configure(access.user):
        raise permissions.Denied(say("copy-needs-superuser"))
    form = (ChoicesForm if is_download else CopyForm)(cluster, request.POST)
    if not form.is_valid():
        return _show(request, access, form, 422)
    at = form.cleaned_data["moment"]
    try:
        if is_download:
            return copies.setup_file(cluster, access.user, at, form.replaces_names)
        added = copies.create_copy(cluster, access.user, form.cleaned_data["name"], at, form.replaces_names)
    except Refused as refused:
        _add_error(form, refused)
        return _show(request, access, form, 422)
    if "nightly" in request.POST and _may_add_nights(access):
        rehearsal_nights.schedule(cluster, NIGHTLY_HOUR, access.user, timezone.now())
    if "rehearse" in request.POST:
        rehearsal_runs.request(added, access.user, timezone.now())
    if incident := _incident(access, form):
        return redirect(break_url(added.copy, copies.state_to_copy(cluster, at)[0], incident.subject))
    return redirect("rehearsals" if "rehearse" in request.POST else "cluster", added.slug)


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def reset(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Ask for a confirmation, or let the copy begin again (POST)."""
    if not access.cluster.is_copy:
        raise Http404
    error = ""
    if request.method == "POST":
        try:
            copies.reset_copy(access.cluster, access.user)
            return redirect("cluster", access.cluster.slug)
        except Refused as refused:
            error = sentence(refused.message)
    content = {"error": error, "refusal": sentence(access.refusal)}
    return render_page(
        request, access, "rehearsals/copies/reset.html", [Crumb(_("Reset copy"))], content, 409 if error else 200
    )


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    form = CopyForm(access.cluster, request.POST)
    entered = valid_values(form)
    at = entered["moment"].isoformat() if entered["moment"] else ""
    fields = filled(name=entered["name"], at=at, replace_names=form.replaces_names)
    has_more = {"rehearse", "nightly"} & request.POST.keys()
    note = _("These commands only create the copy. They start no rehearsals.") if has_more else ""
    return [Call("copies", "copies create", "", fields, note=note)]


@cluster_form_command
def reset_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    if not access.cluster.is_copy:
        raise Http404
    return [Call("copy/reset", "copy reset", "", {}, waits=False, note=no_confirmation_note())]


@cluster_form_command
def delete_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    if not access.cluster.is_copy:
        raise Http404
    return [deleting_call("copy", "copy")]


def _incident(access: ClusterAccess, form: ChoicesForm) -> Incident | None:
    """Return the incident that the copy is made for."""
    row = IncidentRow.objects.filter(cluster=access.cluster, pk=form.cleaned_data.get("incident") or 0).first()
    return incident_of(row) if row else None


def _may_add_nights(access: ClusterAccess) -> bool:
    return not access.cluster.is_copy and not NightlyDrill.objects.filter(cluster=access.cluster).exists()


def _first_values(request: UserRequest, access: ClusterAccess) -> dict[str, str]:
    asked = request.GET.get(PARAMETER, "")
    at = parse_moment(asked, ZoneInfo(access.cluster.time_zone))
    return {
        "name": copies.free_name(access.cluster),
        "state": EARLIER if asked else "",
        "rehearse": "" if asked else "on",
        "moment": _local(access, at if asked else past.present_moment(access.cluster.pk)),
        "incident": request.GET.get("incident", ""),
        "opened_at": write_moment(at) if at else "",
    }


def _local(access: ClusterAccess, at: datetime | None) -> str:
    return f"{at.astimezone(ZoneInfo(shown_zone(access.cluster))):%Y-%m-%dT%H:%M:%S}" if at else ""


def _add_error(form: ChoicesForm, refused: Refused) -> None:
    field = "moment" if refused.message.code.startswith("copy-moment") else None
    if (field or "__all__") not in form.errors:
        form.add_error(field, sentence(refused.message))


def _show(request: UserRequest, access: ClusterAccess, form: ChoicesForm, status: int = 200) -> HttpResponse:
    form.is_valid()
    at = form.cleaned_data.get("moment")
    try:
        state = copies.state_to_copy(access.cluster, at)[0]
    except Refused as refused:
        _add_error(form, refused)
        state = access.state
    name = str(form.data.get("name", "")).strip()
    incident = _incident(access, form)
    content = {
        "incident_title": incident_title(incident) if incident else "",
        "form": form,
        "values": form.data,
        "is_earlier": form.data.get("state") == EARLIER,
        "replaces_names": form.data.get("names") == REPLACE,
        "other_name": copies.numbered(name) if form.has_error("name", "cluster-name-in-use") else "",
        "usual_name": copies.free_name(access.cluster),
        "neutral_name": copies.name_for_copy_of(copies.REPLACED_NAME),
        "history_begins": _local(access, past.first_moment(access.cluster.pk)).replace("T", " "),
        "contact": contact_of(access.cluster),
        "may_add_nights": _may_add_nights(access),
        "may_create": permissions.may_configure(access.user),
        **(_contents(state) if state.nodes() else {}),
    }
    return render_page(request, access, "rehearsals/copies/copy.html", [Crumb(_("Make a copy"))], content, status)


def _contents(state: State) -> dict[str, Any]:
    names = names_of(state)
    found = setup_format().differences(state)
    rows = [(one.matters, sentence(one.what, names), sentence(one.effect, names)) for one in found]
    count = len(state.all(Role))
    copying = ngettext("Copying %(count)s role…", "Copying %(count)s roles…", count)
    return {
        "copying": copying % {"count": number_format(count, force_grouping=True)},
        "parts": copied_parts(state),
        "examples": copies.example_names(state),
        "differences": [(what, effect) for matters, what, effect in rows if matters],
        "harmless": [(what, effect) for matters, what, effect in rows if not matters],
    }
