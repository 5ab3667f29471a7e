"""The page with the settings of a virtual machine. All changes are applied together, with one command."""

from uuid import uuid4

from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from clusters.access.permissions import Denied
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.requests.form_tokens import form_token
from clusters.ledger import notify
from clusters.operations import services
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.words import states
from clusters.presenters.words.sentences import sentence
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page
from clusters.views.visit import Visit
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.domain.windows_settings import is_real_windows
from vms.forms.hardware_rows import adapter_rows, boot_rows, disk_rows
from vms.forms.known_settings import known_settings
from vms.forms.settings import SEEN, MachineSettingsForm
from vms.forms.settings_changes import command, fields_with_messages, present_changes
from vms.forms.settings_sections import sections
from vms.words.hardware import FIRMWARE, SECURE_BOOT

ACTION = "configure-machine"


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, visit: Visit, key: str) -> HttpResponse:
    """Show the settings (GET), or request the changes (POST)."""
    vm, role = _machine(visit, key)
    if "waiting" in request.GET:  # the page without a form asks whether the settings have been read
        return HttpResponse(status=204, headers={} if unknown_settings(vm) else {"HX-Refresh": "true"})
    if request.method == "GET" and is_real_windows(visit.state):
        notify.role_opened(visit.cluster.pk, key)
    if unknown_settings(vm):
        return _show_known(request, visit, vm, role)
    if request.method != "POST":
        return _show(request, visit, _form(visit, key))
    visit.require_action(ACTION, [Key(Role.kind, key)])
    form = _form(visit, key, request.POST)
    if not form.is_valid():
        return _show(request, visit, form, status=422)
    if present_changes(form).count:
        try:
            services.request(
                visit.cluster, command(form), visit.user, token=form_token(request.POST.get("token", ""))[:40]
            )
        except (services.Refused, Denied) as refused:
            form.add_error(None, sentence(refused.message, visit.names))
            return _show(request, visit, form, status=403 if isinstance(refused, Denied) else 409)
    return redirect("role", visit.cluster.slug, key)


@require_POST
@cluster_view
def changes(request: UserRequest, visit: Visit, key: str) -> HttpResponse:
    """Return the summary of the changes that are entered now."""
    visit.require_action(ACTION, [Key(Role.kind, key)])
    form = _form(visit, key, request.POST)
    context = {
        "cluster": visit.cluster,
        "form": form,
        "changes": present_changes(form),
        "fields": fields_with_messages(form),
        "is_update": True,
    }
    return render(request, "vms/changesupdate.html", context)


def _machine(visit: Visit, key: str) -> tuple[VirtualMachine, Role]:
    """Return a machine and its role. Raises Http404."""
    vm = visit.state.find(VirtualMachine, key)
    role = visit.state.find(Role, key)
    if vm is None or role is None:
        raise Http404
    return vm, role


def _form(visit: Visit, key: str, data: QueryDict | None = None) -> MachineSettingsForm:
    """Return the form of a machine. Raises Http404, also if there is no form because settings are unknown."""
    vm, role = _machine(visit, key)
    if unknown_settings(vm):
        raise Http404
    return MachineSettingsForm(state_with_age(visit.cluster), vm, role, data)


def _crumbs(visit: Visit, vm: VirtualMachine) -> tuple[Crumb, ...]:
    machine = Crumb(vm.name, reverse("role", args=[visit.cluster.slug, vm.id]))
    return Crumb(_("Roles"), reverse("roles", args=[visit.cluster.slug])), machine, Crumb(_("Settings"))


def _show_known(request: UserRequest, visit: Visit, vm: VirtualMachine, role: Role) -> HttpResponse:
    """Show the settings without a form, whose fields would have to invent values."""
    context = {"vm": vm, "settings": known_settings(visit.state, vm, role)}
    status = 409 if request.method == "POST" else 200
    return render_page(request, visit, "vms/knownsettings.html", _crumbs(visit, vm), context, status)


def _show(request: UserRequest, visit: Visit, form: MachineSettingsForm, status: int = 200) -> HttpResponse:
    denied = visit.action_refusal(ACTION, Key(Role.kind, form.role.id))
    context = {
        "form": form,
        "vm": form.vm,
        "mark": states.role_mark(form.role),
        "owner": visit.names.get(form.role.owner, form.role.owner),
        "disks": disk_rows(form),
        "adapters": adapter_rows(form),
        "boot": boot_rows(form),
        "sections": sections(form),
        "firmware": FIRMWARE[form.vm.firmware],
        "secure_boot": SECURE_BOOT[form.vm.secure_boot] if form.vm.secure_boot else "",
        # A value that was reported as changed by somebody else may now be replaced.
        "seen": [(SEEN + name, form.stored[name] if name in form.errors else text) for name, text in form.seen.items()],
        "seen_devices": [(SEEN + name, text) for name, text in form.seen_devices.items()],
        "changes": present_changes(form) if form.is_bound else None,
        "token": uuid4().hex,
        "may_change": not denied,
        "refusal": sentence(Refusals(visit.state).everything or (denied if visit.has_actions else None), visit.names),
    }
    return render_page(request, visit, "vms/settings.html", _crumbs(visit, form.vm), context, status)
