"""Checks that the state agrees with operations that succeeded."""

from collections.abc import Callable
from typing import Any

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.items import Node
from clusters.domain.states import ResourceState, RoleState
from vms.domain import commands as vm_commands

ENDED = frozenset({ResourceState.OFFLINE, ResourceState.FAILED})


def contradicts_success(engine: Engine, command: Command) -> bool:
    """Return whether the state contradicts the success of the command."""
    check = CHECKS.get(type(command))
    return check is not None and not check(engine, command)


def _runs(engine: Engine, command: Any) -> bool:
    return engine.facts.role(command.role).state is RoleState.ONLINE


def _is_off(engine: Engine, command: Any) -> bool:
    return all(found.state is ResourceState.OFFLINE for found in engine.facts.resources_of(command.role))


def _is_on_target(engine: Engine, command: Any) -> bool:
    return command.target in ("", engine.facts.role(command.role).owner)


def _has_ended(engine: Engine, command: Any) -> bool:
    return engine.facts.resource(f"{command.role}.vm").state in ENDED


def _is_paused(engine: Engine, command: Any) -> bool:
    empty = not command.drain or not engine.facts.roles_on(command.node)
    return engine.facts.node(command.node).paused and empty


def _is_gone(engine: Engine, command: Any) -> bool:
    return engine.facts.find(Node, command.node) is None


def _has_restarted(engine: Engine, command: Any) -> bool:
    return not command.restart or command.node in engine.world.powered


CHECKS: dict[type, Callable[[Engine, Any], bool]] = {
    commands.StartRole: _runs,
    commands.StopRole: _is_off,
    commands.MoveRole: _is_on_target,
    vm_commands.LiveMigrate: _is_on_target,
    vm_commands.QuickMigrate: _is_on_target,
    vm_commands.SaveMachine: _has_ended,
    vm_commands.ShutDownMachine: _has_ended,
    vm_commands.TurnOffMachine: _has_ended,
    commands.PauseNode: _is_paused,
    commands.ShutDownNode: _has_restarted,
    commands.EvictNode: _is_gone,
}
