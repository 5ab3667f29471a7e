"""The console's gate before commands that can stop a machine as a side effect.

The engine behaves like Windows, which has no such gate. So lines of scenarios do not pass it, and forecasts only name
its refusals.
"""

import json
from collections.abc import Collection

from clustermgr.backends.simulator import confirmations
from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.commands.latest_start import late_start_refusal
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase
from clusters.domain.requests import announced_stops, remaining_nodes
from clusters.domain.values.impact import Impact

TURN_MS = 1_000


def submit(engine: Engine, key: str, command: Command, confirmed: Impact | None = None) -> None:
    """Carry out a command of the console, unless it would stop a machine that its dialog does not announce."""
    if key in engine.tasks:
        return
    # The controller has just compared the others, and has reserved their roles. Thousands of those can arrive at once.
    if confirmed and command.subject.kind in ("node", "disk"):
        confirmations.keep(engine, key, confirmed)
    if announced_stops.loss_by(engine.facts, command).nodes:
        _pass(engine, key, command, announced_stops.announced_roles(engine.facts, command))
    elif difference := confirmations.objection(engine, key, command):
        engine.finish(key, difference)
    else:
        engine.submit(key, command)


def try_again(engine: Engine, key: str, command: str, announced: str) -> None:
    """Timer: a command has waited for another node to leave."""
    if engine.is_open(key):
        del engine.tasks[key]  # the engine carries out only commands with a new key
        _pass(engine, key, codec.decode(json.loads(command)), frozenset(json.loads(announced)))


def cancel(engine: Engine, key: str) -> None:
    """Cancel a command that waits for its turn."""
    if engine.timeline.is_running(f"turn:{key}"):
        engine.timeline.stop(f"turn:{key}")
        engine.report(key, Phase.CANCELLED, say("cancelled-before-start"))


def _pass(engine: Engine, key: str, command: Command, announced: frozenset[str]) -> None:
    if announced_stops.takes_turns(engine.facts, command) and (earlier := _leaving(engine, command.subject.id)):
        roles = announced_stops.after_waiting(announced, (_noted(engine, other)[1] for other in earlier))
        engine.report(key, Phase.WAITING, say("another-node-is-leaving"))
        engine.after(TURN_MS, f"turn:{key}", "turn", key, json.dumps(codec.encode(command)), json.dumps(sorted(roles)))
        return
    still = announced_stops.still_announced(engine.facts, command, announced, confirmations.of_task(engine, key))
    excused = still | announced_stops.movable_roles(engine.facts, command)
    if reason := confirmations.objection(engine, key, command) or _refusal(engine, command, excused):
        engine.finish(key, reason)
        return
    engine.submit(key, command)
    if engine.is_open(key) and command.subject.kind == "node":
        engine.memo[_note(command)] = json.dumps([key, sorted(announced), codec.encode(command)])


def _leaving(engine: Engine, but: str) -> list[Command]:
    """Return the commands for other nodes that have passed the gate, and have not taken their last step."""
    others = (kind(node.id) for node in engine.facts.nodes() if node.id != but for kind in announced_stops.LEAVING)
    return [command for command in others if engine.is_open(_noted(engine, command)[0])]


def last_refusal(engine: Engine, key: str, command: Command) -> Message:
    """Return why a command that has passed the gate must not take its last step now, or NOTHING."""
    task, announced, command = _noted(engine, command)
    if not key or task != key:
        return NOTHING
    del engine.memo[_note(command)]
    still = announced_stops.still_announced(engine.facts, command, announced, confirmations.of_task(engine, key))
    return _refusal(engine, command, still)


def _noted(engine: Engine, command: Command) -> tuple[str, list[str], Command]:
    """Return the task with which such a command has passed the gate, or "", its announced roles, and that command."""
    task, announced, *passed = json.loads(str(engine.memo.get(_note(command), '["", []]')))
    return task, announced, codec.decode(passed[0]) if passed else command  # version 1.3 did not store it


def _note(command: Command) -> str:
    return f"announced:{command.name}:{command.subject.id}"


def _refusal(engine: Engine, command: Command, announced: Collection[str]) -> Message:
    """A node without power has no running machines, whatever the cluster still believes."""
    loss = announced_stops.loss_by(engine.facts, command)
    now = engine.moment()
    if too_late := late_start_refusal(command, now):
        return too_late
    members = remaining_nodes.nodes_to_ask(engine.facts, command)
    silent = [node for node in members if node.id not in engine.world.powered]
    if unknown := remaining_nodes.silence_refusal(engine.facts, command, silent):
        return unknown
    machines = announced_stops.machines_of(engine.facts, engine.world.powered.intersection(loss.nodes))
    proofs = (
        announced_stops.proof_of(node, (found for found in machines if found.node == node), now, loss, announced)
        for node in loss.nodes
    )
    return announced_stops.departure_refusal(engine.facts, command, ()) or announced_stops.refusal(loss, proofs, now)
