"""The page "New virtual machine"."""

from dataclasses import replace
from urllib.parse import urlencode
from uuid import uuid4

from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from clusters.domain.actions.definition import Tier
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.requests.form_tokens import form_token
from clusters.ledger import notify
from clusters.operations import services
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.as_command import commands_context
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page
from clusters.views.login_required import is_script_request
from vms.domain import sizing
from vms.forms.machine_summary import NewMachine, present_new_machine
from vms.forms.new_machine import NewMachineForm, file_lists
from vms.presenters.creation import present_creation
from vms.presenters.unfinished_machines import unfinished_machines
from vms.services import guest_passwords


@sensitive_post_parameters()
@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the form or the progress of its request (GET), or request the machine (POST)."""
    if request.method != "POST" and "operation" in request.GET:
        return _show_progress(request, access)
    if request.method != "POST":
        node = access.state.find(Node, request.GET.get("node", ""))
        form = NewMachineForm(state_with_age(access.cluster))
        form.initial["node"] = node.id if node else ""
        if (form.is_windows or form.is_libvirt) and not is_script_request(request):
            notify.role_opened(access.cluster.pk, "")  # lists the files again; the page follows live
        return _show(request, access, form)
    access.require_operator()
    form = NewMachineForm(state_with_age(access.cluster), request.POST)
    if not form.is_valid():
        return _show(request, access, form, status=422)
    command = form.command()
    if shown := access.state.find(Node, request.POST.get("shown_node", "")):
        command = replace(command, shown_node=shown.id)
    token = form_token(request.POST.get("token", ""))[:40]
    try:
        if not access.cluster.operations.filter(token=token).exists():  # otherwise this is a second click
            guest_passwords.keep(access.cluster, command, form.cleaned_data["admin_password"])
        operation = services.request(access.cluster, command, access.user, token=token)
    except services.Refused as refused:
        form.add_error(None, sentence(refused.message, access.names))
        return _show(request, access, form, status=409)
    return redirect(f"{reverse('new-machine', args=[access.cluster.slug])}?{urlencode({'operation': operation.key})}")


@sensitive_post_parameters()
@require_POST
@cluster_view
def summary(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return what the page shows beside the form, for the values that are entered now."""
    access.require_operator()
    form = NewMachineForm(state_with_age(access.cluster), request.POST)
    new = present_new_machine(access.cluster.slug, form)
    if not request.POST.get("name", "").strip():
        form.errors.pop("name", None)  # not entered yet, and no mistake: the page says "Enter a name."
    context = {"cluster": access.cluster, "form": form, "new": new, "is_update": True}
    return render(request, "vms/new/newupdate.html", context | _commands(request, access, new))


def _show_progress(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    creation = present_creation(access.cluster, request.GET["operation"])
    if creation is None:
        raise Http404
    if creation.next_href:
        return redirect(creation.next_href)
    return render_page(request, access, "vms/new/creation.html", _crumbs(access), {"creation": creation})


def _crumbs(access: ClusterAccess) -> tuple[Crumb, ...]:
    return Crumb(_("Roles"), reverse("roles", args=[access.cluster.slug])), Crumb(_("New virtual machine"))


def _show(request: UserRequest, access: ClusterAccess, form: NewMachineForm, status: int = 200) -> HttpResponse:
    shown = form if form.is_bound else NewMachineForm(form.state, {**form.initial, "name": ""})
    new = present_new_machine(access.cluster.slug, shown)
    context = {
        "form": form,
        "new": new,
        "folders": ", ".join(sorted(volume.path for volume in sizing.shared_volumes(access.state))),
        "file_lists": file_lists(form.state),
        **_commands(request, access, new),
        "unfinished": unfinished_machines(access.cluster.slug, access.state) if form.is_windows else (),
        "without_volume": "" if sizing.shared_volumes(access.state) else sentence(say("no-shared-volume")),
        "token": request.POST.get("token", "")[:40] or uuid4().hex,
        "may_create": access.tier >= Tier.OPERATOR,
    }
    return render_page(request, access, "vms/new/newmachine.html", _crumbs(access), context, status)


def _commands(request: UserRequest, access: ClusterAccess, new: NewMachine) -> dict[str, object]:
    """Return what "Show as command" needs."""
    note = ""
    if new.call and new.call.secrets:
        note = _("ccon asks for the password. Add it to the other commands yourself, as the field password.")
    return commands_context(request, access, [new.call] if new.call else [], note)
