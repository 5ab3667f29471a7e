"""The two moments of a comparison, as people name or type them."""

import re
from datetime import UTC, datetime, time, timedelta, tzinfo

from clusters.domain.periods import FIRST_YEAR, LAST_YEAR, InvalidMoment

FRIDAY, END_OF_WORK = 4, time(17)
DAYS_BEFORE = {"yesterday": 1, "-1d": 1, "week": 7, "-7d": 7}
LOST_PLUS = re.compile(r"(?<=\d:\d\d) (?=\d\d:?\d\d$)")
"""The plus before an offset becomes a space in an address."""


def read_moment(text: str, end: datetime, zone: tzinfo) -> datetime:
    """Return the moment in UTC. A name such as "friday" counts back from `end`; a time without an offset is in `zone`.

    Raises InvalidMoment.
    """
    name, local = text.strip().casefold(), end.astimezone(zone)
    if name in DAYS_BEFORE:
        return (local - timedelta(days=DAYS_BEFORE[name])).astimezone(UTC)
    if name == "friday":
        # On a Friday, "since Friday" means the one before.
        days = (local.weekday() - FRIDAY) % 7 or 7
        return datetime.combine(local.date() - timedelta(days=days), END_OF_WORK, zone).astimezone(UTC)
    try:
        at = datetime.fromisoformat(LOST_PLUS.sub("+", name.upper()))
    except ValueError:
        raise InvalidMoment(text) from None
    if not FIRST_YEAR <= at.year <= LAST_YEAR:
        raise InvalidMoment(text)
    return (at if at.tzinfo else at.replace(tzinfo=zone)).astimezone(UTC)
