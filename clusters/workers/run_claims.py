"""The claims on runs that change nothing, such as self-tests. An interrupted run begins again, in any process."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Protocol, cast

from django.db.models import Model

from clusters.domain.times import pauses
from clusters.ledger import processes
from clusters.models.query_internals import any_row_without
from clusters.workers.claims import Claims

ABANDONED = timedelta(minutes=1)
"""Without a sign of life for this time, another process takes the run over."""
MAX_ATTEMPTS = 3  # the run itself may be the reason why the console stops


class ClaimedRun(Protocol):
    """The columns that say who works on a run. Its model also has `cluster`, `progress` and `ended_at`."""

    process: str
    seen_at: datetime | None
    attempts: int


class RunClaims[Row: Model](Claims[Row]):
    """The claims on the runs of one model that have not ended. They are taken in the given order."""

    def __init__(self, model: type[Row], *, order: tuple[str, ...] = ("pk",)) -> None:
        super().__init__(model._default_manager.filter(ended_at=None), marks=("process", "attempts"))
        self._order = order

    def take_next(self, process: str, now: datetime, is_ready: Callable[[Row], bool] = lambda row: True) -> Row | None:
        """Claim the first run that waits or is abandoned. A process calls this only while it works on none."""
        if not any_row_without(self._rows.model, "ended_at"):
            return None  # as usual, and the next query takes much longer to build
        for row in self._rows.select_related("cluster").order_by(*self._order):
            run = cast(ClaimedRun, row)
            if (run.process != process and is_running(run, now)) or not is_ready(row):
                continue
            if self.take(row, process=process, seen_at=now, attempts=run.attempts + 1, progress=0):
                return row
        return None

    def renew(self, row: Row, now: datetime, percent: int) -> bool:
        """Store the progress. Return False if the run was cancelled, or another process has taken it over."""
        return self.store(row, seen_at=now, progress=percent)


def is_running(run: ClaimedRun, now: datetime) -> bool:
    """Return whether a process works on a run that has not ended."""
    return bool(run.seen_at and not pauses.is_over(ABANDONED, run.seen_at, now) and not processes.is_dead(run.process))
