"""The form "Properties", which for machines is "Settings": changes all settings of the selected objects together."""

from uuid import uuid4

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.requests.confirmed import beyond
from clusters.domain.requests.form_tokens import form_token
from clusters.domain.values.impact import Impact
from clusters.domain.values.traits import Trait
from clusters.ledger import notify
from clusters.operations import batches
from clusters.presenters.actions.links import WITH_PROPERTIES, properties_label
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.properties.edits import Edit
from clusters.presenters.properties.form import present_properties
from clusters.presenters.words.sentences import reasons
from clusters.views.acting import outcomes
from clusters.views.acting.action_menus import selected_ids
from clusters.views.acting.as_command import show_calls
from clusters.views.acting.posted_impacts import confirmed_impact
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def properties(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the form (GET), or request what was changed (POST)."""
    edit = requested_edit(request, access)
    if request.method == "POST":
        _require_actions(access)
        return _apply(request, access, edit)
    if "waiting" in request.GET:
        return HttpResponse(status=204) if edit.own and edit.own.is_unread else _show(request, access, edit)
    if edit.own and Trait.WINDOWS in access.state.cluster.traits:
        notify.role_opened(access.cluster.pk, edit.keys[0].id)
    elif edit.own and Trait.MACHINE_FILES in access.state.cluster.traits:
        notify.role_opened(access.cluster.pk, "")  # for the DVD drive
    return _show(request, access, edit)


@require_POST
@cluster_view
def changes(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """List the changes that are entered now. Nothing is requested."""
    _require_actions(access)
    context = form_context(access, requested_edit(request, access)) | {"is_update": True}
    return render(request, "clusters/properties/_changes.html", context)


@require_POST
@cluster_view
def as_command(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the requests for the settings that are changed."""
    edit = requested_edit(request, access)
    if edit.errors:
        return show_calls(request, access, [], " ".join(edit.errors.values()))
    calls = edit.calls()
    return show_calls(request, access, calls, "" if calls else _("Change a setting to see its command."))


def requested_edit(request: UserRequest, access: ClusterAccess) -> Edit:
    """Return the selected objects with what is posted for them. Raises Http404."""
    kind = request.GET.get("kind", "")
    keys = [Key(kind, identity) for identity in selected_ids(request, access.cluster, kind)]
    if kind not in WITH_PROPERTIES or not keys:
        raise Http404
    return Edit(state_with_age(access.cluster), keys, access.rights, request.POST)


def form_context(access: ClusterAccess, edit: Edit, error: str = "") -> dict[str, object]:
    """Return the values of `clusters/properties/form.html`."""
    return {"properties": present_properties(access.cluster, edit, _token(edit), error), "cluster": access.cluster}


def _require_actions(access: ClusterAccess) -> None:
    if not access.has_actions:
        access.require_operator()


def _token(edit: Edit) -> str:
    return form_token(edit.posted.get("token", ""))[:40] or uuid4().hex


def _show(request: UserRequest, access: ClusterAccess, edit: Edit, error: str = "", status: int = 200) -> HttpResponse:
    context = form_context(access, edit, error) | {"opens_at": request.GET.get("setting", "")}
    return render(request, "clusters/properties/form.html", context, status=status)


def _apply(request: UserRequest, access: ClusterAccess, edit: Edit) -> HttpResponse:
    """Request the changes, unless the user has to decide, correct or read something first."""
    if edit.own and edit.own.is_unread and edit.own.errors:
        # A new form would lack the fields with the changes, so the open one stays.
        return render(request, "clusters/properties/problem.html", {"problems": edit.own.errors.values()}, status=409)
    if edit.has_conflict:
        error = _("Somebody else has changed this setting since you opened the dialog. Choose which value to keep.")
        return _show(request, access, edit, error, 422)
    if edit.errors:
        return _show(request, access, edit, status=422)
    if not edit.commands:
        return HttpResponse(status=204)  # the user has kept all stored values
    confirmed = confirmed_impact(edit.posted, edit.assessed)
    if difference := beyond(confirmed, edit.assessed, is_whole_request=True):
        unread = reasons(dict(difference.params)["why"], access.names)
        return _show(request, access, edit, " ".join((unread, _("To accept this, apply the changes again."))), 422)
    return _request(request, access, edit, confirmed)


def _request(request: UserRequest, access: ClusterAccess, edit: Edit, confirmed: Impact) -> HttpResponse:
    """What is refused stays in the form, with its reason. The rest is done nevertheless."""
    token = _token(edit)
    requests = [
        CommandRequest(
            f"{token}-{number}", command, edit.refusals.get((command.name, command.subject), NOTHING), impact=confirmed
        )
        for number, command in enumerate(edit.commands)
    ]
    if batches.reuses_a_token(access.cluster, requests):
        return _show_with_new_token(request, access, edit)
    batch = token if len(requests) > 1 else ""
    by_token = batches.request_each(access.cluster, requests, access.user, edit.posted.get("reason", ""), batch)
    refused = list(by_token.values())
    label = properties_label(edit.state, edit.keys)
    if not refused:
        return outcomes.all_requested(label)
    if len(refused) == len(requests):
        return _show(request, access, edit, outcomes.reasons_text(access.cluster, refused), 422)
    rest = edit.rest([one.command for one in requests if one.token in by_token])
    summary = outcomes.summary(access.cluster, label, len(requests) - len(refused), refused)
    return _show(request, access, rest, " ".join((summary, _("Only the refused changes remain in this dialog."))))


def _show_with_new_token(request: UserRequest, access: ClusterAccess, edit: Edit) -> HttpResponse:
    """The answer to an earlier request of this form was lost, and the user has changed more since."""
    posted = request.POST.copy()
    posted["token"] = uuid4().hex
    error = _("Your earlier changes were requested already, but not the later ones. Check the list, and apply again.")
    return _show(request, access, Edit(edit.state, edit.keys, access.rights, posted), error, 422)
