"""The times for which readings are kept: the last hour, day and week, each in rows of equal length.

The row of a new minute replaces that of the same minute an hour ago. Longer times do the same, so nothing has to be
deleted.
"""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
MINUTE = timedelta(minutes=1)


@dataclass(frozen=True, slots=True)
class Span:
    """The last `count` rows of length `step`. Their numbers begin with `first`.

    `delay` is the time from the end of a row until its mean is calculated: the rows that it consists of may have been
    waiting to be written.
    """

    step: timedelta
    count: int
    first: int
    delay: timedelta = timedelta()

    def start(self, at: datetime) -> datetime:
        """Return the start of the row that contains this moment."""
        return at - (at - _EPOCH) % self.step

    def number(self, at: datetime) -> int:
        """Return the number of the row that contains this moment."""
        return self.first + (at - _EPOCH) // self.step % self.count

    @property
    def numbers(self) -> tuple[int, int]:
        """Return the first and the last number."""
        return self.first, self.first + self.count - 1


HOUR = Span(MINUTE, 60, 0)
DAY = Span(timedelta(minutes=15), 96, 61, MINUTE)  # Sample.NOW has number 60
WEEK = Span(timedelta(hours=2), 84, 157, 2 * MINUTE)
PARTS = {DAY: HOUR, WEEK: DAY}
"""The spans whose rows are calculated from those of a shorter one."""
