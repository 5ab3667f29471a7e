"""One event log of one node."""

from collections import deque
from datetime import datetime, timedelta

from tests.winlab.tables.columns import Row, time_text

MAX_EVENTS = 50_000  # then the oldest are overwritten


class EventLog:
    def __init__(self) -> None:
        self._rows: deque[Row] = deque(maxlen=MAX_EVENTS)
        self._newest = 0

    def write(self, row: Row) -> None:
        self._newest += 1
        self._rows.append(row._replace(RecordId=self._newest))

    def clear(self) -> None:
        """Begin a new log, whose numbers start again."""
        self._rows.clear()
        self._newest = 0

    def read(self, now: datetime, after: int, most: int, hours: int) -> list[Row]:
        after, since = 0 if self._newest < after else after, now - timedelta(hours=hours)
        rows = [row for row in self._rows if row.RecordId > after and row.Time >= since]
        return [row._replace(Time=time_text(row.Time)) for row in rows[:most]]
