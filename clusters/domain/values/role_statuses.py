"""The statuses of roles, and what each means. A status says more than `RoleState`, such as how a role moves."""

from dataclasses import dataclass
from enum import StrEnum

NORMAL, CHANGING, WARNING, UNKNOWN, CRITICAL = range(5)
"""Severity of a status. An object is at least as severe as its worst part.

Unknown is worse than a warning, because an unknown state may hide a critical one."""


class RoleStatus(StrEnum):
    """The values are stored. `Role.status` is a text, because a later version may have stored another one."""

    RUNNING = "running"
    ONLINE = "online"
    STOPPED = "stopped"
    OFFLINE = "offline"
    OFF = "off"
    SAVED = "saved"
    STARTING = "starting"
    STOPPING = "stopping"
    SHUTTING_DOWN = "shutting-down"
    SAVING = "saving"
    RESTORING = "restoring"
    PAUSED = "paused"
    PENDING = "pending"
    ONLINE_PENDING = "online-pending"
    OFFLINE_PENDING = "offline-pending"
    QUEUED = "queued"  # for a live migration
    LIVE_MIGRATING = "live-migrating"
    QUICK_MIGRATING = "quick-migrating"
    MOVING = "moving"
    PARTIAL = "partial"
    MOVE_BLOCKED = "move-blocked"  # its live migration failed
    APPLICATION_CRITICAL = "application-critical"
    UNMONITORED = "unmonitored"  # running on a node that the cluster cannot reach
    UNMANAGED = "unmanaged"
    LOCKED = "locked"
    WAITING = "waiting"
    ANTI_AFFINITY_CONFLICT = "anti-affinity-conflict"
    UNKNOWN = "unknown"
    FAILED = "failed"
    PAUSED_CRITICAL = "paused-critical"
    RUNNING_TWICE = "running-twice"  # a virtual machine, on several hosts
    RUNNING_OUTSIDE = "running-outside"  # a virtual machine, on a host where the cluster does not run it


@dataclass(frozen=True, slots=True)
class Meaning:
    """What a status says about its role."""

    severity: int
    is_connected: bool = False  # clients stay connected, and the role is not on its way
    is_moving: bool = False  # a planned move is in progress, or queued
    is_live: bool = False  # that move is a live migration
    is_waiting: bool = False  # the role should run, but no node can take it yet
    is_misplaced: bool = False  # the machine runs where it must not
    is_lasting: bool = False  # the role stays like this until something happens


MEANINGS: dict[str, Meaning] = {
    RoleStatus.RUNNING: Meaning(NORMAL, is_connected=True, is_lasting=True),
    RoleStatus.ONLINE: Meaning(NORMAL, is_connected=True, is_lasting=True),
    RoleStatus.STOPPED: Meaning(NORMAL, is_lasting=True),
    RoleStatus.OFFLINE: Meaning(NORMAL, is_lasting=True),
    RoleStatus.OFF: Meaning(NORMAL, is_lasting=True),
    RoleStatus.SAVED: Meaning(NORMAL, is_lasting=True),
    RoleStatus.STARTING: Meaning(CHANGING),
    RoleStatus.STOPPING: Meaning(CHANGING),
    RoleStatus.SHUTTING_DOWN: Meaning(CHANGING),
    RoleStatus.SAVING: Meaning(CHANGING),
    RoleStatus.RESTORING: Meaning(CHANGING),
    RoleStatus.PAUSED: Meaning(CHANGING, is_lasting=True),
    RoleStatus.PENDING: Meaning(CHANGING),
    RoleStatus.ONLINE_PENDING: Meaning(CHANGING),
    RoleStatus.OFFLINE_PENDING: Meaning(CHANGING),
    RoleStatus.QUEUED: Meaning(CHANGING, is_connected=True, is_moving=True, is_live=True),
    RoleStatus.LIVE_MIGRATING: Meaning(CHANGING, is_moving=True, is_live=True),
    RoleStatus.QUICK_MIGRATING: Meaning(CHANGING, is_moving=True),
    RoleStatus.MOVING: Meaning(CHANGING, is_moving=True),
    RoleStatus.PARTIAL: Meaning(WARNING, is_lasting=True),
    RoleStatus.MOVE_BLOCKED: Meaning(WARNING, is_connected=True, is_lasting=True),
    RoleStatus.APPLICATION_CRITICAL: Meaning(WARNING, is_connected=True),
    RoleStatus.UNMONITORED: Meaning(WARNING, is_connected=True),
    RoleStatus.UNMANAGED: Meaning(WARNING, is_lasting=True),
    RoleStatus.LOCKED: Meaning(WARNING, is_connected=True, is_lasting=True),
    RoleStatus.WAITING: Meaning(WARNING, is_waiting=True, is_lasting=True),
    RoleStatus.ANTI_AFFINITY_CONFLICT: Meaning(WARNING, is_waiting=True, is_lasting=True),
    RoleStatus.UNKNOWN: Meaning(UNKNOWN),
    RoleStatus.FAILED: Meaning(CRITICAL, is_lasting=True),
    RoleStatus.PAUSED_CRITICAL: Meaning(CRITICAL, is_lasting=True),
    RoleStatus.RUNNING_TWICE: Meaning(CRITICAL, is_misplaced=True, is_lasting=True),
    RoleStatus.RUNNING_OUTSIDE: Meaning(CRITICAL, is_misplaced=True, is_lasting=True),
}

CONNECTED_STATUSES = frozenset(status for status, meaning in MEANINGS.items() if meaning.is_connected)
MOVING_STATUSES = frozenset(status for status, meaning in MEANINGS.items() if meaning.is_moving)
LIVE_STATUSES = frozenset(status for status, meaning in MEANINGS.items() if meaning.is_live)
WAITING_STATUSES = frozenset(status for status, meaning in MEANINGS.items() if meaning.is_waiting)
MISPLACED_STATUSES = frozenset(status for status, meaning in MEANINGS.items() if meaning.is_misplaced)
LASTING_STATUSES = frozenset(status for status, meaning in MEANINGS.items() if meaning.is_lasting)


def role_severity(status: str) -> int:
    """Return the severity of a status, from 0 (normal) to 4 (critical). Other texts count as unknown."""
    return MEANINGS[status].severity if status in MEANINGS else UNKNOWN
