"""Which requests need a second person, and how long they wait. The values of the enumerations are stored."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from enum import StrEnum

from clusters.domain.actions.definition import Risk

LIFETIME = timedelta(hours=4)
CLOCK_TOLERANCE = timedelta(minutes=1)  # between the clocks of several computers


class ApprovalLevel(StrEnum):
    """Which actions of a cluster need approval."""

    OFF = "off"
    DESTROYS = "destroys"
    INTERRUPTS = "interrupts"  # and those that destroy

    def covers(self, risk: Risk) -> bool:
        """Return whether something of this risk needs approval."""
        return self is not ApprovalLevel.OFF and risk >= Risk[self.name]

    def is_lower_than(self, other: ApprovalLevel) -> bool:
        """Return whether fewer actions need approval."""
        return list(ApprovalLevel).index(self) < list(ApprovalLevel).index(other)


def highest(levels: Iterable[str]) -> ApprovalLevel:
    """Return the level with which the most actions need approval; without any, OFF."""
    return max(map(ApprovalLevel, levels), key=list(ApprovalLevel).index, default=ApprovalLevel.OFF)


class Topic(StrEnum):
    """What a request is for."""

    COMMANDS = "commands"
    PATCHING = "patching"
    VALIDATION = "validation"
    REMOVE_CLUSTER = "remove-cluster"
    LOWER_LEVEL = "lower-level"
    UNPROTECT = "unprotect"
    ACTION_TEST = "action-test"
    PATCHING_SCHEDULE = "patching-schedule"


class Outcome(StrEnum):
    """What became of a request."""

    WAITING = "waiting"
    APPROVED = "approved"
    SKIPPED = "skipped"  # in an emergency, without a second person
    REJECTED = "rejected"
    WITHDRAWN = "withdrawn"  # without a person: one of its roles was deleted, or another one has its name
    EXPIRED = "expired"  # only a restore stores it


def valid_requests(now: datetime) -> tuple[datetime, datetime]:
    """Return between which times a request must have been made to be valid now.

    A request from the future was made while the clock was wrong, and would otherwise be valid for too long.
    """
    return now - LIFETIME + timedelta.resolution, now + CLOCK_TOLERANCE


def outcome_at(stored: str, requested_at: datetime, now: datetime) -> Outcome:
    """Return the outcome of a request at this time."""
    first, last = valid_requests(now)
    return Outcome.EXPIRED if stored == Outcome.WAITING and not first <= requested_at <= last else Outcome(stored)
