"""Whether the disks of virtual machines can move to another volume, and where they go when a volume is evacuated."""

from collections.abc import Collection
from dataclasses import dataclass, replace

from clusters.domain.commands import Command
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.versions.features import not_in_version
from vms.domain import libvirt_rules, sizing
from vms.domain.commands import EvacuateVolume, MoveStorage
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine
from vms.domain.replicas import guards
from vms.domain.volumes import machines_on, outside_machines_on


@dataclass(frozen=True, slots=True)
class CopySize:
    """The size of some disks of a machine. Unless it `is_exact`, `used_mb` is only a lower limit."""

    used_mb: int
    maximum_mb: int | None
    is_read: bool
    is_exact: bool


@dataclass(frozen=True, slots=True)
class StorageMove:
    """The move of one machine's disks. `refusal` says why they stay; then `target` is ""."""

    machine: VirtualMachine
    disks: tuple[str, ...]
    size: CopySize
    target: str
    refusal: Message


def copy_size(state: State, machine: VirtualMachine, disks: Collection[VirtualDisk]) -> CopySize:
    """Return what a move copies. A disk counts with its maximum size if only that is known."""
    files = [disk for disk in disks if not disk.source]
    used_mb = 0
    is_read = bool(machine.disks)
    for disk in files:
        if disk.used_mb is not None:
            used_mb += disk.used_mb
        elif disk.size_mb:
            used_mb += disk.size_mb
        else:
            is_read = False
    has_maximum = is_read and all(disk.size_mb for disk in files)
    # Windows reports only the newest file of a chain.
    has_chain = Trait.WINDOWS in state.cluster.traits and bool(machine.checkpoints)
    maximum_mb = sum(disk.size_mb for disk in files) if has_maximum else None
    return CopySize(used_mb, maximum_mb, is_read=is_read, is_exact=is_read and not has_chain)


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
        size = copy_size(state, machine, disks)
        chosen = volumes.get(target) if target else max(volumes.values(), key=sizing.free_mb, default=None)
        if chosen is None:
            reason = say("volume-not-online", disk=target) if target else say("no-other-volume")
        else:
            move = MoveStorage(machine.role, chosen.id, tuple(disk.id for disk in disks))
            reason = not_in_version(state, move) or sizing.volume_refusal(chosen, sum(disk.size_mb for disk in disks))
            reason = reason or guards.refusal(state, MoveStorage, move.subject)
            reason = reason or libvirt_rules.storage_move_refusal(state, machine)
        if chosen and chosen.used_mb is not None and not reason:
            volumes[chosen.id] = replace(chosen, used_mb=chosen.used_mb + size.used_mb)
        goes_to = chosen.id if chosen and not reason else ""
        moves.append(StorageMove(machine, tuple(disk.id for disk in disks), size, goes_to, reason))
    return tuple(moves)


def outside_moves(state: State, volume: str) -> tuple[StorageMove, ...]:
    """Return the rest of the plan: the machines outside the cluster, which always stay."""
    moves = []
    for outside in outside_machines_on(state, volume):
        disks = [disk for disk in outside.machine.disks if disk.volume == volume]
        ids = tuple(disk.id for disk in disks)
        size = copy_size(state, outside.machine, disks)
        moves.append(StorageMove(outside.machine, ids, size, "", say("machine-is-outside")))
    return tuple(moves)
