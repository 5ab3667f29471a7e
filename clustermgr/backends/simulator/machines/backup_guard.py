"""Refuses or delays commands because of backups, as the console does on Windows (L07)."""

import json
from collections.abc import Sequence
from datetime import timedelta

from clustermgr.backends.simulator import confirmations
from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain import codec
from clusters.domain.commands import Command, MoveDisk, PauseNode, ShutDownNode
from clusters.domain.commands.proof import needs_proof
from clusters.domain.items import Node
from clusters.domain.messages import Message, say
from clusters.domain.operations import Phase
from clusters.domain.placement import backups
from clusters.domain.requests.announced_stops import movable_roles
from clusters.domain.verdicts.delayed_drains import delayed_drain_refusal, risks_of_drain
from vms.domain.actions import checkpoint_rules
from vms.domain.commands import MoveStorage

CHECK_MS = 5_000
MAX_WAIT_MS = backups.MAX_WAIT // timedelta(milliseconds=1)


def holds(engine: Engine, key: str, command: Command) -> bool:
    """Return whether the command is refused, or has to wait."""
    if reason := _refusal(engine, command):
        engine.finish(key, reason)
        return True
    if roles := _awaited(engine, command):
        risks = risks_of_drain(engine.facts, command) if isinstance(command, PauseNode) else ()
        text = json.dumps([codec.encode(command), risks])
        check(engine, key, text, engine.now + MAX_WAIT_MS, _is_paused(engine, command))
    return bool(roles)


def check(engine: Engine, key: str, text: str, until: int, was_paused: bool) -> None:
    """Timer: carry out a waiting command if its backups have ended."""
    encoded, risks = json.loads(text)
    command = codec.decode(encoded)
    roles = _awaited(engine, command)
    if was_paused and not _is_paused(engine, command):  # resuming a node ends its drain
        engine.report(key, Phase.CANCELLED, say("cancelled-by-user"))
    elif not roles and isinstance(command, PauseNode) and (why := delayed_drain_refusal(engine.facts, command, risks)):
        engine.finish(key, why)
    elif not roles and (difference := confirmations.objection(engine, key, command)):
        engine.finish(key, difference)
    elif not roles:
        engine.report(key, Phase.RUNNING)
        engine.carry_out(key, command)
    elif engine.now >= until:
        engine.finish(key, backups.waited_in_vain(roles))
    else:
        engine.report(key, Phase.WAITING, backups.waiting_for(roles))
        engine.after(CHECK_MS, f"backup-wait:{key}", "backup-wait", key, text, until, was_paused)


def cancel(engine: Engine, key: str) -> None:
    if engine.timeline.is_running(f"backup-wait:{key}"):
        engine.timeline.stop(f"backup-wait:{key}")
        engine.report(key, Phase.CANCELLED, say("cancelled-by-user"))


def _refusal(engine: Engine, command: Command) -> Message:
    if isinstance(command, MoveDisk):
        return backups.volume_move_refusal(engine.facts, command.disk)
    if isinstance(command, ShutDownNode) and movable_roles(engine.facts, command):
        return backups.refusal(backups.holding_node(engine.facts, command.node))
    if needs_proof(command) and not isinstance(command, PauseNode):
        return backups.refusal(backups.holding_node(engine.facts, command.subject.id))
    return checkpoint_rules.refusal(engine.facts, command)


def _awaited(engine: Engine, command: Command) -> Sequence[backups.BackedUp]:
    if isinstance(command, PauseNode) and command.drain:
        return backups.holding_node(engine.facts, command.node)
    return backups.of_role(engine.facts, command.role) if isinstance(command, MoveStorage) else []


def _is_paused(engine: Engine, command: Command) -> bool:
    node = engine.facts.get(command.subject)
    return isinstance(node, Node) and node.paused
