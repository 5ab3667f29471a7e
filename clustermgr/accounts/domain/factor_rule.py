"""Decides who needs a second factor, and when the time to set it up is over."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from clusters.domain.times import pauses

SETUP_TIME = timedelta(days=7)


class RequiredFor(StrEnum):
    """The values are stored."""

    OPTIONAL = "optional"
    SUPERUSERS = "superusers"
    OPERATORS = "operators"  # and superusers

    def covers(self, is_superuser: bool, is_operator: bool) -> bool:
        """Whether a person with these rights needs a second factor."""
        return self != RequiredFor.OPTIONAL and (is_superuser or (self == RequiredFor.OPERATORS and is_operator))


@dataclass(frozen=True, slots=True)
class Deadline:
    """Until when a person can work without a second factor."""

    at: datetime
    is_over: bool


def deadline(since: datetime, now: datetime) -> Deadline:
    """Return the deadline of a person who was first asked at `since`.

    A time in the future was stored while the clock was ahead. The period then begins at the present time.
    """
    began = min(since, now)
    return Deadline(began + SETUP_TIME, pauses.is_over(SETUP_TIME, began, now))
