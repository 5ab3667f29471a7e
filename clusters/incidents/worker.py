"""Keeps the incidents of all clusters up to date that this process controls.

One query a second finds the clusters that have changed. All others need no work.
"""

import logging
from datetime import datetime, timedelta
from time import thread_time

from django.utils import timezone

from clusters.domain.incidents.conditions.problems import Thresholds
from clusters.incidents.evaluator import Evaluator
from clusters.incidents.thresholds import ChangedThresholds
from clusters.ledger import notify, processes
from clusters.ledger.database.faults import is_outage
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.lease import LeaseLost
from clusters.ledger.log_names import log_name
from clusters.models import Ledger
from clusters.models.query_internals import Prepared
from clusters.workers.loop import Pause, repeat

MIN_PAUSE_SECONDS = 1.0
MAX_PAUSE_SECONDS = 10.0
PAUSE_FACTOR = 10  # large failures must leave processor time for other work
RETRY_SECONDS = 3.0  # while the database is away
READ_THRESHOLDS = timedelta(minutes=1)
RETRY_AFTER_ERROR = timedelta(minutes=1)  # an error that returns at once must not fill the log

HEAD = ("cluster_id", "term", "seq", "epoch", "at", "read_at")

log = logging.getLogger(__name__)


class IncidentWorker:
    """The incidents of the clusters that one process controls."""

    def __init__(self, process: str = "") -> None:
        leased = Ledger.objects.filter(lease_holder=process or processes.own_name(), cluster__enabled=True)
        self._leased_heads = Prepared(lambda: leased.values_list(*HEAD))  # no instances: most clusters have not changed
        self._evaluators: dict[int, Evaluator] = {}
        self._failed_at: dict[int, datetime] = {}  # clusters whose evaluation failed
        self._thresholds: ChangedThresholds | None = None
        self._thresholds_read_at: datetime | None = None

    async def run(self) -> None:
        """Evaluate the clusters until cancelled."""
        await repeat(
            self._step, seconds=RETRY_SECONDS, log=log, failure="the clusters could not be checked for incidents"
        )

    async def _step(self) -> Pause:
        numbers, seconds = await in_database_thread(self._evaluate_all, timezone.now())
        for cluster_id, number in numbers.items():
            await notify.position_changed(cluster_id, number)
        return Pause(min(max(MIN_PAUSE_SECONDS, PAUSE_FACTOR * seconds), MAX_PAUSE_SECONDS))

    def _evaluate_all(self, now: datetime) -> tuple[dict[int, int], float]:
        """Return the new numbers, and the processor time that this took."""
        started = thread_time()
        return self.evaluate(now), thread_time() - started

    def evaluate(self, now: datetime) -> dict[int, int]:
        """Evaluate the clusters that changed. Return the new sequence number of those whose incidents changed.

        `now` is wall time.
        """
        heads = {head[0]: head for head in self._leased_heads()}
        for cluster_id in self._evaluators.keys() - heads.keys():
            del self._evaluators[cluster_id]
        all_thresholds = self._read_thresholds(now)
        numbers: dict[int, int] = {}
        for cluster_id, head in heads.items():
            term, seq = head[1:3]
            evaluator = self._evaluators.get(cluster_id)
            if evaluator is None or evaluator.term != term:
                evaluator = self._evaluators[cluster_id] = Evaluator(cluster_id, term)
            thresholds = all_thresholds.of(cluster_id)
            if evaluator.is_due(seq, thresholds, now) and not self._has_just_failed(cluster_id, now):
                ledger = Ledger(**dict(zip(HEAD, head, strict=True)))
                number = self._evaluate(evaluator, ledger, thresholds, now)
                numbers |= {cluster_id: number} if number else {}
        return numbers

    def _read_thresholds(self, now: datetime) -> ChangedThresholds:
        """Return the thresholds, which are read once a minute."""
        read_at = self._thresholds_read_at
        if self._thresholds is None or read_at is None or abs(now - read_at) >= READ_THRESHOLDS:
            self._thresholds = ChangedThresholds()
            self._thresholds_read_at = now
        return self._thresholds

    def _has_just_failed(self, cluster_id: int, now: datetime) -> bool:
        failed_at = self._failed_at.get(cluster_id)
        return failed_at is not None and abs(now - failed_at) < RETRY_AFTER_ERROR

    def _evaluate(self, evaluator: Evaluator, head: Ledger, thresholds: Thresholds, now: datetime) -> int | None:
        """Evaluate one cluster. Errors are logged, so that they never affect other clusters."""
        try:
            return evaluator.evaluate(head, thresholds, now)
        except LeaseLost:
            log.info("cluster %s: another process evaluates its incidents", log_name(evaluator.cluster_id))
        except Exception as error:
            if is_outage(error):  # no fault of this cluster, so its alerts must not wait
                log.warning("cluster %s: its incidents could not be stored: %r", log_name(evaluator.cluster_id), error)
            else:
                log.exception("cluster %s: its incidents could not be evaluated", log_name(evaluator.cluster_id))
                self._failed_at[evaluator.cluster_id] = now
        # A new evaluator reads again what is stored.
        del self._evaluators[evaluator.cluster_id]
        return None
