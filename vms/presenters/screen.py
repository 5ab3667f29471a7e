"""The screen of a virtual machine: what its page shows while there is no picture, or if it is simulated."""

from dataclasses import dataclass

from django.urls import reverse
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters import models
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Group
from clusters.domain.actions.permits import Rights
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.values.traits import Trait
from clusters.presenters.actions.links import action_url
from clusters.presenters.actions.pages import ObjectPage
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.actions.effects import is_machine
from vms.domain.items import Power, VirtualMachine
from vms.domain.screens import OpenScreen, refusal
from vms.presenters.simulated_screen import SimulatedScreen, simulated_screen

DARK = frozenset({Power.OFF, Power.SAVED})
TITLES = {
    Power.OFF: lazy("%(name)s is off"), Power.SAVED: lazy("%(name)s is saved"),
    Power.PAUSED: lazy("%(name)s is paused"), Power.PAUSED_CRITICAL: lazy("%(name)s is paused"),
}  # fmt: skip
"""Why the screen is dark, or shows a picture that does not change."""


@dataclass(frozen=True, slots=True)
class Screen:
    """The content of `vms/screen/_machine.html`. `state` is on, off, simulated or refused."""

    name: str
    state: str
    node: str
    note: str  # where the machine is running, for a page that has lost its connection
    moving: str = ""  # where it is moving to
    title: str = ""  # why there is no picture
    start: str = ""  # URL of the dialog that starts it
    start_refusal: str = ""
    picture: SimulatedScreen | None = None
    is_dark: bool = False


def present_screen(cluster: models.Cluster, role_id: str, rights: Rights) -> Screen | None:
    """Return what the page shows of the machine to such users, or None if it no longer exists."""
    state = state_of(cluster)
    key = Key("role", role_id)
    role = state.find(Role, role_id)
    machine = state.find(VirtualMachine, role_id)
    if role is None or machine is None:
        return None
    names = names_of(state)
    if reason := refusal(state, role_id, rights):
        return Screen(role.name, "refused", names.get(machine.owner, ""), "", title=sentence(reason, names))
    moving = _("Moving to %(node)s. The picture follows.") % {"node": names.get(role.target, "")} if role.target else ""
    node = names.get(machine.owner, machine.owner)
    is_dark = machine.power in DARK
    start = registry.check_action(registry.ACTIONS["start-role"], state, [key], rights)
    is_simulated = Trait.SIMULATED in state.cluster.traits
    if is_simulated:
        screen_state = "simulated"
    elif is_dark:
        screen_state = "off"
    else:
        screen_state = "on"
    return Screen(
        name=role.name,
        state=screen_state,
        node=node,
        note=moving or _note(role, machine.power, node),
        moving=moving,
        title=str(TITLES.get(machine.power, "")) % {"name": role.name} if is_dark or is_simulated else "",
        start=action_url(start.action, cluster.slug, [key]) if is_dark and start.accepts else "",
        start_refusal=sentence(start.refusal, names) if is_dark else "",
        picture=simulated_screen(state, machine) if is_simulated else None,
        is_dark=is_dark,
    )


def _note(role: Role, power: Power, node: str) -> str:
    text = _("%(name)s is still running on %(node)s.") if power is Power.RUNNING else _("%(name)s is on %(node)s.")
    return text % {"name": role.name, "node": node}


SCREEN_PAGE = ObjectPage(
    name=OpenScreen.name,
    label=format_lazy("{}…", lazy("Connect")),
    icon="device-desktop",
    applies=is_machine,
    refusal=lambda state, key, rights: refusal(state, key.id, rights),
    url=lambda slug, key: reverse("machine-screen", args=[slug, key.id]),
    group=Group.POWER,
    place=0,
)
