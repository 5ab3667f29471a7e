"""Sends sealed entries to all receivers. One that does not respond delays no other."""

import asyncio
import logging
from functools import partial

from clustermgr.auditlog.services import delivery
from clusters.ledger.database.threads import in_database_thread
from clusters.models import AuditReceiver
from clusters.workers.loop import repeat

INTERVAL_SECONDS = 2.0

log = logging.getLogger(__name__)


class ForwardingWorker:
    """The deliveries of one process."""

    def __init__(self) -> None:
        self._busy: set[int] = set()

    async def run(self) -> None:
        """Deliver until cancelled."""
        failure = "the receivers of the audit log could not be read"
        async with asyncio.TaskGroup() as group:
            step = partial(self._start_due, group)
            await repeat(step, seconds=INTERVAL_SECONDS, first_pause=INTERVAL_SECONDS, log=log, failure=failure)

    async def _start_due(self, group: asyncio.TaskGroup) -> None:
        for receiver in await in_database_thread(delivery.due_receivers):
            if receiver.pk not in self._busy:
                self._busy.add(receiver.pk)
                group.create_task(self._deliver(receiver))

    async def _deliver(self, receiver: AuditReceiver) -> None:
        attempt = asyncio.ensure_future(_attempt(receiver))
        try:
            await asyncio.shield(attempt)
        except asyncio.CancelledError:
            await attempt  # so that the next start neither waits for the claim nor repeats the entries
            raise
        finally:
            self._busy.discard(receiver.pk)


async def _attempt(receiver: AuditReceiver) -> None:
    try:
        if parcel := await in_database_thread(delivery.claim, receiver):
            error = await asyncio.to_thread(delivery.send, parcel)
            await in_database_thread(delivery.finish, parcel, error)
    except Exception:
        log.exception("the audit log could not be sent to %s", receiver.name)
