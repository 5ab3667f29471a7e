"""Creates a virtual machine, with the form of the page "New virtual machine"."""

from functools import partial
from typing import Any, Literal

from django.http import HttpResponse
from django.views.decorators.debug import sensitive_variables
from pydantic import Field

from clusters.api.acting.impact_values import SentImpact
from clusters.api.caller import ApiRequest
from clusters.api.priorities import NewPriority
from clusters.api.problems import ApiProblem
from clusters.api.reading.finding import find
from clusters.api.routes import route
from clusters.api.schemas import Input
from clusters.api.tasks.form_problems import require_valid
from clusters.api.tasks.form_requests import FORM_ROUTE, ChangeLine, Wanted, request_form
from clusters.domain.commands.setting_values import GB
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from clusters.operations import services
from vms.api.tasks.choices import OFFLINE_ACTIONS, OfflineActionName, amount_text, file_id, spelled_as
from vms.domain import sizing
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.setting_specs import MAX_CPUS, MAX_MEMORY_GB
from vms.domain.vlans import MAX_VLAN
from vms.forms.machine_summary import present_new_machine
from vms.forms.new_machine import MAX_DISK_GB, NewMachineForm, choices_of, defaults
from vms.forms.windows_setup import SETUP_TEXTS
from vms.services import guest_passwords

MAX_MEMORY_MB = MAX_MEMORY_GB * GB
FIELDS = {"memory": "memory_mb", "minimum": "memory_min_mb", "maximum": "memory_max_mb", "size": "size_mb"}
"""By the field of the form: its name here, if that differs."""


class NewMachine(Input):
    name: str = Field(max_length=100)
    memory_mb: int = Field(4 * GB, ge=32, le=MAX_MEMORY_MB, description="At the start.")
    memory_min_mb: int | None = Field(None, ge=32, le=MAX_MEMORY_MB, description="Makes the memory dynamic.")
    memory_max_mb: int | None = Field(None, ge=32, le=MAX_MEMORY_MB, description="Makes the memory dynamic.")
    cpus: int = Field(2, ge=1, le=MAX_CPUS)
    template: str = Field("", max_length=1000, description="The name or path of a template image to copy.")
    file: str = Field("", max_length=1000, description="An existing disk file, instead of a new disk.")
    medium: str = Field("", max_length=1000, description="An ISO file for the DVD drive, with an empty disk.")
    size_mb: int | None = Field(None, ge=1, le=MAX_DISK_GB * GB, description="Of the new disk. Without it: 80 GB.")
    volume: str = Field("", max_length=255, description="For the new disk. Without it: that with most free space.")
    switch: str | None = Field(None, max_length=255, description="Without it: the usual one. Empty: not connected.")
    node: str = Field("", max_length=255, description="Without it: the best possible node.")
    priority: NewPriority = 2000
    offline_action: OfflineActionName = "save"
    firmware: Literal["bios", "uefi"] | None = None
    system: Literal["windows", "other"] = Field("other", description="windows: hardware for which it has drivers.")
    user: str = Field("admin", max_length=32, description="The account that a cloud image creates.")
    ssh_key: str = Field("", max_length=20_000, description="The public SSH key of that account.")
    password: str = Field(
        "",
        max_length=200,
        description="Its password, or the hash from /etc/shadow. Only the hash is stored. With a template and `system` "
        "windows: the password of Administrator, for an answer file.",
        repr=False,
        json_schema_extra={"format": "password", "writeOnly": True},
    )
    computer_name: str = Field("", max_length=100, description="For the answer file of Windows. Without it: `name`.")
    time_zone: str = Field("", max_length=100, description="For the answer file, such as W. Europe Standard Time.")
    locale: str = Field("", max_length=100, description="Such as en-US. Windows then skips region and license terms.")
    ip_address: str = Field("", max_length=100, description="For the answer file: 192.0.2.10/24. Without it: DHCP.")
    gateway: str = Field("", max_length=100, description="For the answer file: the default gateway.")
    dns_servers: list[str] = Field([], max_length=10, description="For the answer file: IP addresses.")
    vlan: int = Field(0, ge=0, le=MAX_VLAN, description="Of the network adapter. 0: none.")
    start: bool = True
    reason: str = Field("", max_length=500)
    impact: SentImpact = ""


