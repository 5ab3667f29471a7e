"""Finds out whether a patching run is late: it has not begun in time, or was held up in the middle.

The cause does not matter: the console was off, the cluster did not respond, or a check refused the next step.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching.run import Run, hold
from clusters.domain.messages import say
from clusters.domain.values.delays import MAX_DELAY, MAX_DELAY_MINUTES

NOTED_EVERY = timedelta(minutes=1)


def is_late(run: Run, now: datetime, speed: float) -> bool:
    """Return whether nothing has happened for too long. `speed` is that of the cluster's clock."""
    return not run.is_held and now - _last_activity(run, now) > MAX_DELAY * max(speed, 1)


def held_for_delay(run: Run) -> Run:
    """Return the run that waits for a person because it is late. One that was paused for a cause keeps that."""
    if run.message:
        return hold(run, run.message)
    has_begun = any(step.at >= run.begins_at for work in run.nodes for step in work.reached)
    late = say("patching-late", minutes=MAX_DELAY_MINUTES)
    return hold(run, say("patching-held-up", minutes=MAX_DELAY_MINUTES) if has_begun else late)


def noted_as_active(run: Run, now: datetime) -> Run:
    """Return the run after it was seen at work. Most calls change nothing, because each change is stored."""
    return replace(run, active_at=now) if now - _last_activity(run, now) >= NOTED_EVERY else run


def _last_activity(run: Run, now: datetime) -> datetime:
    reached = (step.at for work in run.nodes for step in work.reached)
    times = (run.active_at or run.begins_at, *reached)
    # Later times were stored while the clock was wrong.
    return max((run.begins_at, *(at for at in times if at <= now + MAX_DELAY)))
