"""Whether a new virtual machine can be created now, with the settings of the command."""

from collections.abc import Iterator

from clusters.domain.commands import Command
from clusters.domain.commands.role_settings import values_refusal
from clusters.domain.items import Disk, Node, Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.traits import Trait
from vms.domain import settings, sizing
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import FileType, Power, StoredFile, VirtualMachine
from vms.domain.setting_specs import MACHINE_SETTINGS
from vms.domain.vlans import new_vlan_refusal
from vms.domain.windows import windows_machines

SOURCES = {DiskSource.TEMPLATE: (FileType.TEMPLATE,), DiskSource.EXISTING: (FileType.DISK,)}


def role_of(command: CreateMachine) -> Role:
    """Return the role that the command will create, as far as placement needs it."""
    name = command.machine
    return Role(name or "-", name, RoleType.VIRTUAL_MACHINE, memory_mb=command.memory_mb, priority=command.priority)


def fit(state: State, command: CreateMachine) -> sizing.Fit:
    """Return where the new machine fits, with its memory, its processors and its switch."""
    role = role_of(command)
    adapters = (NetworkAdapter("new", command.switch),)
    machine = VirtualMachine(
        role.id, role.name, role.id, cpus=command.cpus, firmware=command.firmware, adapters=adapters
    )
    return sizing.fit(state.with_changes([(key_of(machine), machine)]), role, command.node, shown=command.shown_node)


def volume_for(state: State, command: CreateMachine) -> Disk | None:
    """Return the volume for the machine's disk: the requested one, or the one with most free space."""
    image = state.find(StoredFile, command.image)
    if command.source is DiskSource.EXISTING and image:
        return state.find(Disk, image.volume)
    return state.find(Disk, command.volume) if command.volume else next(iter(sizing.shared_volumes(state)), None)


def disk_size_mb(state: State, command: CreateMachine) -> int:
    """Return the size of the machine's disk. It is never smaller than the image that it is made from."""
    image = state.find(StoredFile, command.image)
    return max(command.size_mb, image.size_mb if image else 0)


def refusal(state: State, command: Command) -> Message:
    """Return why the machine cannot be created now, or NOTHING."""
    if not isinstance(command, CreateMachine):
        return NOTHING
    return next(filter(None, _refusals(state, command)), NOTHING)


def _refusals(state: State, command: CreateMachine) -> Iterator[Message]:
    if not command.machine.strip():
        yield say("name-missing")
    elif command.machine.casefold() in sizing.names_in_use(state) and not _has_not_started(state, command):
        yield say("name-in-use", name=command.machine, free=sizing.free_name(state, command.machine))
    if Trait.WINDOWS in state.cluster.traits:
        yield from windows_machines.refusals(command)
    for name, number in (("memory_mb", command.memory_mb), ("cpus", command.cpus)):
        if number < 1:
            yield say("not-a-value", value=f"{name} {number}")
        yield values_refusal(MACHINE_SETTINGS, [(name, str(number))])
    yield from settings.memory_refusals(command.memory_mb, command.memory_min_mb, command.memory_max_mb)
    yield from settings.switch_refusals(state, command.switch)
    yield new_vlan_refusal(state, command)
    if command.source in SOURCES:
        yield from settings.file_refusals(state, command.image, *SOURCES[command.source])
    if command.dvd:
        yield from settings.file_refusals(state, command.dvd, FileType.ISO)
    yield from _volume_refusals(state, command)
    if command.node and state.find(Node, command.node) is None:
        yield say("no-such-node", node=command.node)
    elif command.start:
        yield fit(state, command).refusal


def _has_not_started(state: State, command: CreateMachine) -> bool:
    """Return whether the machine was created with these settings, but did not start. The command can be repeated."""
    machine = state.find(VirtualMachine, command.machine)
    if machine is None or machine.power is not Power.OFF or machine.started_at is not None:
        return False
    return (machine.memory_mb, machine.cpus) == (command.memory_mb, command.cpus)


def _volume_refusals(state: State, command: CreateMachine) -> Iterator[Message]:
    volume = volume_for(state, command)
    size_mb = disk_size_mb(state, command)
    if command.source is DiskSource.EXISTING and volume:
        return
    if not size_mb:
        yield say("disk-needs-size", disk=command.machine)
    if volume is not None and volume not in sizing.shared_volumes(state):
        yield say("volume-not-online", disk=volume.name)
    yield sizing.volume_refusal(volume, size_mb)
