"""Keeps the confirmed impacts of open tasks in the engine, so that checkpoints contain them."""

import json

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message
from clusters.domain.requests.last_comparison import unconfirmed_refusal
from clusters.domain.values.impact import Impact, impact_json, stored_impact

PREFIX = "confirmed:"


def keep(engine: Engine, key: str, confirmed: Impact) -> None:
    """Keep the impact of a new task, and forget those of ended ones."""
    for name in [name for name in engine.memo if name.startswith(PREFIX)]:
        if not engine.is_open(name.removeprefix(PREFIX)):
            del engine.memo[name]
    engine.memo[PREFIX + key] = json.dumps(impact_json(confirmed), sort_keys=True)


def of_task(engine: Engine, key: str) -> Impact | None:
    return stored_impact(json.loads(str(engine.memo.get(PREFIX + key, "null"))))


def objection(engine: Engine, key: str, command: Command) -> Message:
    """Return what the command of a task would now do beyond its impact, or NOTHING."""
    confirmed = of_task(engine, key)
    return unconfirmed_refusal(confirmed, command, engine.state()) if confirmed else NOTHING
