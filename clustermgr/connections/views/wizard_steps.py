"""The steps of the wizard that adds a cluster or changes its connection, and the page around each of them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django_stubs_ext import StrPromise

from clustermgr.connections.forms import windows as windows_forms
from clustermgr.connections.forms import windows_members
from clustermgr.connections.forms import wizard as forms
from clustermgr.connections.presenters import connection
from clustermgr.connections.services import registration
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.node_script import node_script
from clustermgr.connections.services.windows import members, passwords
from clusters.credentials import of_clusters as credentials
from clusters.views.frame import Crumb, UserRequest, themes

SECRET_FIELDS = ("private_key", "passphrase", "password")


@dataclass(frozen=True, slots=True)
class WizardStep:
    """A page of the wizard. Steps without a form have a view of their own. Later steps need `is_done`."""

    name: str
    title: StrPromise
    form: type[forms.StepForm] | None
    is_done: Callable[[WizardDraft], object] = lambda draft: True


def _has_login(draft: WizardDraft) -> bool:
    return any(draft.options.get(name) for name in ("credential", "agent", "key_file"))


def _has_responded(draft: WizardDraft) -> bool:
    contact = members.contacts(draft).get(members.first_name(draft))
    return bool(draft.membership or (contact and not contact.error))


def _is_trusted(draft: WizardDraft) -> bool:
    return bool(draft.membership) or not members.unconfirmed(draft)


def _has_logged_on(draft: WizardDraft) -> bool:
    return bool(draft.membership) and not passwords.password_error(draft)


KIND = WizardStep("kind", lazy("Type"), forms.KindForm, lambda draft: draft.backend)
NAME = WizardStep("name", lazy("Name"), forms.NameForm, lambda draft: draft.slug)
TESTS = WizardStep("tests", lazy("Tests"), None)  # without them, the last step asks for a confirmation
SSH = (
    WizardStep("nodes", lazy("Nodes"), forms.NodesForm, WizardDraft.nodes),
    WizardStep("key", lazy("Credentials"), forms.KeyForm, _has_login),
    WizardStep("way", lazy("Connection"), forms.JumpForm),
    WizardStep("host-keys", lazy("Host keys"), None, lambda draft: not draft.hosts_to_confirm()),
    TESTS,
    WizardStep("finish", lazy("Finish"), forms.FinishForm),
)
NODE = WizardStep("node", lazy("Node"), windows_forms.NodeForm, _has_responded)
CERTIFICATE = WizardStep("certificate", lazy("Certificate"), windows_forms.CertificateForm, _is_trusted)
ACCESS = WizardStep("access", lazy("Access"), windows_forms.AccessForm, _has_logged_on)
MEMBERS = WizardStep("members", lazy("Members"), windows_members.MembersForm)

STEPS = {
    forms.SIMULATOR: (KIND, NAME, WizardStep("size", lazy("Version and size"), forms.SizeForm)),
    forms.PACEMAKER: (KIND, NAME, *SSH),
    forms.WINDOWS: (
        KIND, NODE, CERTIFICATE, ACCESS, MEMBERS, TESTS, WizardStep("finish", lazy("Finish"), windows_members.AddForm),
    ),
}  # fmt: skip
"""By backend: the steps that add a cluster."""

CHANGING_STEPS = {
    forms.SIMULATOR: STEPS[forms.SIMULATOR][2:],
    forms.PACEMAKER: SSH,
    # Access follows Members, because the password must be entered again for a new address.
    forms.WINDOWS: (
        WizardStep("protocol", lazy("Protocol"), windows_forms.ProtocolForm), MEMBERS, ACCESS, TESTS,
        WizardStep("finish", lazy("Finish"), windows_members.ChangeForm),
    ),
}  # fmt: skip
"""By backend: the steps that change the connection of a cluster."""


def steps(draft: WizardDraft) -> tuple[WizardStep, ...]:
    """Return the steps of this draft in order."""
    return (CHANGING_STEPS if draft.changes else STEPS).get(draft.backend or forms.PRESELECTED, ())


def step_url(step: WizardStep) -> str:
    """Return the address of a step."""
    return reverse("add") if step is KIND else reverse("add-step", args=[step.name])


def missing_step(draft: WizardDraft, at: WizardStep) -> WizardStep | None:
    """Return the first step that has to be completed before this one."""
    order = steps(draft)
    return next((earlier for earlier in order[: order.index(at)] if not earlier.is_done(draft)), None)


def step_after(draft: WizardDraft, at: WizardStep) -> WizardStep:
    order = steps(draft)
    return order[order.index(at) + 1]


def render_step(
    request: UserRequest,
    draft: WizardDraft,
    at: WizardStep,
    form: forms.StepForm | None = None,
    status: int = 200,
    extra: Mapping[str, Any] | None = None,
) -> HttpResponse:
    """Return the page of a step."""
    order = steps(draft)
    is_windows = draft.backend == forms.WINDOWS and at is not KIND
    place = order.index(at)
    adding = _("Add a Windows cluster") if is_windows else _("Add cluster")
    title = _("Change the connection of %(name)s") % {"name": draft.name} if draft.changes else adding
    leave = reverse("connection", args=[draft.changes]) if draft.changes else reverse("start")
    context = {
        "crumbs": (Crumb(_("All clusters"), reverse("start")), Crumb(title)),
        "themes": themes(),
        "title": title,
        "step": at,
        "steps": [(listed, step_url(listed), number < place) for number, listed in enumerate(order)],
        "draft": draft,
        "form": form,
        "values": {name: form[name].value() for name in form.fields if name not in SECRET_FIELDS} if form else {},
        "back": step_url(order[place - 1]) if place else leave,
        "exit": leave,
        "address": step_url(at),
        "passed": draft.is_unchanged() or registration.passed(draft.findings()),
        **({} if is_windows else _ssh_keys(draft)),
        **(form.shown() if form else {}),
        **(extra or {}),
    }
    folder = "connections/windows" if is_windows else "connections"
    return render(request, f"{folder}/{at.name.replace('-', '')}.html", context, status=status)


def _ssh_keys(draft: WizardDraft) -> dict[str, Any]:
    public = draft.public.get(credentials.KEY, ("", "")) if draft.options.get("credential") else ("", "")
    account = draft.options.get("user")
    return {
        "public": public,
        "node_script": node_script(account, public[0]) if account else "",
        "has_key": forms.has_key(draft),
        "jump_key": draft.public.get(credentials.JUMP_KEY, ("", "")),
        "unconfirmed_warning": connection.unconfirmed_warning(draft.unconfirmed()),
    }
