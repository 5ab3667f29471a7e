"""The URL of a machine's settings: its page with the dialog open. The dialog itself posts to "properties"."""

from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods, require_POST

from clusters.access.permissions import Denied
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.properties.edits import Edit
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.outcomes import request_command
from clusters.views.cluster_access import ClusterAccess
from clusters.views.editing.properties import form_context, show_changes
from clusters.views.frame import UserRequest, cluster_page, cluster_view, render_page
from clusters.views.pages import item_content
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.forms.dialog.own_fields import ACTION
from vms.forms.dialog.page_posts import as_from_dialog
from vms.forms.settings import MachineSettingsForm


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Show the dialog (GET), or request the changes of a form in the released format (POST)."""
    edit = _edit(request, access, key)
    is_unread = edit.own is not None and edit.own.is_unread
    if "waiting" in request.GET:
        return HttpResponse(status=204, headers={} if is_unread else {"HX-Refresh": "true"})
    if request.method != "POST":
        return _show(request, access, edit)
    if is_unread:
        return _show(request, access, edit, status=409)
    access.require_action(ACTION, edit.keys)
    if edit.errors or edit.has_conflict:
        return _show(request, access, edit, status=422)
    try:
        if edit.commands and (refusal := request_command(request, access, edit.commands[0])):
            return _show(request, access, edit, refusal, 409)
    except Denied as denied:
        return _show(request, access, edit, sentence(denied.message, access.names), 403)
    return redirect("role", access.cluster.slug, key)


@require_POST
@cluster_view
def changes(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """List the changes of a form in the released format."""
    access.require_action(ACTION, [Key(Role.kind, key)])
    return show_changes(request, access, _edit(request, access, key))


def _edit(request: UserRequest, access: ClusterAccess, key: str) -> Edit:
    """Return the settings of the machine with what is posted, which is at most one command. Raises Http404."""
    state = state_with_age(access.cluster)
    vm, role = state.find(VirtualMachine, key), state.find(Role, key)
    if vm is None or role is None:
        raise Http404
    has_entries = request.method == "POST" and not unknown_settings(vm)
    posted = as_from_dialog(MachineSettingsForm(state, vm, role), request.POST) if has_entries else QueryDict()
    return Edit(state, [key_of(role)], access.rights, posted)


def _show(request: UserRequest, access: ClusterAccess, edit: Edit, error: str = "", status: int = 200) -> HttpResponse:
    crumbs, content = item_content(request, access, Role.kind, edit.keys[0].id)
    context = content | form_context(access, edit, error)
    return render_page(request, access, "vms/settings/page.html", crumbs, context, status)
