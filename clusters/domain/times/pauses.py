"""Decides whether a pause or a period is over, also if the clock was ahead for a while and was then corrected.

Times that were stored meanwhile lie in the future. Compare stored times with the present time only with these
functions: otherwise a pause of a minute would last until the clock shows the stored time again, perhaps for months.
"""

from datetime import datetime, timedelta


def is_over(pause: timedelta, since: datetime, now: datetime) -> bool:
    """Return whether the pause is over. It is also over if it began further in the future than it is long."""
    return abs(now - since) >= pause


def begun(pause: timedelta, now: datetime) -> tuple[datetime, datetime]:
    """Return the first and last beginning of a pause that is not over, for `__range` in queries."""
    return now - pause + timedelta.resolution, now + pause - timedelta.resolution


def ending(longest: timedelta, now: datetime) -> tuple[datetime, datetime]:
    """Return the first and last end of a pause that is not over, for `__range` in queries."""
    # Twice as long, because the clocks of several computers differ, and are often corrected by some seconds.
    return now + timedelta.resolution, now + 2 * longest
