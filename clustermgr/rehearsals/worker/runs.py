"""Carries out the runs of the ready-made rehearsals. A run changes nothing, so an interrupted one begins again."""

import asyncio
import logging
import time
from datetime import datetime, timedelta
from functools import partial

from django.conf import settings
from django.utils import timezone
from django.utils.module_loading import import_string

from clustermgr.rehearsals.domain.cases import serving_nodes
from clustermgr.rehearsals.domain.replicas import with_replicas
from clustermgr.rehearsals.domain.results import Report
from clustermgr.rehearsals.models import DrillRun
from clustermgr.rehearsals.services import endings, nights
from clustermgr.rehearsals.services.low_priority import call_with_low_priority
from clustermgr.rehearsals.worker.plans import plans_of
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.ledger import processes, snapshots, sources
from clusters.ledger.database.faults import is_outage
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.lists.summary import contact_of
from clusters.workers.claims import while_claimed
from clusters.workers.loop import repeat
from clusters.workers.run_claims import MAX_ATTEMPTS, RunClaims

PAUSE_SECONDS = 2.0
NIGHTS_SECONDS = 120.0
"""Between the checks for nightly runs, and before the first: until then, clusters may not have responded."""
MAX_AGE = timedelta(minutes=5)  # of the state that is copied
RESPONSE_TIME = timedelta(minutes=1)
TIMEOUT_SECONDS = 4 * 3600.0  # on a busy computer, the process gets little time
CLAIMS = RunClaims(DrillRun, order=("is_nightly", "pk"))  # users wait for their runs, so these come first

log = logging.getLogger(__name__)


class RehearsalWorker:
    """Carries out one run at a time."""

    def __init__(self, process: str = "", pause_s: float = PAUSE_SECONDS) -> None:
        self._process = process or processes.own_name()
        self._pause_s = pause_s
        self._percent = 0
        self._started_at = timezone.now()
        self._nights_checked_at = time.monotonic()

    async def run(self) -> None:
        """Run until cancelled."""
        failure = "a run of rehearsals could not be read or stored"
        await repeat(self._request_and_step, seconds=self._pause_s, log=log, failure=failure)

    async def _request_and_step(self) -> None:
        if time.monotonic() - self._nights_checked_at >= NIGHTS_SECONDS:
            self._nights_checked_at = time.monotonic()
            await in_database_thread(nights.request_due, timezone.now())
        await self.step()

    async def step(self) -> None:
        """Carry out one waiting or abandoned run, if there is one."""
        if (row := await in_database_thread(self._claim, timezone.now())) is None:
            return
        self._percent = 0
        if work := await while_claimed(self._rehearse(row), renew=partial(self._renew, row), seconds=self._pause_s):
            await in_database_thread(endings.end, row, CLAIMS.own(row), work.result(), timezone.now())

    async def _rehearse(self, row: DrillRun) -> Report | Message:
        if row.attempts > MAX_ATTEMPTS:
            return say("drill-interrupted")
        try:
            state, at = await in_database_thread(_present_state, row.cluster)
            plans = await plans_of(row.cluster, state)
            report: Report = await call_with_low_priority(
                import_string(settings.BACKEND_DRILLS), state, at, row.cluster.time_zone, *([plans] if plans else []),
                timeout_s=TIMEOUT_SECONDS, on_progress=self._note_progress,
            )  # fmt: skip
            report = await asyncio.to_thread(with_replicas, report, state)
        except Refused as refused:
            return refused.message
        except TimeoutError:
            return say("drill-takes-too-long")
        except Exception as error:
            if is_outage(error):  # the run stays open, and begins again
                raise
            log.exception("cluster %s: its rehearsals have failed", log_name(row.cluster_id))
            return say("drill-simulator-failed")
        return report

    def _note_progress(self, percent: int) -> None:
        self._percent = percent

    def _claim(self, now: datetime) -> DrillRun | None:
        return CLAIMS.take_next(self._process, now, lambda row: not _awaits_response(row, self._started_at, now))

    def _renew(self, row: DrillRun) -> bool:
        return CLAIMS.renew(row, timezone.now(), self._percent)


def _awaits_response(row: DrillRun, started_at: datetime, now: datetime) -> bool:
    """Return whether the cluster is so new, or the console has started so recently, that it may respond soon."""
    is_early = any(not pauses.is_over(RESPONSE_TIME, since, now) for since in (row.requested_at, started_at))
    return row.cluster.enabled and is_early and not _has_responded(row.cluster, now)


def _has_responded(cluster: Cluster, now: datetime) -> bool:
    seen_at = sources.last_response(cluster.pk)
    return seen_at is not None and not pauses.is_over(MAX_AGE, seen_at, now) and not contact_of(cluster).old


def _present_state(cluster: Cluster) -> tuple[State, datetime]:
    """Return the state with its cluster time. Raises Refused if rehearsals on it would say nothing about today."""
    snapshot = snapshot_of(cluster)
    now = timezone.now()
    if snapshot.at is None or not _has_responded(cluster, now):
        raise Refused(say("drill-needs-response"))
    if not (snapshot.state.cluster.has_quorum and serving_nodes(snapshot.state)):
        raise Refused(say("drill-needs-quorum"))
    return snapshot.state, snapshots.cluster_time(snapshot, now)
