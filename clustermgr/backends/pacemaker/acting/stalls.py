"""Detects operations without progress. A single observation is not enough, because Pacemaker may be about to plan or to
try another node. So an operation fails only after some time and several observations."""

import time
from collections.abc import Callable
from dataclasses import dataclass

from clustermgr.backends.pacemaker.acting.waiting import START_GRACE
from clusters.domain.operations import RUNNING, Phase, Task

MIN_STALL_SECONDS = 15.0  # Pacemaker starts its work within a second, or a few seconds in very large clusters
MIN_OBSERVATIONS = 4  # for very large clusters, in which an observation takes long


@dataclass(frozen=True, slots=True)
class Stalled(Task):
    """An operation that has not reached its goal while Pacemaker is idle. The message says why."""

    ending: Phase = Phase.FAILED  # if that lasts


class Stalls:
    """Remembers for each operation since when, and for how many observations, there is no progress."""

    def __init__(self, now: Callable[[], float] = time.monotonic) -> None:
        self._since: dict[str, tuple[float, int]] = {}
        self._now = now

    def with_stall(self, key: str, task: Task) -> Task:
        """Return the task, or its ending after too long without progress. Call this once per observation.

        New operations have no reason yet, because the view may be older than the request.
        """
        if not isinstance(task, Stalled):
            self._since.pop(key, None)
            return task
        now = self._now()
        since, observations = self._since.get(key, (now, 0))
        self._since[key] = since, observations + 1
        if now - since < START_GRACE.total_seconds():
            return RUNNING
        if observations + 1 < MIN_OBSERVATIONS or now - since < MIN_STALL_SECONDS:
            return task
        del self._since[key]
        return Task(task.ending, message=task.message)
