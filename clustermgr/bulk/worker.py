"""Sends the lines of confirmed bulk edits, and follows their operations."""

import logging
from datetime import datetime, timedelta
from functools import partial

from django.utils import timezone

from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services.edits import withdraw_request
from clustermgr.bulk.services.following import Follower
from clustermgr.bulk.services.sending import Sender, cancel_some
from clusters.domain.times import pauses
from clusters.ledger import processes
from clusters.ledger.database.faults import is_outage
from clusters.ledger.database.threads import in_database_thread
from clusters.models.query_internals import any_row_without
from clusters.workers.loop import Pause, repeat
from clusters.workers.run_claims import ABANDONED

PAUSE_SECONDS = 1.0
BETWEEN_STEPS = Pause(0.05)
"""Other writers get their turn in this time."""
FOLLOWED_EVERY = timedelta(seconds=PAUSE_SECONDS)
RENEWED_EVERY = ABANDONED / 4

log = logging.getLogger(__name__)


class _Work:
    """What this process remembers of one part. All of it can be read again."""

    def __init__(self, part: BulkEdit) -> None:
        self._part = part
        self._sender = Sender(part)
        self._follower = Follower(part, self._sender.lines)
        self._followed_at: datetime | None = None
        self._not_cancelled: set[int] = set()

    def step(self, now: datetime) -> bool:
        """Return whether the next step should follow immediately."""
        if self._sender.has_more:
            self._sender.step()
        user = self._part.stopped_by
        if user is not None:  # the request may have been stored at the moment of the stop
            withdraw_request(self._part, user)
        has_more = self._sender.has_more or (user is not None and cancel_some(self._part, user, self._not_cancelled))
        if not has_more or self._followed_at is None or pauses.is_over(FOLLOWED_EVERY, self._followed_at, now):
            self._followed_at = now
            self._follower.step(now)
        return has_more


class BulkWorker:
    """One process works on each part. Another one continues when that process has ended."""

    def __init__(self, process: str = "") -> None:
        self._process = process or processes.own_name()
        self._work: dict[int, _Work] = {}

    async def run(self) -> None:
        step = partial(in_database_thread, self.step)
        await repeat(step, seconds=PAUSE_SECONDS, log=log, failure="the bulk edits could not be read")

    def step(self, now: datetime | None = None) -> Pause | None:
        """Do one step of each open part."""
        if not any_row_without(BulkEdit, "idle_since"):
            self._work.clear()
            return None
        now = now or timezone.now()
        open_parts = list(
            BulkEdit.objects.filter(idle_since=None).order_by("pk").values_list("pk", "process", "seen_at")
        )
        own = [number for number, process, seen_at in open_parts if self._claim(number, process, seen_at, now)]
        self._work = {number: work for number, work in self._work.items() if number in own}
        return BETWEEN_STEPS if sum(self._step_of(number, now) for number in own) else None

    def _claim(self, number: int, process: str, seen_at: datetime | None, now: datetime) -> bool:
        """`seen_at` is renewed only after a step, so that the step can see how long the console was down."""
        if process == self._process:
            return True
        if process and seen_at and not pauses.is_over(ABANDONED, seen_at, now) and not processes.is_dead(process):
            return False
        return bool(BulkEdit.objects.filter(pk=number, process=process).update(process=self._process))

    def _step_of(self, number: int, now: datetime) -> bool:
        try:
            if number not in self._work:
                self._work[number] = _Work(BulkEdit.objects.select_related("cluster").get(pk=number))
            has_more = self._work[number].step(now)
            BulkEdit.objects.filter(pk=number, seen_at__lt=now - RENEWED_EVERY).update(seen_at=now)
        except Exception as error:  # the other edits must continue
            if is_outage(error):
                raise
            log.exception("the part %s of a bulk edit could not continue", number)
            return False
        return has_more
