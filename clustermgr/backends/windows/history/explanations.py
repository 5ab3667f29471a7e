"""Transitions that wait for their cause."""

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Protocol

from clusters.domain.log import Cause, ChangeReason, Transition
from clusters.domain.messages import say

UNKNOWN = ChangeReason(Cause.UNKNOWN, say("no-evidence"))
OUTSIDE = ChangeReason(Cause.OUTSIDE, say("not-requested-in-console"))

KEPT = timedelta(minutes=15)
"""So long a change waits for its event, and an event for its change. Every log is read at least once in this time."""
NOTICED_WITHIN = timedelta(minutes=1)
"""The console sees a change at most so long after its event, also if it has to connect to another node first."""
SAME_MOMENT = timedelta(seconds=10)
"""Two reads, or two clocks, put the same moment at most so far apart."""


class Dated(Protocol):
    @property
    def at(self) -> datetime: ...


def without_old[K, T: Dated](lists: dict[K, list[T]], now: datetime) -> dict[K, list[T]]:
    """Return the lists with what is still kept at this time."""
    recent = {key: [item for item in items if now - item.at < KEPT] for key, items in lists.items()}
    return {key: items for key, items in recent.items() if items}


def with_reason(transition: Transition, reason: ChangeReason) -> Transition:
    return replace(transition, cause=reason.cause, evidence=reason.evidence)
