"""Checks the files of the clusters that this process controls. A check changes nothing, so it needs no claim."""

import logging

from django.utils import timezone

from clustermgr.housekeeping.services import file_checks
from clusters.ledger.database.threads import in_database_thread
from clusters.operations.connections import CONTROLLED
from clusters.workers.loop import repeat

INTERVAL_SECONDS = 120.0

log = logging.getLogger(__name__)


class FileCheckWorker:
    async def run(self) -> None:
        """Check until cancelled."""
        failure = "the search for unused files failed"
        await repeat(self.step, seconds=INTERVAL_SECONDS, first_pause=INTERVAL_SECONDS, log=log, failure=failure)

    async def step(self) -> None:
        """Carry out the checks that are due, one after the other."""
        due = await in_database_thread(file_checks.due_checks, set(CONTROLLED), timezone.now())
        for cluster_id, paths in due.items():
            if backend := CONTROLLED.get(cluster_id):
                await file_checks.check_files(cluster_id, backend, paths, timezone.now())
