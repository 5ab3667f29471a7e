"""Advances a demo cluster over the time in which the console was stopped."""

from clustermgr.backends.simulator.cluster import demo_events
from clustermgr.backends.simulator.engine.engine import Engine

SIMULATED_MS = 3 * 3_600_000


def catch_up(engine: Engine, until: int) -> None:
    """Advance to that time, without random events.

    Only the first and the last hours of a long time are simulated. In the first, open work ends. A timer that repeats,
    such as the restart of a failed role, would otherwise fill the history and delay the start.
    """
    has_events = engine.timeline.is_running(demo_events.TIMER)
    engine.timeline.stop(demo_events.TIMER)
    engine.run_until(min(until, engine.now + SIMULATED_MS))
    engine.timeline.skip_to(until - SIMULATED_MS)
    engine.run_until(until)
    if has_events:
        demo_events.switch(engine, on=True)
