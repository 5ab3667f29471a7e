"""Periods as users choose them: the last hour, or from one moment to another."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, tzinfo

LAST: dict[str, timedelta] = {"hour": timedelta(hours=1), "day": timedelta(days=1), "week": timedelta(days=7)}
"""Periods that end now, by name."""

MINUTE = timedelta(minutes=1)
DAY = timedelta(days=1)
# No time zone leads from these to years that Python does not know.
FIRST_YEAR = 1970
LAST_YEAR = 9998


class InvalidMoment(ValueError):
    """A text is not a date and time. Its argument is the text."""


class ReversedPeriod(ValueError):
    """The end of the period is before its beginning."""


@dataclass(frozen=True, slots=True)
class TimePeriod:
    """A period as written in an address. `since` and `until` count only if `last` is empty."""

    last: str = ""
    since: str = ""
    until: str = ""

    def bounds(self, now: datetime) -> tuple[datetime | None, datetime | None]:
        """Return the first moment, and the first moment after the period; None where it has no bound.

        The minute or day of the end belongs to the period, because lists show more digits than people type.
        Raises InvalidMoment or ReversedPeriod.
        """
        if self.last in LAST:
            return now - LAST[self.last], None
        since = parse_moment(self.since) if self.since else None
        last_unit = DAY if len(self.until) <= len("2026-12-20") else MINUTE
        until = parse_moment(self.until) + last_unit if self.until else None
        if since and until and until <= since:
            raise ReversedPeriod
        return since, until


def parse_moment(text: str, zone: tzinfo = UTC) -> datetime:
    """Return the beginning of a day or minute, in UTC. Without a time zone, the text is in `zone`.

    Raises InvalidMoment.
    """
    try:
        at = datetime.fromisoformat(text)
    except ValueError:
        raise InvalidMoment(text) from None
    if not FIRST_YEAR <= at.year <= LAST_YEAR:
        raise InvalidMoment(text)
    at = at.replace(second=0, microsecond=0)
    return (at if at.tzinfo else at.replace(tzinfo=zone)).astimezone(UTC)
