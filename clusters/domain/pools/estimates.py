"""Estimates the end of a repair from its progress."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import pairwise

from clusters.domain.pools.items import StorageJob
from clusters.domain.pools.states import StorageJobState

MIN_STEPS = 3
MAX_SPREAD = 1.5  # between the fastest and the slowest step
MAX_TIME_LEFT = timedelta(days=30)


def estimated_end(seen: Sequence[tuple[datetime, StorageJob]]) -> datetime | None:
    """Return when the job ends; None unless its last steps were steady. `seen` are its changes, oldest first."""
    speeds = [_speed(*before, *after) for before, after in pairwise(seen[-MIN_STEPS - 1 :])]
    if len(speeds) < MIN_STEPS or min(speeds) <= 0 or max(speeds) > MAX_SPREAD * min(speeds):
        return None
    at, job = seen[-1]
    seconds = (job.bytes_left or 0) * len(speeds) / sum(speeds)
    return at + timedelta(seconds=seconds) if seconds < MAX_TIME_LEFT.total_seconds() else None


def _speed(since: datetime, before: StorageJob, until: datetime, after: StorageJob) -> float:
    if before.bytes_left is None or after.bytes_left is None or before.bytes_total != after.bytes_total:
        return 0
    is_running = after.state is StorageJobState.RUNNING and until > since
    return (before.bytes_left - after.bytes_left) / (until - since).total_seconds() if is_running else 0
