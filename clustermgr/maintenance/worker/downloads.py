"""Ends the operations of downloads whose process has stopped."""

import asyncio
import logging

from django.utils import timezone

from clustermgr.maintenance.services.logs import downloads
from clusters.ledger.database.threads import in_database_thread

PAUSE_SECONDS = 15.0

log = logging.getLogger(__name__)


class DownloadWorker:
    """Runs in each process that controls clusters."""

    async def run(self) -> None:
        """Run until cancelled."""
        while True:
            await asyncio.sleep(PAUSE_SECONDS)
            try:
                await in_database_thread(downloads.end_abandoned, timezone.now())
            except Exception:
                # The database may be unavailable.
                log.exception("the downloads of logs could not be checked")
