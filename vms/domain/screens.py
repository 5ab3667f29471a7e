"""Decides who may see the screen of a virtual machine, and when it has a small picture."""

from typing import ClassVar

from clusters.domain.actions import permits
from clusters.domain.actions.permits import Rights
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.items import Power, VirtualMachine

PICTURE_SIZE = (320, 240)  # at most
PICTURE_REFUSALS = {
    Power.RUNNING: NOTHING,
    Power.OFF: say("picture-off"),
    Power.SAVED: say("picture-saved"),
    Power.PAUSED: say("picture-paused"),
    Power.PAUSED_CRITICAL: say("picture-paused"),
    Power.UNKNOWN: say("picture-state-unknown"),
}


class OpenScreen:
    """Represents the connection to a screen in the limits of a cluster. It is no command, because nothing changes."""

    name: ClassVar[str] = permits.SCREEN


def refusal(state: State, role: str, rights: Rights) -> Message:
    """Return why a user cannot open the screen of this machine, or NOTHING. Users who see a screen can also type."""
    key = Key("role", role)
    return permits.refusal(rights, OpenScreen.name, state, key) or Refusals(state).reason(OpenScreen, key) or NOTHING


def picture_refusal(machine: VirtualMachine) -> Message:
    """Return why the machine has no small picture of its screen now, or NOTHING."""
    return PICTURE_REFUSALS.get(machine.power, say("picture-not-running"))


def picture_disturbs_viewers(state: State) -> bool:
    """Return whether a picture would disturb an open VM console. When any viewer leaves, QEMU releases the keys that
    the others hold, such as Shift in the middle of a password."""
    return Trait.WINDOWS not in state.cluster.traits


def screen_version(machine: VirtualMachine) -> str:
    """Return a text that changes when an earlier picture of the machine is no longer current."""
    return f"{machine.uuid} {machine.owner} {machine.heartbeat} {machine.started_at}"
