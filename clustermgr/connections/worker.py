"""Runs the self-tests that users have requested. A test only reads, so an interrupted one simply begins again."""

import asyncio
import gzip
import logging
from datetime import datetime, timedelta

from django.db.models import QuerySet
from django.utils import timezone

from clustermgr.connections.models import SelfTestRun
from clustermgr.connections.services import self_tests
from clusters.contract.backend import BackendError
from clusters.contract.self_tests import LISTEN_SECONDS, Report
from clusters.domain import codec
from clusters.domain.messages import Message, say
from clusters.domain.times import pauses
from clusters.ledger import processes
from clusters.ledger.database.threads import in_database_thread
from clusters.models.lookups import any_row_without

PAUSE_SECONDS = 2.0
ABANDONED = timedelta(minutes=1)
"""Without a sign of life for this time, another process takes the test over."""
MAX_ATTEMPTS = 3  # the test itself may be the reason why the console stops

log = logging.getLogger(__name__)


class SelfTestWorker:
    """Runs one test at a time."""

    def __init__(self, process: str = "", listen_s: float = LISTEN_SECONDS, pause_s: float = PAUSE_SECONDS) -> None:
        self._process = process or processes.own_name()
        self._listen_s = listen_s
        self._pause_s = pause_s
        self._percent = 0

    async def run(self) -> None:
        """Run until cancelled."""
        while True:
            try:
                await self.step()
            except Exception:
                # The database may be unavailable.
                log.exception("a self-test could not be read or stored")
            await asyncio.sleep(self._pause_s)

    async def step(self) -> None:
        """Run one waiting or abandoned test to its end, if there is one."""
        if (row := await in_database_thread(self._claim, timezone.now())) is None:
            return
        self._percent = 0
        test = asyncio.create_task(self._test(row))
        try:
            while not (await asyncio.wait([test], timeout=self._pause_s))[0]:
                if not await in_database_thread(self._keep, row):
                    return
            await in_database_thread(self._end, row, test.result())
        finally:
            test.cancel()
            await asyncio.wait([test])

    async def _test(self, row: SelfTestRun) -> Report | Message:
        if row.attempts > MAX_ATTEMPTS:
            return say("self-test-interrupted")
        try:
            return await self_tests.run(row.cluster, self._note_progress, self._listen_s)
        except BackendError as error:
            return error.message
        except Exception:
            log.exception("cluster %s: its self-test has failed", row.cluster_id)
            return say("self-test-error")

    def _note_progress(self, percent: int) -> None:
        self._percent = percent

    def _claim(self, now: datetime) -> SelfTestRun | None:
        if not any_row_without(SelfTestRun, "ended_at"):
            return None
        for row in SelfTestRun.objects.filter(ended_at=None).select_related("cluster").order_by("pk"):
            if row.process == self._process or not is_running(row, now):
                unchanged = SelfTestRun.objects.filter(pk=row.pk, ended_at=None, attempts=row.attempts)
                row.attempts += 1
                if unchanged.update(process=self._process, seen_at=now, attempts=row.attempts, progress=0):
                    return row
        return None

    def _keep(self, row: SelfTestRun) -> bool:
        """Store the progress. Return False if the test was cancelled, or another process has taken it over."""
        return bool(self._own(row).update(seen_at=timezone.now(), progress=self._percent))

    def _end(self, row: SelfTestRun, result: Report | Message) -> None:
        if isinstance(result, Message):
            fields = {"error": codec.encode(result)}
        else:
            fields = {"sections": codec.encode(result.sections), "recording": gzip.compress(result.recording.encode())}
        self._own(row).update(ended_at=timezone.now(), progress=100, **fields)

    def _own(self, row: SelfTestRun) -> QuerySet[SelfTestRun]:
        return SelfTestRun.objects.filter(pk=row.pk, process=self._process, attempts=row.attempts)


def is_running(row: SelfTestRun, now: datetime) -> bool:
    """Return whether a process works on a test that has not ended."""
    return bool(row.seen_at and not pauses.is_over(ABANDONED, row.seen_at, now) and not processes.is_dead(row.process))
