"""When the nightly rehearsals are due. Times are in the cluster's time zone."""

from datetime import date, datetime, timedelta


def latest_night(hour: int, now: datetime) -> date:
    """Return the last date on which the hour has begun, or was skipped for summer time."""
    return now.date() if now.hour >= hour else now.date() - timedelta(days=1)


def is_due(hour: int, last_night: date, now: datetime) -> bool:
    """Return whether a run is missing. A date further in the future than tomorrow is from a clock that was wrong."""
    return not timedelta(0) <= last_night - latest_night(hour, now) <= timedelta(days=1)
