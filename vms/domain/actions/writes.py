"""How much a command may write, and to which volume. A full volume pauses every machine on it."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from clusters.domain.commands import Command, MoveRole, StartRole, StopRole
from clusters.domain.items import Disk
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.verdict import Limit, Verdict, join, unknown
from vms.domain import admission, commands, settings, sizing, storage_plans
from vms.domain.cloning import plan
from vms.domain.hardware import VirtualDisk
from vms.domain.items import OfflineAction, Power, StopAction, VirtualMachine

NEARLY_FULL_PERCENT = 90


@dataclass(frozen=True, slots=True)
class Write:
    """`needed_mb` is expected at once, and `most_mb` at worst; None if that is unknown."""

    volume: str
    needed_mb: int
    most_mb: int | None


def writes(state: State, command: Command) -> Iterator[Write]:
    """Yield what the command writes to the volumes of its cluster."""
    yield from (Write(volume, size_mb, size_mb) for volume, size_mb in _new_disks(state, command))
    yield from _copies(state, command)
    machine = state.find(VirtualMachine, command.subject.id) if command.subject.kind == "role" else None
    if machine is None:
        return
    if _writes_memory(state, machine, command):
        yield Write(machine.disk, machine.known_memory_mb, machine.memory_mb)
    match command:
        case commands.CreateCheckpoint() | commands.ApplyCheckpoint() | commands.StartTestFailover():
            yield from (Write(disk.volume, 0, disk.size_mb or None) for disk in machine.disks)
        case commands.DeleteCheckpoint() if Trait.MACHINE_FILES not in state.cluster.traits:  # libvirt merges nothing
            changed_mb = sum(one.size_mb or 0 for one in machine.checkpoints if one.id == command.checkpoint)
            yield from (_merge(disk, changed_mb // len(machine.disks)) for disk in machine.disks)


def verdict_on_space(state: State, requested: Sequence[Command]) -> Verdict:
    """Return whether the volumes have room for all these commands together."""
    return join(unknown(Limit.STORAGE, warning) for warning in space_warnings(state, *requested))


def space_warnings(state: State, *requested: Command) -> tuple[Message, ...]:
    by_volume = defaultdict[str, list[Write]](list)
    for write in (write for command in requested for write in writes(state, command)):
        by_volume[write.volume].append(write)
    volumes = ((state.find(Disk, volume), found) for volume, found in sorted(by_volume.items()))
    return tuple(warning for volume, found in volumes if volume for warning in _warnings(state, volume, found))


def _warnings(state: State, volume: Disk, found: Sequence[Write]) -> Iterator[Message]:
    if volume.space is None:
        # A simulated volume without a size is never full.
        if Trait.SIMULATED not in state.cluster.traits:
            yield say("volume-space-unknown", disk=volume.id)
        return
    free_mb = sizing.free_mb(volume)
    needed_mb = sum(write.needed_mb for write in found)
    most_mb = sum(write.most_mb or 0 for write in found)
    if needed_mb > free_mb:
        yield say("volume-may-fill", disk=volume.id, free_mb=free_mb, needed_mb=needed_mb)
    elif volume.space.percent < NEARLY_FULL_PERCENT:
        return
    elif any(write.most_mb is None for write in found):
        yield say("volume-may-fill-by-unknown-amount", disk=volume.id, free_mb=free_mb)
    elif most_mb > free_mb:
        yield say("volume-may-fill", disk=volume.id, free_mb=free_mb, needed_mb=most_mb)
    elif Trait.WINDOWS in state.cluster.traits and any(write.most_mb != write.needed_mb for write in found):
        # Windows reports the sizes of disks only while somebody has a machine open. No answer may depend on that.
        yield say("volume-may-fill-by-unknown-amount", disk=volume.id, free_mb=free_mb)


def _new_disks(state: State, command: Command) -> Iterable[tuple[str, int]]:
    """Return the volumes that get new or larger disks, with the amounts. One that does not fit is refused."""
    machine = state.find(VirtualMachine, command.subject.id)
    match command:
        case commands.CreateMachine() if command.source is not commands.DiskSource.EXISTING:
            volume = admission.volume_for(state, command)
            return [(volume.id, admission.disk_size_mb(state, command))] if volume else []
        case commands.CloneMachine() if machine:
            volume = plan.volume_for(state, command)
            return [(volume.id, plan.needed_mb(machine))] if volume else []
        case commands.SetMachine() if machine:
            return settings.added_mb(machine, command).items()
    return []


def _copies(state: State, command: Command) -> Iterator[Write]:
    """Yield the disks that move to another volume."""
    machine = state.find(VirtualMachine, command.subject.id)
    match command:
        case commands.MoveStorage() if machine:
            for disk in storage_plans.disks_to_move(machine, command.volume, command.disks):
                yield Write(command.volume, disk.size_mb, disk.size_mb or None)
        case commands.EvacuateVolume():
            for move in storage_plans.evacuation_plan(state, command.disk, command.target):
                yield Write(move.target, move.size.used_mb, move.size.used_mb if move.size.is_exact else None)


def _writes_memory(state: State, machine: VirtualMachine, command: Command) -> bool:
    """With the stop action Save, Hyper-V reserves a file for the memory when the machine starts."""
    is_running = machine.power in (Power.RUNNING, Power.PAUSED)
    is_reserved = machine.stop_action is StopAction.SAVE and Trait.WINDOWS in state.cluster.traits
    match command:
        case commands.CreateCheckpoint():
            return is_running and (command.memory is not False or Trait.MACHINE_FILES in state.cluster.traits)
        case commands.ApplyCheckpoint():
            return is_running and bool(command.keep_as)
        case StartRole():
            return is_reserved and machine.power is Power.OFF
        case commands.SaveMachine() | commands.QuickMigrate():
            return is_running and not is_reserved
        case MoveRole() | StopRole():
            return is_running and not is_reserved and machine.offline_action is OfflineAction.SAVE
    return False


def _merge(disk: VirtualDisk, changed_mb: int) -> Write:
    """The disk below a checkpoint grows by the changes since, at most to its full size."""
    room_mb = max(disk.size_mb - (disk.used_mb or 0), 0)
    return Write(disk.volume, min(changed_mb, room_mb), disk.size_mb or None)
