"""Runs the self-tests and action tests that users have requested."""

import gzip
import logging
from functools import partial

from django.utils import timezone

from clustermgr.connections.models import ActionTestRun, SelfTestRun
from clustermgr.connections.services import action_tests, self_tests
from clusters.contract.backend import BackendError
from clusters.contract.self_tests import LISTEN_SECONDS, SelfTestReport
from clusters.domain import codec
from clusters.domain.messages import Message, say
from clusters.ledger import processes
from clusters.ledger.database.faults import is_outage
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.workers.claims import while_claimed
from clusters.workers.loop import repeat
from clusters.workers.run_claims import MAX_ATTEMPTS, RunClaims
from clusters.workers.runs import RunWorker

PAUSE_SECONDS = 2.0
CLAIMS = RunClaims(SelfTestRun)

log = logging.getLogger(__name__)


class SelfTestWorker:
    """Runs one test at a time. A test only reads, so an interrupted one simply begins again."""

    def __init__(self, process: str = "", listen_s: float = LISTEN_SECONDS, pause_s: float = PAUSE_SECONDS) -> None:
        self._process = process or processes.own_name()
        self._listen_s = listen_s
        self._pause_s = pause_s
        self._percent = 0

    async def run(self) -> None:
        """Run until cancelled."""
        await repeat(self.step, seconds=self._pause_s, log=log, failure="a self-test could not be read or stored")

    async def step(self) -> None:
        """Run one waiting or abandoned test to its end, if there is one."""
        if (row := await in_database_thread(CLAIMS.take_next, self._process, timezone.now())) is None:
            return
        self._percent = 0
        if test := await while_claimed(self._test(row), renew=partial(self._renew, row), seconds=self._pause_s):
            await in_database_thread(self._end, row, test.result())

    async def _test(self, row: SelfTestRun) -> SelfTestReport | Message:
        if row.attempts > MAX_ATTEMPTS:
            return say("self-test-interrupted")
        try:
            return await self_tests.run(row.cluster, self._note_progress, self._listen_s)
        except BackendError as error:
            return error.message
        except Exception as error:
            if is_outage(error):  # the run stays open, and begins again
                raise
            log.exception("cluster %s: its self-test has failed", log_name(row.cluster_id))
            return say("self-test-error")

    def _note_progress(self, percent: int) -> None:
        self._percent = percent

    def _renew(self, row: SelfTestRun) -> bool:
        return CLAIMS.renew(row, timezone.now(), self._percent)

    def _end(self, row: SelfTestRun, result: SelfTestReport | Message) -> None:
        if isinstance(result, Message):
            fields = {"error": codec.encode(result)}
        else:
            fields = {"sections": codec.encode(result.sections), "recording": gzip.compress(result.recording.encode())}
        CLAIMS.store(row, ended_at=timezone.now(), progress=100, **fields)


def action_test_worker(process: str = "") -> RunWorker[ActionTestRun]:
    """Return the worker for action tests. An interrupted one continues with its stored step."""
    return RunWorker(
        ActionTestRun, action_tests.step, pause_seconds=PAUSE_SECONDS, needs_response=True, process=process
    )
