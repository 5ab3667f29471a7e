"""Continues the open runs of all clusters that this process controls."""

import logging
from collections.abc import Callable
from datetime import datetime, timedelta

from django.utils import timezone

from clusters.domain.times import pauses
from clusters.ledger import processes, sources
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.models.query_internals import any_row_without
from clusters.models.run import StoredRun
from clusters.workers.loop import repeat

RESPONSE_TIME = timedelta(minutes=1)
"""For the first response of a cluster after this process has started."""


log = logging.getLogger(__name__)


class RunWorker[Row: StoredRun]:
    """Continues the runs of one kind.

    `step` continues one of them, and returns whether another step is possible now. `needs_response`: the runs only
    continue when the cluster has responded to this process, or had the time to do so.
    """

    def __init__(
        self,
        model: type[Row],
        step: Callable[[Row], bool | None],
        *,
        pause_seconds: float,
        needs_response: bool = False,
        process: str = "",
    ) -> None:
        self._model = model
        self._step = step
        self._pause_seconds = pause_seconds
        self._process = process or processes.own_name()
        self._responds_since = timezone.now() if needs_response else None

    async def run(self) -> None:
        """Continue the runs until cancelled."""
        failure = f"the open rows of {self._model.__name__} could not be read"
        await repeat(self._continue_all, seconds=self._pause_seconds, log=log, failure=failure)

    async def _continue_all(self) -> None:
        while await in_database_thread(self.step):
            pass

    def step(self) -> bool:
        """Continue each open run once. Return whether another step is possible now."""
        if not any_row_without(self._model, "ended_at"):
            return False  # every process asks every second, and the next query takes much longer to build
        open_runs = self._model._default_manager.filter(ended_at=None)
        controlled = open_runs.filter(cluster__enabled=True, cluster__ledger__lease_holder=self._process)
        continued = [self._continue(row) for row in controlled.select_related("cluster", "requested_by")]
        return any(continued)

    def _continue(self, row: Row) -> bool:
        """Continue a run. Errors are logged, so that they never affect other clusters."""
        if self._responds_since and not _is_known(row.cluster_id, self._responds_since, timezone.now()):
            return False
        try:
            return bool(self._step(row))
        except Exception:
            log.exception("cluster %s: its %s could not be continued", log_name(row.cluster_id), self._model.__name__)
            return False


def _is_known(cluster_id: int, since: datetime, now: datetime) -> bool:
    seen_at = sources.last_response(cluster_id)
    return (seen_at is not None and seen_at >= since) or pauses.is_over(RESPONSE_TIME, since, now)
