"""Creates a virtual machine, with the form of the page "New virtual machine"."""

from functools import partial
from typing import Any, Literal

from django.http import HttpResponse
from django.views.decorators.debug import sensitive_variables
from pydantic import Field

from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.finding import find
from clusters.api.routes import route
from clusters.api.schemas import Input
from clusters.api.tasks.form_problems import require_valid
from clusters.api.tasks.form_requests import FORM_ROUTE, ChangeLine, Wanted, request_form
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from vms.api.tasks.choices import OFFLINE_ACTIONS, OfflineActionName, amount_text, file_id, spelled_as
from vms.domain import sizing
from vms.domain.commands import DiskSource
from vms.forms.fields import GB
from vms.forms.machine_summary import present_new_machine
from vms.forms.new_machine import MAX_CPUS, MAX_DISK_GB, MAX_MEMORY_GB, NewMachineForm, choices_of, defaults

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
    priority: int = Field(2000, ge=0, le=3000, description="3000, 2000, 1000, or 0 for no automatic start.")
    offline_action: OfflineActionName = "save"
    firmware: Literal["bios", "uefi"] | None = None
    system: Literal["windows", "other"] = Field("other", description="windows: hardware for which it has drivers.")
    user: str = Field("admin", max_length=32, description="The account that a cloud image creates.")
    ssh_key: str = Field("", max_length=20_000, description="The public SSH key of that account.")
    password: str = Field(
        "",
        max_length=200,
        description="Its password, or the hash from /etc/shadow. Only the hash is stored.",
        json_schema_extra={"format": "password", "writeOnly": True},
    )
    start: bool = True
    reason: str = Field("", max_length=500)


@route("POST", "clusters/{cluster}/machines", Scope.ACT, tag="Virtual machines", **FORM_ROUTE)
@sensitive_variables()
def new_machine(request: ApiRequest, cluster: str, body: NewMachine, check: bool = False) -> HttpResponse:
    """Create a virtual machine, with all options."""
    content = body.model_dump(exclude={"password"})
    return request_form(request, cluster, content, body.reason, check, partial(_wanted, cluster, body))


def _wanted(slug: str, body: NewMachine, state: State) -> Wanted:
    if (name := body.name.strip()).casefold() in sizing.names_in_use(state):
        raise ApiProblem(409, say("name-in-use", name=name, free=sizing.free_name(state, name)), field="name")
    form = NewMachineForm(state, _entered(state, body))
    require_valid(form, lambda field: FIELDS.get(field, field))
    command = form.command()
    if not command.user and (field := "ssh_key" if body.ssh_key else "password" if body.password else ""):
        raise ApiProblem(422, say("account-needs-cloud-image"), field=field)
    return command, [ChangeLine(label, text) for label, text in present_new_machine(slug, form).facts]


def _entered(state: State, body: NewMachine) -> dict[str, Any]:
    """Return the data of the form. Raises ApiProblem."""
    switches = dict(choices_of(state)["switch"])
    return {
        **body.model_dump(include={"name", "cpus", "priority", "user", "ssh_key", "password", "start"}),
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
    excluded = ("template", "medium", "size_mb", "volume") if body.file else ("medium",) if body.template else ()
    if field := next((name for name in excluded if getattr(body, name)), ""):
        raise ApiProblem(
            422, say("fields-exclude", field=field, other="file" if body.file else "template"), field=field
        )
    return DiskSource.EXISTING if body.file else DiskSource.TEMPLATE if body.template else DiskSource.EMPTY
