"""Seals new entries each second, and looks after the audit log: counted refusals, old entries, the daily check."""

import asyncio
import logging
from collections.abc import Callable
from datetime import datetime, timedelta

from django.utils import timezone

from clustermgr.auditlog.services import alarms, sealing
from clustermgr.auditlog.services.checking import Check
from clusters.audit import refusals
from clusters.domain.audit.seals import ChainLink
from clusters.domain.times import pauses
from clusters.ledger import lease
from clusters.ledger.database.threads import in_database_thread
from clusters.models import AuditChain
from clusters.operations import retention
from clusters.workers.claims import Claims
from clusters.workers.loop import repeat

SEAL_SECONDS = 1.0
LOOK_SECONDS = 5.0  # whether a check is due
PAUSE_SECONDS = 0.05  # between the parts of long work, for the pages of this process
CLEAN_UP_SECONDS = 600.0
CHECK_INTERVAL = timedelta(days=1)
CHECK_TIME_LIMIT = timedelta(minutes=15)  # then its process has probably ended
CLAIMS = Claims(AuditChain.objects.all(), marks=("check_begun_at",))

log = logging.getLogger(__name__)


class AuditWorker:
    """The work of one process."""

    def __init__(self) -> None:
        self._deleted_at: datetime | None = None
        self._seen = ChainLink()

    async def run(self) -> None:
        """Work until cancelled."""
        failure = "the audit log could not be sealed or checked"
        async with asyncio.TaskGroup() as group:
            for step, seconds in ((_seal, SEAL_SECONDS), (self.look, LOOK_SECONDS), (self._clean_up, CLEAN_UP_SECONDS)):
                group.create_task(repeat(step, seconds=seconds, first_pause=seconds, log=log, failure=failure))

    async def look(self) -> None:
        """Report if the log no longer has the last seal that this process saw, and check the log if that is due."""
        self._seen = await in_database_thread(alarms.follow_end, self._seen)
        await check_if_due()

    async def _clean_up(self) -> None:
        now = await in_database_thread(lease.clock)
        await in_database_thread(refusals.record_counts, now)
        # Once a day, because each deletion makes an entry.
        is_due = self._deleted_at is None or pauses.is_over(CHECK_INTERVAL, self._deleted_at, now)
        if is_due and await in_database_thread(retention.are_ages_right, now):
            self._deleted_at = now
            await _in_parts(lambda: sealing.delete_old(now))


async def _seal() -> None:
    await _in_parts(lambda: sealing.seal(timezone.now()) == sealing.BATCH)


async def _in_parts(part: Callable[[], object]) -> None:
    """Call the function until it returns that nothing is left."""
    while True:
        if not await in_database_thread(part):
            return
        await asyncio.sleep(PAUSE_SECONDS)


async def check_if_due() -> None:
    """Check the whole log if that is due and no other process does it."""
    if not await in_database_thread(_claim_check):
        return
    check = await in_database_thread(Check)
    await _in_parts(check.advance)
    await in_database_thread(lambda: check.store(lease.clock()))
    if check.inspection.findings:
        await in_database_thread(alarms.record_findings, check.inspection.findings)
        log.error("The audit log was changed, or its key is missing. `manage.py checkaudit` shows the entries.")


def is_checking(ends: AuditChain) -> bool:
    """Return whether a check is requested or in progress."""
    return ends.check_begun_at is None or ends.checked_at is None or ends.checked_at < ends.check_begun_at


def request_check() -> None:
    """Let a worker check the log within seconds."""
    AuditChain.objects.update(check_begun_at=None)


def _claim_check() -> bool:
    ends = sealing.chain()
    now = lease.clock()
    pause = CHECK_TIME_LIMIT if is_checking(ends) else CHECK_INTERVAL
    if ends._state.adding or (ends.check_begun_at and not pauses.is_over(pause, ends.check_begun_at, now)):
        return False
    return CLAIMS.take(ends, check_begun_at=now)
