"""The console's gate before commands that can stop a machine as a side effect.

The engine behaves like Windows, which has no such gate. So lines of scenarios and forecasts do not pass it.
"""

import json
from collections.abc import Collection

from clusters.backends.simulator.engine.engine import Engine
from clusters.domain import announced_stops
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message


def submit(engine: Engine, key: str, command: Command) -> None:
    """Carry out a command of the console, unless it would stop a machine that its dialog does not announce."""
    if key in engine.tasks or not announced_stops.loss_by(engine.facts, command).nodes:
        engine.submit(key, command)
        return
    announced = announced_stops.announced_roles(engine.facts, command)
    if reason := _refusal(engine, command, announced | announced_stops.movable_roles(engine.facts, command)):
        engine.finish(key, reason)
        return
    engine.submit(key, command)
    if engine.is_open(key) and command.subject.kind == "node":
        engine.memo[_note(command)] = json.dumps([key, sorted(announced)])


def last_refusal(engine: Engine, key: str, command: Command) -> Message:
    """Return why a command that has passed the gate must not take its last step now, or NOTHING."""
    task, announced = json.loads(str(engine.memo.get(_note(command), '["", []]')))
    if not key or task != key:
        return NOTHING
    del engine.memo[_note(command)]
    return _refusal(engine, command, announced_stops.announced_roles(engine.facts, command).intersection(announced))


def _note(command: Command) -> str:
    return f"announced:{command.name}:{command.subject.id}"


def _refusal(engine: Engine, command: Command, announced: Collection[str]) -> Message:
    """A node without power has no running machines, whatever the cluster still believes."""
    loss, now = announced_stops.loss_by(engine.facts, command), engine.moment()
    machines = announced_stops.machines_of(engine.facts, engine.world.powered.intersection(loss.nodes))
    proofs = (
        announced_stops.proof_of(node, (found for found in machines if found.node == node), now, loss, announced)
        for node in loss.nodes
    )
    return announced_stops.refusal(loss, proofs, now)
