"""Finds what a command takes from a virtual machine, because of its content and the state of the machine."""

from collections.abc import Iterator
from contextlib import suppress

from clusters.domain.actions.definition import CommandEffect, Risk
from clusters.domain.bookings import may_run
from clusters.domain.items import Role, key_of
from clusters.domain.limits import Refusals
from clusters.domain.messages import say
from clusters.domain.placement.dependents import dependent_roles
from clusters.domain.placement.recovery import MoveMethod, drain_method
from clusters.domain.state import State, for_last_state
from clusters.domain.values.traits import Trait
from vms.domain.actions import checkpoint_rules
from vms.domain.commands import ApplyCheckpoint, DeleteCheckpoint, LiveMigrate, SetMachine, SetOfflineAction
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import OfflineAction, Power, StopAction, VirtualMachine
from vms.domain.live_changes import waits_for_start
from vms.domain.setting_specs import READERS

DEFAULT_THRESHOLD = "2000"
"""Counts on Windows while `MoveTypeThreshold` is unread: a drain quick migrates below medium priority."""

_refusals = for_last_state(Refusals)


def moves_live(state: State, role: Role) -> bool:
    """Return whether the cluster live migrates the role when it moves it by itself."""
    machine = state.find(VirtualMachine, role.id)
    return machine is not None and machine.power is Power.RUNNING and is_drained_live(state, role)


def is_drained_live(state: State, role: Role) -> bool:
    """Return the same for the time when the machine of the role runs."""
    return not _refusals(state).reason(LiveMigrate, key_of(role)) and method_of_drain(state, role) is MoveMethod.LIVE


def method_of_drain(state: State, role: Role) -> MoveMethod:
    """Return how the cluster wants to move the running machine."""
    default = DEFAULT_THRESHOLD if Trait.WINDOWS in state.cluster.traits else ""
    threshold = dict(state.cluster.properties).get("MoveTypeThreshold", default)
    machine = state.find(VirtualMachine, role.id)
    return drain_method(
        role.priority, int(threshold) if threshold.isdecimal() else 0, machine.default_move if machine else None
    )


def turned_off(state: State, role: str) -> Iterator[CommandEffect]:
    """Yield that the offline action of a machine turns it off."""
    machine = _in_use(state, role)
    if machine and machine.offline_action is OfflineAction.TURN_OFF and machine.power is not Power.SAVED:
        yield CommandEffect(Risk.DESTROYS, say("offline-action-turns-off", names=machine.name), role=role)


def turned_off_later(command: SetMachine | SetOfflineAction, state: State) -> Iterator[CommandEffect]:
    """With this offline action, *Stop* and *Move* turn the machine off."""
    wanted = command.action if isinstance(command, SetOfflineAction) else _wanted(command, "offline_action")
    machine = state.find(VirtualMachine, command.role)
    if wanted in (OfflineAction.TURN_OFF, None) and not (machine and machine.offline_action is OfflineAction.TURN_OFF):
        yield CommandEffect(
            Risk.DESTROYS, say("offline-action-will-turn-off", names=_name(state, command)), is_later=True
        )


def turned_off_with_host(command: SetMachine, state: State) -> Iterator[CommandEffect]:
    machine = state.find(VirtualMachine, command.role)
    is_new = not (machine and machine.stop_action is StopAction.TURN_OFF)
    if is_new and _wanted(command, "stop_action") in (StopAction.TURN_OFF, None):
        yield CommandEffect(Risk.DESTROYS, say("stop-action-will-turn-off", names=_name(state, command)), is_later=True)


def memory_taken(command: SetMachine, state: State) -> Iterator[CommandEffect]:
    machine = _in_use(state, command.role)
    wanted = _wanted(command, "memory_mb")
    if machine is None or not isinstance(wanted, int) or waits_for_start(state, machine, "memory_mb", str(wanted)):
        return
    if machine.memory_mb is None or wanted < machine.memory_mb:
        yield CommandEffect(Risk.INTERRUPTS, say("running-machine-loses-memory", names=machine.name))


def tpm_removed(command: SetMachine, state: State) -> Iterator[CommandEffect]:
    machine = state.find(VirtualMachine, command.role)
    if machine and machine.has_tpm is not False and not _wanted(command, "has_tpm"):
        yield CommandEffect(Risk.INTERRUPTS, say("machine-loses-tpm", names=machine.name))


def disks_detached(command: SetMachine, state: State) -> Iterator[CommandEffect]:
    if machine := _in_use(state, command.role):
        names = {disk.id: disk.name for disk in machine.disks}
        for disk in command.detached_disks:
            lost = say("running-machine-loses-disk", names=machine.name, name=names.get(disk, disk))
            yield CommandEffect(Risk.INTERRUPTS, lost)


def network_lost(command: SetMachine, state: State) -> Iterator[CommandEffect]:
    """An adapter that is not connected has no connections to lose."""
    if machine := _in_use(state, command.role):
        known = {adapter.id: adapter for adapter in machine.adapters}
        changed = {*command.removed_adapters, *dict((*command.switches, *command.vlans, *command.macs))}
        if any(adapter not in known or _loses_connections(known[adapter], command) for adapter in changed):
            yield CommandEffect(Risk.INTERRUPTS, say("running-machine-loses-network", names=machine.name))


def present_state_lost(command: ApplyCheckpoint, state: State) -> Iterator[CommandEffect]:
    if not command.keep_as.strip():
        yield CommandEffect(Risk.DESTROYS, say("present-state-not-kept", names=_name(state, command)))


def checkpoint_lost(command: DeleteCheckpoint, state: State) -> Iterator[CommandEffect]:
    """Otherwise, keeping the present state and then deleting that checkpoint would destroy it without a guard."""
    yield CommandEffect(
        Risk.DESTROYS, say("checkpoints-not-restorable" if command.with_later else "checkpoint-not-restorable")
    )
    yield from checkpoint_needed(command, state)


def checkpoint_needed(command: ApplyCheckpoint | DeleteCheckpoint, state: State) -> Iterator[CommandEffect]:
    for warning in checkpoint_rules.warnings(state, command):
        yield CommandEffect(Risk.INTERRUPTS, warning, is_unread=warning.code in checkpoint_rules.UNREAD_WARNINGS)


def dependents_moved(command: LiveMigrate, state: State) -> Iterator[CommandEffect]:
    if Trait.PLACES_CONTINUOUSLY in state.cluster.traits:  # others have no such rules
        yield from (CommandEffect(Risk.INTERRUPTS, message) for message in dependent_roles(state, command.subject))


def _in_use(state: State, identity: str) -> VirtualMachine | None:
    """Return the machine, unless it is certainly off, and the cluster is not about to start it."""
    machine = state.find(VirtualMachine, identity)
    role = state.find(Role, identity)
    return machine if machine and (machine.power is not Power.OFF or (role and may_run(role))) else None


def _name(state: State, command: SetMachine | SetOfflineAction | ApplyCheckpoint) -> str:
    machine = state.find(VirtualMachine, command.role)
    return machine.name if machine else command.role


def _wanted(command: SetMachine, setting: str) -> object:
    """Return the new value as backends read it; None if it is invalid."""
    with suppress(ValueError):
        return READERS[setting](dict(command.values)[setting])
    return None


def _loses_connections(adapter: NetworkAdapter, command: SetMachine) -> bool:
    return bool(adapter.switch) and (
        adapter.id in (*command.removed_adapters, *dict(command.macs))
        or dict(command.switches).get(adapter.id, adapter.switch) != adapter.switch
        or dict(command.vlans).get(adapter.id, str(adapter.vlan)) != str(adapter.vlan)
    )
