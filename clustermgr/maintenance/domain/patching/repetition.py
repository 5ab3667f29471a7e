"""The days and hours of the maintenance windows of a schedule."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta, tzinfo
from enum import StrEnum

DAY = timedelta(days=1)
WEEK = timedelta(days=7)
MAX_DAYS_LATER = 27


class Weekday(StrEnum):
    MONDAY = "monday"
    TUESDAY = "tuesday"
    WEDNESDAY = "wednesday"
    THURSDAY = "thursday"
    FRIDAY = "friday"
    SATURDAY = "saturday"
    SUNDAY = "sunday"


class WeekOfMonth(StrEnum):
    """Which of a month's Saturdays, for example, have a window."""

    EVERY = "every"
    FIRST = "first"
    SECOND = "second"
    THIRD = "third"
    FOURTH = "fourth"
    LAST = "last"


NUMBERED = (WeekOfMonth.FIRST, WeekOfMonth.SECOND, WeekOfMonth.THIRD, WeekOfMonth.FOURTH)


@dataclass(frozen=True, slots=True)
class Repetition:
    """When the maintenance windows of a schedule open and close.

    `opens` and `closes` are local times such as "22:00". Unless it closes later, a window closes on the next day.

    It opens `days_later` days after the chosen day: four after the second Tuesday is the Saturday after Patch Tuesday.
    """

    week: WeekOfMonth
    weekday: Weekday
    opens: str
    closes: str
    days_later: int = 0

    @property
    def length(self) -> timedelta:
        """The length of a window in which the clocks do not change."""
        return (_local(date.min, self.closes) - _local(date.min, self.opens)) % DAY or DAY

    def day_after(self, day: date) -> date:
        """Return the first later day on which a window opens."""
        day -= DAY * self.days_later
        day += DAY * ((list(Weekday).index(self.weekday) - day.weekday()) % 7 or 7)
        while not self._is_in_week(day):
            day += WEEK
        return day + DAY * self.days_later

    def next_day(self, now: datetime, zone: tzinfo) -> date:
        """Return the day of the first window that has not opened yet."""
        day = self.day_after(now.astimezone(zone).date() - DAY)
        return day if self.window_on(day, zone)[0] > now else self.day_after(day)

    def window_on(self, day: date, zone: tzinfo) -> tuple[datetime, datetime]:
        """Return its start and end in UTC. A time that daylight saving skips or repeats gives the shorter window."""
        opens = _local(day, self.opens)
        return max(_meanings(opens, zone)), min(_meanings(opens + self.length, zone))

    def _is_in_week(self, day: date) -> bool:
        if self.week is WeekOfMonth.LAST:
            return (day + WEEK).month != day.month
        return self.week is WeekOfMonth.EVERY or NUMBERED.index(self.week) == (day.day - 1) // 7


def _local(day: date, clock: str) -> datetime:
    return datetime.combine(day, time.fromisoformat(clock))


def _meanings(local: datetime, zone: tzinfo) -> list[datetime]:
    return [local.replace(tzinfo=zone, fold=fold).astimezone(UTC) for fold in (0, 1)]
