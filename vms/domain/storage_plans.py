"""Whether the disks of virtual machines can move to another volume, and where they go when a volume is evacuated."""

from collections.abc import Collection
from dataclasses import dataclass, replace

from clusters.domain.commands import Command
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.versions.features import not_in_version
from vms.domain import libvirt_rules, sizing
from vms.domain.commands import EvacuateVolume, MoveStorage
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine
from vms.domain.replicas import guards
from vms.domain.volumes import machines_on, outside_machines_on


@dataclass(frozen=True, slots=True)
class StorageMove:
    """The move of one machine's disks. `refusal` says why they stay; then `target` is ""."""

    machine: VirtualMachine
    disks: tuple[str, ...]
    size_mb: int
    used_mb: int
    target: str
    refusal: Message


def disks_to_move(machine: VirtualMachine, volume: str, only: Collection[str] = ()) -> list[VirtualDisk]:
    """Return the disks that are not on the volume yet; with `only`, of these."""
    return [disk for disk in machine.disks if disk.volume != volume and (not only or disk.id in only)]


def refusal(state: State, command: Command) -> Message:
    """Return why the disks cannot move to that volume, or NOTHING."""
    machine = state.find(VirtualMachine, command.role) if isinstance(command, MoveStorage) else None
    if machine is None or not isinstance(command, MoveStorage):
        return NOTHING
    if unknown := {*command.disks} - {disk.id for disk in machine.disks}:
        return say("no-such-disk", disk=min(unknown))
    target = state.find(Disk, command.volume)
    if target is None or target not in sizing.shared_volumes(state):
        return say("volume-not-online", disk=command.volume)
    disks = disks_to_move(machine, command.volume, command.disks)
    no_room = sizing.volume_refusal(target, sum(disk.size_mb for disk in disks))
    return libvirt_rules.storage_move_refusal(state, machine) or no_room


def evacuation_refusal(state: State, command: Command) -> Message:
    """Return why the chosen volume can take no disks, or NOTHING."""
    if not isinstance(command, EvacuateVolume) or not command.target:
        return NOTHING
    others = {disk.id for disk in sizing.shared_volumes(state)} - {command.disk}
    return NOTHING if command.target in others else say("volume-not-online", disk=command.target)


def evacuation_plan(state: State, volume: str, target: str = "") -> tuple[StorageMove, ...]:
    """Return how the machines leave a volume, in their order. Each gets `target`, or the volume with most free space
    after the machines before it."""
    volumes = {disk.id: disk for disk in sizing.shared_volumes(state) if disk.id != volume}
    moves = []
    for machine in machines_on(state, volume):
        disks = [disk for disk in machine.disks if disk.volume == volume]
        size_mb = sum(disk.size_mb for disk in disks)
        # Disks grow with use, so less space is taken than they may need.
        used_mb = sum(disk.size_mb if disk.used_mb is None else disk.used_mb for disk in disks)
        chosen = volumes.get(target) if target else max(volumes.values(), key=sizing.free_mb, default=None)
        if chosen is None:
            reason = say("volume-not-online", disk=target) if target else say("no-other-volume")
        else:
            move = MoveStorage(machine.role, chosen.id, tuple(disk.id for disk in disks))
            reason = not_in_version(state, move) or sizing.volume_refusal(chosen, size_mb)
            reason = reason or guards.refusal(state, MoveStorage, move.subject)
            reason = reason or libvirt_rules.storage_move_refusal(state, machine)
        if chosen and chosen.used_mb is not None and not reason:
            volumes[chosen.id] = replace(chosen, used_mb=chosen.used_mb + used_mb)
        goes_to = chosen.id if chosen and not reason else ""
        moves.append(StorageMove(machine, tuple(disk.id for disk in disks), size_mb, used_mb, goes_to, reason))
    return tuple(moves)


def outside_moves(state: State, volume: str) -> tuple[StorageMove, ...]:
    """Return the rest of the plan: the machines outside the cluster, which always stay."""
    moves = []
    for outside in outside_machines_on(state, volume):
        disks = [disk for disk in outside.machine.disks if disk.volume == volume]
        ids = tuple(disk.id for disk in disks)
        size_mb = sum(disk.size_mb for disk in disks)
        moves.append(StorageMove(outside.machine, ids, size_mb, 0, "", say("machine-is-outside")))
    return tuple(moves)
