"""Ends the operations of downloads whose process has stopped."""

import logging

from django.utils import timezone

from clustermgr.maintenance.services.logs import downloads
from clusters.ledger.database.threads import in_database_thread
from clusters.workers.loop import repeat

PAUSE_SECONDS = 15.0

log = logging.getLogger(__name__)


class DownloadWorker:
    """Runs in each process that controls clusters."""

    async def run(self) -> None:
        """Run until cancelled."""
        failure = "the downloads of logs could not be checked"
        await repeat(self._step, seconds=PAUSE_SECONDS, first_pause=PAUSE_SECONDS, log=log, failure=failure)

    async def _step(self) -> None:
        await in_database_thread(downloads.end_abandoned, timezone.now())
