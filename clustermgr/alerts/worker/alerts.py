"""Reports incidents, and delivers the messages."""

import asyncio
import logging
from contextlib import suppress
from datetime import datetime, timedelta
from math import inf
from time import monotonic

from django.conf import settings

from clustermgr.alerts.services import composing, grouping, outbox
from clustermgr.alerts.services.delivery import Delivery
from clustermgr.alerts.services.events import EventComposer
from clusters.domain.times import pauses
from clusters.ledger import lease, processes
from clusters.ledger.database.threads import in_database_thread
from clusters.operations import retention

INTERVAL_SECONDS = 5.0
CLEAN_UP_INTERVAL = timedelta(hours=1)

log = logging.getLogger(__name__)


class AlertWorker:
    """The alerts of one process."""

    def __init__(self) -> None:
        self._events = EventComposer()
        self._cleaned_at: datetime | None = None

    async def run(self) -> None:
        """Report incidents until cancelled, then wait for the results of what is being sent."""
        delivery = Delivery()
        composed_at = -inf
        try:
            while True:
                # Not after each message that was sent: there may be hundreds.
                is_due = monotonic() - composed_at >= INTERVAL_SECONDS / 2
                try:
                    if is_due:
                        composed_at = monotonic()
                        await in_database_thread(self._compose)
                    await delivery.start_due()
                except Exception:
                    # The database may be unavailable. Incidents and messages stay there.
                    log.exception("alerts could not be written or sent")
                with suppress(TimeoutError):
                    # Not `asyncio.wait_for`: on Python 3.11 it can lose a cancellation.
                    async with asyncio.timeout(INTERVAL_SECONDS if is_due else INTERVAL_SECONDS / 2):
                        await delivery.has_place.wait()
                delivery.has_place.clear()
        finally:
            await delivery.finish()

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
                outbox.delete_old(now - timedelta(days=settings.HISTORY_DAYS))
