"""Reports incidents, and delivers the messages."""

import logging
from datetime import datetime, timedelta
from functools import partial
from math import inf
from time import monotonic

from clustermgr.alerts.services import composing, grouping, outbox
from clustermgr.alerts.services.delivery import Delivery
from clustermgr.alerts.services.events import EventComposer
from clusters.domain.times import pauses
from clusters.ledger import lease, processes, retentions
from clusters.ledger.database.threads import in_database_thread
from clusters.operations import retention
from clusters.workers.loop import Pause, repeat

INTERVAL_SECONDS = 5.0
CLEAN_UP_INTERVAL = timedelta(hours=1)

log = logging.getLogger(__name__)


class AlertWorker:
    """The alerts of one process."""

    def __init__(self) -> None:
        self._events = EventComposer()
        self._composed_at = -inf
        self._cleaned_at: datetime | None = None

    async def run(self) -> None:
        """Report incidents until cancelled, then wait for the results of what is being sent."""
        delivery = Delivery()
        step = partial(self._step, delivery)
        failure = "alerts could not be written or sent"
        try:
            await repeat(step, seconds=INTERVAL_SECONDS, wake=delivery.has_place, log=log, failure=failure)
        finally:
            await delivery.finish()

    async def _step(self, delivery: Delivery) -> Pause | None:
        # Not after each message that was sent: there may be hundreds.
        is_due = monotonic() - self._composed_at >= INTERVAL_SECONDS / 2
        if is_due:
            self._composed_at = monotonic()
            await in_database_thread(self._compose)
        await delivery.start_due()
        return None if is_due else Pause(INTERVAL_SECONDS / 2)

    def _compose(self) -> None:
        now = lease.clock()
        composing.compose(processes.own_name(), now)
        grouping.release(now)
        try:
            self._events.compose(processes.own_name(), now)
        except Exception:  # people get their alerts anyway
            log.exception("the messages of signed webhooks could not be written")
        if self._cleaned_at is None or pauses.is_over(CLEAN_UP_INTERVAL, self._cleaned_at, now):
            self._cleaned_at = now
            if retention.are_ages_right(now):
                outbox.delete_old(now - timedelta(days=retentions.history_days()))
