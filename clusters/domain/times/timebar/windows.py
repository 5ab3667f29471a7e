"""The lengths of the time bar, and the part of the history that it shows."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, tzinfo
from math import floor

MINUTE = 60
HOUR = 3600
DAY = 86400


@dataclass(frozen=True, slots=True)
class Length:
    """A length of the bar. The length, one column and the distance between the labels of its axis are in seconds."""

    name: str
    seconds: int
    column: float
    label_every: int


LENGTHS = (
    Length("90d", 90 * DAY, 12 * HOUR, 9 * DAY),
    Length("7d", 7 * DAY, HOUR, DAY),
    Length("1d", DAY, 10 * MINUTE, 2 * HOUR),
    Length("1h", HOUR, 30, 5 * MINUTE),
    Length("10m", 10 * MINUTE, 5, MINUTE),
    Length("1m", MINUTE, 0.5, 5),
)
LONGEST = LENGTHS[0]
USUAL = LENGTHS[4]


def length_named(name: str) -> Length:
    """Return the length with this name, or the usual one."""
    return next((length for length in LENGTHS if length.name == name.strip().lower()), USUAL)


@dataclass(frozen=True, slots=True)
class Window:
    """The period that a bar shows. It begins with a whole column and a whole second."""

    length: Length
    start: datetime

    @property
    def end(self) -> datetime:
        """The first time after the period."""
        return self.start + timedelta(seconds=self.length.seconds)

    @property
    def slots(self) -> range:
        """The numbers of its columns, counted since 1970."""
        first = round(self.start.timestamp() / self.length.column)
        return range(first, first + round(self.length.seconds / self.length.column))

    def share(self, at: datetime) -> float:
        """Return where a time is on the bar, from 0 to 1. Times outside are at its ends."""
        return min(1.0, max(0.0, (at - self.start).total_seconds() / self.length.seconds))

    def __contains__(self, at: datetime) -> bool:
        return self.start <= at < self.end


def window_around(length: Length, at: datetime, now: datetime, share: float = 0.5) -> Window:
    """Return the window that has the moment at this place, or further right if the window would reach the future.

    The longest one ends with the present, unless the moment is older than that.
    """
    step = max(length.column, 1)
    own = floor(at.timestamp() / step)
    present = floor(max(at, now).timestamp() / step)
    steps = round(length.seconds / step)
    before = 0 if length is LONGEST else min(round(share * steps), steps - 1)
    first = min(own - before, present + 1 - steps)
    return Window(length, datetime.fromtimestamp(first * step, UTC))


def window_of(length: Length, at: datetime, now: datetime, start: datetime | None) -> Window:
    """Return the window that begins at `start` if it contains the moment, so that the bar keeps still during steps."""
    if start is not None and length is not LONGEST:
        step = max(length.column, 1)
        kept = Window(length, datetime.fromtimestamp(floor(start.timestamp() / step) * step, UTC))
        if at in kept:
            return kept
    return window_around(length, at, now)


def ticks(window: Window, zone: tzinfo) -> Iterator[datetime]:
    """Yield the round times of the window in this time zone."""
    every = window.length.label_every
    if every >= HOUR:
        # By the clock on the wall, because a day has 23 or 25 hours when summer time begins or ends.
        at = window.start.astimezone(zone).replace(hour=0, minute=0, second=0)
    else:
        at = datetime.fromtimestamp(floor(window.start.timestamp() / every) * every, UTC)
    while at < window.end:
        if at >= window.start:
            yield at.astimezone(zone)
        at += timedelta(seconds=every)


def separating(first: datetime, last: datetime, length: Length) -> Length:
    """Return the shortest length that shows both times with some room; if possible, one shorter than `length`."""
    shorter = LENGTHS[LENGTHS.index(length) + 1 :] or (length,)
    fitting = [other for other in shorter if (last - first).total_seconds() <= 0.8 * other.seconds]
    return fitting[-1] if fitting else shorter[0]