@route("POST", "clusters/{cluster}/machines", Scope.ACT, tag="Virtual machines", **FORM_ROUTE)
@sensitive_variables()
def new_machine(request: ApiRequest, cluster: str, body: NewMachine, check: bool = False) -> HttpResponse:
    """Create a virtual machine, with all options."""
    # Newer fields that are unused are left out, so that a request of an older version is recognized.
    unused = (name for name in (*SETUP_TEXTS, "vlan") if not getattr(body, name))
    content = body.model_dump(exclude={"password", *unused})
    return request_form(request, cluster, content, body, check, partial(_wanted, request, cluster, body, check))


def _wanted(request: ApiRequest, slug: str, body: NewMachine, check: bool, state: State) -> Wanted:
    if (name := body.name.strip()).casefold() in sizing.names_in_use(state):
        raise ApiProblem(409, say("name-in-use", name=name, free=sizing.free_name(state, name)), field="name")
    form = NewMachineForm(state, _entered(state, body))
    require_valid(form, lambda field: "password" if field == "admin_password" else FIELDS.get(field, field))
    command = form.command()
    _refuse_ignored(body, command)
    if not check:
        try:
            guest_passwords.keep(request.caller.cluster(slug), command, body.password)
        except services.Refused as refused:
            raise ApiProblem(409, refused.message) from None
    return command, [ChangeLine(label, text) for label, text in present_new_machine(slug, form).facts]


def _refuse_ignored(body: NewMachine, command: CreateMachine) -> None:
    """Raise ApiProblem for a setting of the first start that the machine would not get."""
    if not command.windows and (field := _first_given(body, *SETUP_TEXTS)):
        raise ApiProblem(422, say("answer-file-needs-template"), field=field)
    of_account = ("ssh_key",) if command.windows else ("ssh_key", "password")
    if not command.user and (field := _first_given(body, *of_account)):
        raise ApiProblem(422, say("account-needs-cloud-image"), field=field)


def _first_given(body: NewMachine, *fields: str) -> str:
    return next((name for name in fields if getattr(body, name)), "")


def _entered(state: State, body: NewMachine) -> dict[str, Any]:
    """Return the data of the form. Raises ApiProblem."""
    switches = dict(choices_of(state)["switch"])
    return {
        **body.model_dump(include={"name", "cpus", "priority", "user", "ssh_key", "password", "start", *SETUP_TEXTS}),
        "answer_file": bool(_first_given(body, *SETUP_TEXTS) or (body.password and body.system == "windows")),
        "vlan": body.vlan,
        "admin_password": body.password,
        "dns_servers": ",".join(body.dns_servers),
        **{field: amount_text(getattr(body, name)) for field, name in FIELDS.items()},
        **{field: file_id(state, getattr(body, field), field) for field in ("template", "file", "medium")},
        "source": _source(body).value,
        "dynamic": bool(body.memory_min_mb or body.memory_max_mb),
        "volume": find(state, "disk", body.volume, field="volume").id if body.volume else "",
        "node": find(state, "node", body.node, field="node").id if body.node else "",
        "switch": defaults(state)["switch"] if body.switch is None else spelled_as(body.switch, switches),
        "offline_action": int(OFFLINE_ACTIONS[body.offline_action]),
        "firmware": body.firmware or "",
        "system": "" if body.system == "other" else body.system,
    }


def _source(body: NewMachine) -> DiskSource:
    """Return what the disk is made from. Raises ApiProblem for fields that the page would hide, and the form ignore."""
    excluded: tuple[str, ...]
    if body.file:
        excluded = ("template", "medium", "size_mb", "volume")
    elif body.template:
        excluded = ("medium",)
    else:
        excluded = ()
    if field := _first_given(body, *excluded):
        raise ApiProblem(
            422, say("fields-exclude", field=field, other="file" if body.file else "template"), field=field
        )
    if body.file:
        return DiskSource.EXISTING
    if body.template:
        return DiskSource.TEMPLATE
    return DiskSource.EMPTY
