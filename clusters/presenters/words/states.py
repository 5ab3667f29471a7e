"""The displayed states of all objects: shape, tone (colour) and text.

Colour alone never shows a state, because not all users can tell colours apart.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters import models
from clusters.domain.items import Node, Role
from clusters.domain.states import DrainState, NodeState
from clusters.domain.values.role_statuses import RoleStatus

TONES = ("calm", "work", "warn", "unk", "crit")
"""Tones by severity, from 0 (normal) to 4 (critical)."""


@dataclass(frozen=True, slots=True)
class StateMark:
    """A displayed state (template tag `state`). `word` is translated already."""

    shape: str
    tone: str
    word: str


Entry = tuple[str, str, Promise]

ROLE: dict[str, Entry] = {
    RoleStatus.RUNNING: ("running", "calm", lazy("Running")),
    RoleStatus.ONLINE: ("running", "calm", lazy("Running")),
    RoleStatus.OFF: ("off", "calm", pgettext_lazy("power", "Off")),
    RoleStatus.OFFLINE: ("off", "calm", lazy("Stopped")),
    RoleStatus.STOPPED: ("off", "calm", lazy("Stopped")),
    RoleStatus.SAVED: ("saved", "calm", lazy("Saved")),
    RoleStatus.PAUSED: ("maint", "work", lazy("Paused")),
    RoleStatus.STARTING: ("busy", "work", lazy("Starting")),
    RoleStatus.STOPPING: ("busy", "work", lazy("Stopping")),
    RoleStatus.SHUTTING_DOWN: ("busy", "work", lazy("Shutting down")),
    RoleStatus.SAVING: ("busy", "work", lazy("Saving")),
    RoleStatus.RESTORING: ("busy", "work", lazy("Restoring")),
    RoleStatus.PENDING: ("busy", "work", lazy("Pending")),
    RoleStatus.ONLINE_PENDING: ("busy", "work", lazy("Online pending")),
    RoleStatus.OFFLINE_PENDING: ("busy", "work", lazy("Offline pending")),
    RoleStatus.WAITING: ("queued", "work", lazy("Waiting")),
    RoleStatus.LIVE_MIGRATING: ("moving", "work", lazy("Live migrating")),
    RoleStatus.QUICK_MIGRATING: ("moving", "work", lazy("Quick migrating")),
    RoleStatus.MOVING: ("moving", "work", lazy("Moving")),
    RoleStatus.QUEUED: ("queued", "work", lazy("Migration queued")),
    RoleStatus.PARTIAL: ("warn", "warn", lazy("Partially running")),
    RoleStatus.MOVE_BLOCKED: ("warn", "warn", lazy("Move blocked")),
    RoleStatus.APPLICATION_CRITICAL: ("warn", "warn", lazy("Application in VM critical")),
    RoleStatus.UNMONITORED: ("isolated", "warn", lazy("Unmonitored")),
    RoleStatus.UNMANAGED: ("isolated", "warn", lazy("Unmanaged")),
    RoleStatus.LOCKED: ("warn", "warn", lazy("Locked")),
    RoleStatus.ANTI_AFFINITY_CONFLICT: ("warn", "warn", lazy("Offline (anti-affinity conflict)")),
    RoleStatus.PAUSED_CRITICAL: ("crit", "crit", lazy("Paused-critical")),
    RoleStatus.RUNNING_TWICE: ("crit", "crit", lazy("Running on several hosts")),
    RoleStatus.RUNNING_OUTSIDE: ("crit", "crit", lazy("Running outside the cluster")),
    RoleStatus.FAILED: ("crit", "crit", lazy("Failed")),
    RoleStatus.UNKNOWN: ("unknown", "unk", lazy("Unknown")),
}

NODE: dict[str, Entry] = {
    "up": ("running", "calm", lazy("Up")),
    "paused": ("maint", "work", pgettext_lazy("node", "Paused")),
    "draining": ("drain", "work", lazy("Draining")),
    "drain-failed": ("warn", "warn", lazy("Drain stopped")),
    "drained": ("good", "good", lazy("Paused, drained")),
    "joining": ("busy", "work", lazy("Joining")),
    "isolated": ("isolated", "warn", lazy("Isolated")),
    "quarantined": ("warn", "warn", lazy("Quarantined")),
    "down": ("down", "crit", lazy("Down")),
    "unknown": ("unknown", "unk", lazy("Unknown")),
}

DISK: dict[str, Entry] = {
    "online": ("running", "calm", lazy("Online")),
    "offline": ("off", "calm", pgettext_lazy("disk", "Offline")),
    "maintenance": ("maint", "work", lazy("Maintenance mode")),
    "redirected": ("redirect", "warn", lazy("Redirected access")),
    "failed": ("crit", "crit", lazy("Failed")),
    "unknown": ("unknown", "unk", lazy("Unknown")),
}

ACCESS: dict[str, Entry] = {
    "direct": ("running", "calm", lazy("Direct")),
    "fs-redirected": ("redirect", "warn", lazy("File system redirected")),
    "block-redirected": ("redirect", "warn", lazy("Block redirected")),
    "paused": ("maint", "warn", lazy("I/O paused")),
    "unavailable": ("crit", "crit", lazy("No access")),
    "maintenance": ("maint", "work", lazy("Maintenance mode")),
}

NETWORK: dict[str, Entry] = {
    "up": ("running", "calm", lazy("Up")),
    "down": ("down", "crit", lazy("Down")),
    "partitioned": ("warn", "warn", lazy("Partitioned")),
    "unavailable": ("warn", "warn", lazy("Unavailable")),
    "unreachable": ("warn", "warn", lazy("Unreachable")),
    "failed": ("crit", "crit", lazy("Failed")),
    "unknown": ("unknown", "unk", lazy("Unknown")),
}

RESOURCE: dict[str, Entry] = {
    "online": ("running", "calm", lazy("Online")),
    "offline": ("off", "calm", pgettext_lazy("disk", "Offline")),
    "failed": ("crit", "crit", lazy("Failed")),
    "online-pending": ("busy", "work", lazy("Online pending")),
    "offline-pending": ("busy", "work", lazy("Offline pending")),
    "pending": ("busy", "work", lazy("Pending")),
    "unknown": ("unknown", "unk", lazy("Unknown")),
}

OPERATION: dict[str, Entry] = {
    "queued": ("queued", "work", lazy("Requested")),
    "waiting": ("queued", "work", lazy("Queued")),
    "running": ("moving", "work", pgettext_lazy("operation", "Running")),
    "cancelling": ("busy", "work", lazy("Cancelling")),
    "succeeded": ("running", "calm", lazy("Done")),
    "failed": ("crit", "crit", lazy("Failed")),
    "cancelled": ("off", "calm", lazy("Cancelled")),
    "lost": ("unknown", "unk", lazy("No response in time")),
    "unknown": ("unknown", "unk", lazy("Result unknown")),
    "refused": ("warn", "warn", lazy("Refused")),
}

LEVEL: dict[int, Entry] = {
    1: ("running", "calm", lazy("Information")),
    2: ("warn", "warn", lazy("Warning")),
    3: ("crit", "crit", lazy("Error")),
    4: ("crit", "crit", lazy("Critical")),
}

CLUSTER: dict[int, Entry] = {
    0: ("running", "calm", lazy("Normal")),
    1: ("maint", "work", lazy("Planned work")),
    2: ("warn", "warn", lazy("Warning")),
    3: ("unknown", "unk", lazy("Unknown")),
    4: ("crit", "crit", lazy("Critical")),
}


def mark(table: Mapping[Any, Entry], value: Any, figure: str = "", fallback: str = "unk") -> StateMark:
    """Return the mark of a state. An unknown state is shown as it is."""
    if value not in table:
        return StateMark("unknown", fallback, str(value))
    shape, tone, word = table[value]
    return StateMark(shape, tone, f"{word} {figure}".strip())


def is_calm(table: dict[Any, Entry], value: Any) -> bool:
    """Return whether the state needs no attention."""
    return value in table and table[value][1] == "calm"


def role_mark(role: Role | models.Role) -> StateMark:
    """Return the state of a role, or of its virtual machine."""
    waits = role.progress is None or role.status == RoleStatus.QUEUED
    figure = "" if waits else _("%(percent)s %%") % {"percent": role.progress}
    return mark(ROLE, role.status, figure, TONES[min(role.severity, 4)])


def node_word(node: Node | models.Node) -> str:
    """Return the displayed state of a node. A drain comes before a pause, and a failure before a drain."""
    if node.state not in (NodeState.UP, NodeState.PAUSED):
        return node.state
    if node.drain == DrainState.DRAINING:
        return "draining"
    if node.drain == DrainState.FAILED and node.paused:
        return "drain-failed"
    if node.paused:
        return "drained" if node.drain == DrainState.DRAINED else "paused"
    return node.state


def node_mark(node: Node | models.Node) -> StateMark:
    """Return the state of a node, with the progress of a drain."""
    word = node_word(node)
    figure = f"{node.drain_done}/{node.drain_total}" if word == "draining" and node.drain_total else ""
    return mark(NODE, word, figure)


def node_severity(node: Node | models.Node) -> int:
    """Return how bad the state of a node is: 0 (normal) to 4 (critical)."""
    return severity_of_tone(NODE.get(node_word(node), NODE["unknown"])[1])


def severity_of_tone(tone: str) -> int:
    return TONES.index(tone) if tone in TONES else 1


def failed_volumes_text(names: Sequence[str]) -> str:
    """Return the name of a failed volume, or the number of several, for a place with little room."""
    if len(names) == 1:
        return f"{names[0]}: {_('Failed')}"
    return _("%(count)s volumes failed") % {"count": len(names)}
