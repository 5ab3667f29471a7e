"""Reads and changes the settings of a virtual machine."""

from functools import partial

from django.http import HttpResponse

from clusters.access import permissions
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.finding import find
from clusters.api.routes import route
from clusters.api.schemas import json_response
from clusters.api.tasks.form_problems import require_valid
from clusters.api.tasks.form_requests import FORM_ROUTE, ChangeLine, Wanted, request_form
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from clusters.ledger import notify
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from vms.api.tasks.settings_body import ChangedSettings
from vms.api.tasks.settings_form import filled_form, name_in_api
from vms.api.tasks.settings_values import MachineSettings, describe_settings
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.domain.windows.windows_settings import is_real_windows
from vms.forms.settings_changes import command, present_changes

PATH = "clusters/{cluster}/machines/{key:machine}/settings"
TAG = "Virtual machines"
RETRY_SECONDS = 5


@route("GET", PATH, Scope.READ, response=MachineSettings, tag=TAG)
def get_machine_settings(request: ApiRequest, cluster: str, machine: str) -> HttpResponse:
    """Show the settings of a virtual machine."""
    found = request.caller.cluster(cluster)
    state = state_of(found)
    return json_response(describe_settings(state, *_machine(found, state, machine)))


@route("PATCH", PATH, Scope.ACT, tag=TAG, accepts_limits=True, **FORM_ROUTE)
def change_machine_settings(
    request: ApiRequest, cluster: str, machine: str, body: ChangedSettings, check: bool = False
) -> HttpResponse:
    """Change settings of a virtual machine.

    All changes are one operation. If nothing differs, nothing is requested, and `changed` is false.
    """
    found = request.caller.cluster(cluster)
    if request.caller.is_limited(found):
        state = state_of(found)
        key = Key(Role.kind, find(state, VirtualMachine.kind, machine).id)
        permissions.require_action(request.caller.audience, found, "configure-machine", state, [key])
    wanted = partial(_wanted, found, machine, body)
    return request_form(request, cluster, body.model_dump(), body, check, wanted)


def _machine(cluster: Cluster, state: State, name: str) -> tuple[VirtualMachine, Role]:
    """Return a machine and its role. As when its page is opened, Windows then reads it again. Raises ApiProblem."""
    vm = find(state, VirtualMachine.kind, name)
    role = state.find(Role, vm.id)
    if role is None or not isinstance(vm, VirtualMachine):
        raise ApiProblem(404, say("not-found"))
    if is_real_windows(state):
        notify.role_opened(cluster.pk, vm.id, asks_guest=True)  # the settings contain the monitored services
    return vm, role


def _wanted(cluster: Cluster, name: str, body: ChangedSettings, state: State) -> Wanted:
    vm, role = _machine(cluster, state, name)
    if unknown_settings(vm):
        raise ApiProblem(409, say("machine-settings-not-read", name=vm.name), retry_seconds=RETRY_SECONDS)
    form = filled_form(state, vm, role, body)
    require_valid(form, name_in_api)
    lines = [ChangeLine(change.label, change.text, change.waits) for change in present_changes(form)]
    return command(form) if lines else Key(Role.kind, role.id), lines
