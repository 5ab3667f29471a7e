"""Evaluates and repeats recordings, one at a time, in a process with low priority.

A job stays in its row until it has a result. If its console stops, any console continues it after `ABANDONED`.
"""

import asyncio
import logging
import zlib
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Q, TextField
from django.db.models.functions import Cast
from django.utils import timezone

from clustermgr.rehearsals.domain.recordings.evaluation import Evaluation
from clustermgr.rehearsals.domain.recordings.repetition import Repetition
from clustermgr.rehearsals.domain.recordings.steps import Recorded, decode_steps
from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.services.low_priority import call_with_low_priority
from clustermgr.rehearsals.services.recordings import known_snapshot
from clusters.domain import codec
from clusters.domain.state import State
from clusters.ledger import clocks
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Change, Cluster
from clusters.models.lookups import Prepared

PAUSE_SECONDS = 2.0
RENEW_SECONDS = 10.0
TIMEOUT_SECONDS = 1800.0
ABANDONED = timedelta(seconds=45)

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class RecordingWorker:
    """`evaluate` returns the scenario, too. `repeat` gets the present state, its time and zone, and
    the numbers of replaced names."""

    evaluate: Callable[[Recorded], tuple[str, Evaluation]]
    repeat: Callable[[Recorded, State, datetime, str, Mapping[str, int]], Repetition]

    async def run(self) -> None:
        """Do the jobs until cancelled."""
        while True:
            try:
                while await self.step():
                    pass
            except Exception:
                # The database may be unavailable.
                log.exception("the jobs of recordings could not be read or stored")
            await asyncio.sleep(PAUSE_SECONDS)

    async def step(self) -> bool:
        """Do the oldest job; return whether there was one."""
        row = await in_database_thread(_claim, timezone.now())
        if row is None:
            return False
        work = asyncio.create_task(self._calculate(row))
        try:
            while not (await asyncio.wait([work], timeout=RENEW_SECONDS))[0]:
                if not await in_database_thread(_store, row, {"job_seen_at": timezone.now()}):
                    return True
        finally:
            work.cancel()
            await asyncio.wait([work])
        if error := work.exception():
            log.error("recording %s: its job %r has failed", row.pk, row.job, exc_info=error)
        values = {"has_job_failed": True} if error else {**work.result(), "job": ""}
        await in_database_thread(_store, row, {**values, "job_seen_at": None})
        return True

    async def _calculate(self, row: Recording) -> dict[str, Any]:
        """Return the values to store."""
        recorded = await in_database_thread(_recorded, row)
        if row.job == Recording.Job.EVALUATE:
            text, evaluation = await call_with_low_priority(self.evaluate, recorded, timeout_s=TIMEOUT_SECONDS)
            return {"scenario": text, "evaluation": codec.encode(evaluation)}
        now = timezone.now()
        present = *await in_database_thread(_present, row.cluster, now), row.cluster.time_zone, row.numbers
        repetition = await call_with_low_priority(self.repeat, recorded, *present, timeout_s=TIMEOUT_SECONDS)
        return {"repetition": codec.encode(repetition), "repeated_at": now}


_any_job = Prepared(lambda: Recording.objects.filter(has_job_failed=False).exclude(job="").values_list("pk")[:1])


def _claim(now: datetime) -> Recording | None:
    if not _any_job():
        return None  # as usual, and the next query takes much longer to build
    is_free = Q(job_seen_at=None) | ~Q(job_seen_at__range=(now - ABANDONED, now + ABANDONED))
    waiting = Recording.objects.filter(is_free, has_job_failed=False).exclude(job="")
    number = waiting.order_by("pk").values_list("pk", flat=True).first()
    if number is None or not waiting.filter(pk=number).update(job_seen_at=now):
        return None
    return Recording.objects.select_related("cluster").defer("scenario").filter(pk=number).first()


def _store(row: Recording, values: Mapping[str, Any]) -> bool:
    """Return False if the recording was deleted, or another process has finished the job."""
    return bool(Recording.objects.filter(pk=row.pk, job=row.job).update(**values))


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
