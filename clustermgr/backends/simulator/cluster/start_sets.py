"""Commands for sets of start order."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.roles import start_order
from clusters.domain.commands import AddStartSet, ChangeStartSet, RemoveStartSet
from clusters.domain.editing import start_sets
from clusters.domain.keys import Key


@handles(AddStartSet, ChangeStartSet)
def set_start_set(engine: Engine, key: str, command: AddStartSet | ChangeStartSet) -> None:
    """Create or change a set. Roles that wait are checked by the new settings."""
    reason = start_sets.refusal(engine.facts, command)
    if not reason:
        engine.put(start_sets.set_of(command, engine.facts))
        start_order.check_soon(engine)
    engine.finish(key, reason)


@handles(RemoveStartSet)
def remove_start_set(engine: Engine, key: str, command: RemoveStartSet) -> None:
    """Remove a set."""
    reason = start_sets.refusal(engine.facts, command)
    if not reason:
        engine.remove(Key("set", command.start_set))
        start_order.check_soon(engine)
    engine.finish(key, reason)
