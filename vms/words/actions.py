"""Texts of virtual machines, in Microsoft's terms."""

from collections.abc import Sequence

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.actions.current_values import Read
from clusters.presenters.words import states
from clusters.presenters.words.action_texts import ChoiceText, QuestionText
from clusters.presenters.words.fields import state_from, text_from
from vms.domain.actions import settings
from vms.domain.items import VirtualMachine


def _machine_field(field: str) -> Read:
    """Return the function that reads a field of the virtual machine. Its actions are for its role."""
    return lambda state, key: getattr(state.find(VirtualMachine, key.id), field, None)


OFFLINE_ACTIONS: dict[int, Promise] = {
    1: lazy("Save"), 2: lazy("Shut down"), 3: lazy("Shut down (forced)"), 0: lazy("Turn off"),
}  # fmt: skip

HEARTBEATS: dict[str, Promise] = {
    "ok": lazy("OK"),
    "ok-applications-healthy": lazy("OK (applications healthy)"),
    "application-critical": lazy("Application critical"),
    "no-contact": lazy("No contact"),
    "lost": lazy("Lost communication"),
    "none": lazy("not running"),
}

MIGRATIONS: dict[int, Promise] = {
    0: lazy("No migration"), 1: lazy("Preparing"), 2: lazy("Copying memory"), 3: lazy("Switching to the other node"),
    4: lazy("Cancelled"), 5: lazy("Failed"),
}  # fmt: skip

SETTINGS: dict[str, Promise] = {
    "memory_mb": lazy("memory (MB)"), "cpus": lazy("processors"), "disk": lazy("disk"), "network": lazy("network"),
}  # fmt: skip

QUESTIONS = {
    "config": QuestionText(
        lazy("Virtual machine"),
        none=lazy("The path of its libvirt XML file, on storage that all nodes reach."),
        description="A machine from the list unclustered-machines, or the path of its libvirt XML file",
    ),
    "action": QuestionText(lazy("Cluster-controlled offline action")),
    "memory_mb": QuestionText(lazy("Memory (MB)")),
    "cpus": QuestionText(lazy("Virtual processors")),
    "monitor_heartbeat": QuestionText(lazy("Enable heartbeat monitoring for the virtual machine")),
    "monitor_applications": QuestionText(lazy("Enable automatic recovery for application health monitoring")),
    "protected_network": QuestionText(lazy("Protected network")),
}
_OFFLINE_HINTS = {
    1: lazy("The memory is saved to disk and restored later."),
    2: lazy("The guest shuts down normally. If it is locked or does not finish in time, it is turned off."),
    3: lazy("The guest shuts down without waiting for applications. Unsaved work is lost."),
    0: lazy("The power is cut without warning the guest. Data may be lost."),
}
CHOICES = {
    ("action", str(action)): ChoiceText(label, _OFFLINE_HINTS[action]) for action, label in OFFLINE_ACTIONS.items()
}


def _is_hardware_unread(state: State, key: Key) -> bool:
    machine = state.find(VirtualMachine, key.id)
    return machine is not None and not machine.is_hardware_known


def _monitored_services(state: State, key: Key) -> Sequence[tuple[str, str]]:
    machine = state.find(VirtualMachine, key.id)
    return [(name, name) for name in machine.monitored_services] if machine else []


_FIELDS_OF_ACTIONS = {
    "set-machine": settings.SETTINGS,
    "change-outside": settings.SETTINGS,
    "set-monitoring": settings.MONITORING,
}
READS = {
    ("set-offline-action", "action"): _machine_field("offline_action"),
    **{(name, field): _machine_field(field) for name, fields in _FIELDS_OF_ACTIONS.items() for field in fields},
}
UNREAD = {("set-monitoring", "protected_network"): _is_hardware_unread}
KNOWN = {("break-guest-service", "service"): _monitored_services}
VALUES = {
    ("vm", "power"): state_from(states.ROLE),
    ("vm", "offline_action"): text_from(OFFLINE_ACTIONS),
    ("vm", "heartbeat"): text_from(HEARTBEATS),
    ("vm", "migration"): text_from(MIGRATIONS),
    ("guest-service", "state"): state_from(states.RESOURCE),
}
