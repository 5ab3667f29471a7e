"""The two moments of a comparison, as people name or type them."""

from datetime import UTC, datetime, time, timedelta, tzinfo

from clusters.domain.times.moments import parse_moment

FRIDAY = 4
END_OF_WORK = time(17)
DAYS_BEFORE = {"yesterday": 1, "-1d": 1, "week": 7, "-7d": 7}


def read_moment(text: str, end: datetime, zone: tzinfo) -> datetime | None:
    """Return the moment, or None. A name such as "friday" counts back from `end`. Times are in `zone`."""
    name = text.strip().casefold()
    local = end.astimezone(zone)
    if name in DAYS_BEFORE:
        return (local - timedelta(days=DAYS_BEFORE[name])).astimezone(UTC)
    if name == "friday":
        # On a Friday, "since Friday" means the one before.
        days = (local.weekday() - FRIDAY) % 7 or 7
        return datetime.combine(local.date() - timedelta(days=days), END_OF_WORK, zone).astimezone(UTC)
    return parse_moment(text, zone)
