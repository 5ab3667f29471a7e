"""Evaluates and repeats recordings, one at a time, in a process with low priority.

A job stays in its row until it has a result. If its console stops, any console continues it after `ABANDONED`.
"""

import logging
import zlib
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from django.conf import settings
from django.db.models import Q, TextField
from django.db.models.functions import Cast
from django.utils import timezone
from django.utils.module_loading import import_string

from clustermgr.rehearsals.domain.recordings.steps import Recorded, decode_steps
from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.services.low_priority import call_with_low_priority
from clustermgr.rehearsals.services.recordings import known_snapshot
from clusters.domain import codec
from clusters.domain.state import State
from clusters.ledger import clocks
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Change, Cluster
from clusters.models.query_internals import Prepared
from clusters.workers.claims import Claims, while_claimed
from clusters.workers.loop import repeat

PAUSE_SECONDS = 2.0
RENEW_SECONDS = 10.0
TIMEOUT_SECONDS = 1800.0
ABANDONED = timedelta(seconds=45)
CLAIMS = Claims(Recording.objects.filter(has_job_failed=False), marks=("job", "job_seen_at"))

log = logging.getLogger(__name__)


class RecordingWorker:
    """Does one job at a time."""

    async def run(self) -> None:
        """Do the jobs until cancelled."""
        failure = "the jobs of recordings could not be read or stored"
        await repeat(self._do_all, seconds=PAUSE_SECONDS, log=log, failure=failure)

    async def _do_all(self) -> None:
        while await self.step():
            pass

    async def step(self) -> bool:
        """Do the oldest job; return whether there was one."""
        row = await in_database_thread(_claim, timezone.now())
        if row is None:
            return False
        work = await while_claimed(self._calculate(row), renew=partial(_renew, row), seconds=RENEW_SECONDS)
        if work is None:
            return True
        if error := work.exception():
            log.error("recording %s: its job %r has failed", row.pk, row.job, exc_info=error)
        values = {"has_job_failed": True} if error else {**work.result(), "job": ""}
        await in_database_thread(partial(CLAIMS.store, row, **values, job_seen_at=None))
        return True

    async def _calculate(self, row: Recording) -> dict[str, Any]:
        """Return the values to store."""
        recorded = await in_database_thread(_recorded, row)
        if row.job == Recording.Job.EVALUATE:
            evaluate = import_string(f"{settings.BACKEND_RECORDINGS}.evaluate")
            text, evaluation = await call_with_low_priority(evaluate, recorded, timeout_s=TIMEOUT_SECONDS)
            return {"scenario": text, "evaluation": codec.encode(evaluation)}
        now = timezone.now()
        present = *await in_database_thread(_present, row.cluster, now), row.cluster.time_zone, row.numbers
        repeat_recording = import_string(f"{settings.BACKEND_RECORDINGS}.repeat")
        repetition = await call_with_low_priority(repeat_recording, recorded, *present, timeout_s=TIMEOUT_SECONDS)
        return {"repetition": codec.encode(repetition), "repeated_at": now}


_any_job = Prepared(lambda: Recording.objects.filter(has_job_failed=False).exclude(job="").values_list("pk")[:1])


def _claim(now: datetime) -> Recording | None:
    if not _any_job():
        return None  # as usual, and the next query takes much longer to build
    is_free = Q(job_seen_at=None) | ~Q(job_seen_at__range=(now - ABANDONED, now + ABANDONED))
    waiting = Recording.objects.filter(is_free, has_job_failed=False).exclude(job="")
    row = waiting.select_related("cluster").defer("scenario").order_by("pk").first()
    return row if row and CLAIMS.take(row, job_seen_at=now) else None


def _renew(row: Recording) -> bool:
    """Return False if the recording was deleted, or another process has taken the job over."""
    return CLAIMS.store(row, job_seen_at=timezone.now())


def _recorded(row: Recording) -> Recorded:
    state = zlib.decompress(row.first_state).decode()
    recorded = Recorded(row.time_zone, row.began, row.duration_ms, decode_steps(row.steps), state)
    if row.job == Recording.Job.REPEAT:
        return recorded
    changes = Change.objects.filter(cluster_id=row.cluster_id, seq__gt=row.first_seq, seq__lte=row.last_seq)
    rows = changes.order_by("seq", "id").values_list("at", "recorded_at", "kind", "key", Cast("after", TextField()))
    return replace(recorded, changes=tuple(rows))


def _present(cluster: Cluster, now: datetime) -> tuple[State, datetime]:
    """Raises Refused: the cluster may have stopped responding while the job was waiting."""
    snapshot = known_snapshot(cluster)
    return snapshot.state, clocks.present_time(cluster.pk, snapshot, now)
