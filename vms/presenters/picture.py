"""The place of the small picture in the details of a machine. The browser requests the picture itself."""

from dataclasses import dataclass

from django.conf import settings
from django.urls import reverse

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Tier
from clusters.domain.keys import Key
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import moment_of
from clusters.presenters.details.details import TabSubject
from clusters.presenters.words.sentences import sentence
from vms.domain.items import VirtualMachine
from vms.domain.screens import picture_refusal, refusal, screen_version
from vms.presenters.screen import DARK


@dataclass(frozen=True, slots=True)
class Picture:
    """The content of `vms/screen/_picture.html`. It is the same for all users."""

    role: str
    name: str
    href: str = ""  # of the VM console
    source: str = ""  # URL of the picture
    version: str = ""  # changes when the screen has probably changed
    reason: str = ""  # why there is no picture
    start: str = ""  # URL of the dialog that starts the machine


def present_picture(subject: TabSubject) -> Picture | None:
    """Return the place of the picture, or None if no user gets one."""
    state = subject.state
    machine = state.find(VirtualMachine, subject.id)
    if machine is None or not settings.SCREEN_PICTURES or moment_of(subject.cluster):
        return None
    if refusal(state, subject.id, Tier.OPERATOR):
        return None
    if reason := picture_refusal(machine):
        start = _start_url(subject) if machine.power in DARK else ""
        return Picture(subject.id, subject.item.name, reason=sentence(reason, subject.names), start=start)
    return Picture(
        role=subject.id,
        name=subject.item.name,
        href=reverse("machine-screen", args=[subject.slug, subject.id]),
        source=reverse("machine-screen-picture", args=[subject.slug, subject.id]),
        version=screen_version(machine),
    )


def _start_url(subject: TabSubject) -> str:
    keys = [Key("role", subject.id)]
    start = registry.check_action(registry.ACTIONS["start-role"], subject.state, keys, Tier.OPERATOR)
    return action_url(start.action, subject.slug, keys) if start.accepts else ""
