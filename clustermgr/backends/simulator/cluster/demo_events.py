"""Small random events of demo clusters, if they are switched on, and the speed of the clock."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clusters.domain.commands import SetClock, SetLife

EVERY_MS = (60_000, 240_000)
TIMER = "life"


@handles(SetLife)
def set_life(engine: Engine, key: str, command: SetLife) -> None:
    """Switch random events on or off."""
    switch(engine, command.on)
    engine.finish(key)


def switch(engine: Engine, on: bool) -> None:
    """Switch random events on or off."""
    engine.change(engine.facts.cluster, alive=on)
    if on:
        engine.after(engine.random.randint(*EVERY_MS), TIMER, "life")
    else:
        engine.timeline.stop(TIMER)


def cause_event(engine: Engine) -> None:
    """Timer: cause a random event, if no change is in progress."""
    is_idle = not (engine.role_changes or engine.transfers or engine.drains) and engine.facts.cluster.has_quorum
    if is_idle and engine.tables.on_life:
        engine.random.choice(engine.tables.on_life)(engine)
    engine.after(engine.random.randint(*EVERY_MS), TIMER, "life")


@handles(SetClock)
def set_clock(engine: Engine, key: str, command: SetClock) -> None:
    """Change the speed of the clock."""
    engine.change(engine.facts.cluster, speed=float(command.speed))
    engine.finish(key)
