"""Decides whether a moment lies in quiet hours."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta, tzinfo

DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Hours:
    """Quiet hours of every day. They may include midnight."""

    begins: time
    ends: time
    zone: tzinfo

    def end_at(self, now: datetime) -> datetime | None:
        """Return when the present quiet hours end, or None outside quiet hours."""
        today = now.astimezone(self.zone).date()
        # Quiet hours that include midnight may have begun yesterday.
        for day in (today - DAY, today):
            begin = datetime.combine(day, self.begins, self.zone)
            end = datetime.combine(day if self.begins < self.ends else day + DAY, self.ends, self.zone)
            # Two moments of the same zone are compared as clocks show them, which is wrong when summer time begins.
            if begin.timestamp() <= now.timestamp() < end.timestamp():
                return end
        return None
