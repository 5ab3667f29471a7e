"""Which changes of its settings a virtual machine refuses. `setting_rows` has the limits of each value."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from clusters.domain.commands import Command, Values
from clusters.domain.commands.role_settings import values_refusal
from clusters.domain.items import Disk, Role
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from vms.domain import libvirt_rules, new_devices, sizing
from vms.domain.commands import SetMachine
from vms.domain.hardware import Firmware, SecureBoot
from vms.domain.items import (
    FileType,
    HostOffer,
    Power,
    StoredFile,
    VirtualMachine,
)
from vms.domain.live_changes import waits_for_start
from vms.domain.setting_specs import MACHINE_SETTINGS, READERS, SPECS, Known
from vms.domain.vlans import vlan_refusals
from vms.domain.windows.windows_settings import MEMORY, windows_refusals

MAY_BE_UNKNOWN = tuple(spec.name for spec in SPECS if spec.known is Known.UNLESS_NONE)
READ_WITH_HARDWARE = tuple(spec.name for spec in SPECS if spec.known is Known.WITH_HARDWARE)


def immediate_values(state: State, machine: VirtualMachine, values: Values) -> dict[str, Any]:
    """Return the settings that the machine gets immediately."""
    now = {name: text for name, text in values if not waits_for_start(state, machine, name, text)}
    if machine.power is Power.OFF and now.keys() & MEMORY:  # the memory and its limits are valid only together
        now = {name: text for name, text in machine.pending if name in MEMORY} | now
    return {name: READERS[name](text) for name, text in now.items()}


def pending_after(state: State, machine: VirtualMachine, values: Values) -> Values:
    """Return what is stored for the next start after a change. A value that the machine has by then is not stored."""
    now = immediate_values(state, machine, values)
    later = dict(machine.pending) | dict(values)
    waiting = ((name, text) for name, text in later.items() if name not in now)
    return tuple((name, text) for name, text in waiting if READERS[name](text) != getattr(machine, name))


def refusal(state: State, command: Command) -> Message:
    """Return why a machine cannot get these settings, or NOTHING."""
    machine = state.find(VirtualMachine, command.role) if isinstance(command, SetMachine) else None
    if machine is None or not isinstance(command, SetMachine):
        return NOTHING
    if unknown := next((name for name, _text in command.values if name not in MACHINE_SETTINGS), ""):
        return say("no-such-property", name=unknown)
    if wrong := values_refusal(MACHINE_SETTINGS, command.values):
        return wrong
    wanted = {name: READERS[name](text) for name, text in command.values}
    machine = replace(machine, memory_mb=machine.setting("memory_mb"))
    return next(filter(None, _refusals(state, machine, command, wanted)), NOTHING)


def unknown_settings(machine: VirtualMachine) -> tuple[str, ...]:
    """Return the fields with settings that have not been read from the machine's node."""
    missing = tuple(name for name in MAY_BE_UNKNOWN if getattr(machine, name) is None)
    return missing if machine.is_hardware_known else (*missing, *READ_WITH_HARDWARE)


def _refusals(
    state: State, machine: VirtualMachine, command: SetMachine, wanted: Mapping[str, Any]
) -> Iterator[Message]:
    fields = {name: value for name, value in wanted.items() if name != "priority"}
    if not Refusals(state).everything:  # of a read-only cluster, the console stores the tags itself
        yield libvirt_rules.settings_refusal(machine, command)
    yield libvirt_rules.unsupported_setting_refusal(state, command)
    yield libvirt_rules.saved_devices_refusal(state, machine, command)
    yield from windows_refusals(state, machine, command, fields)
    changed = replace(machine, **fields)
    if {"memory_mb", "memory_min_mb", "memory_max_mb"} & fields.keys():
        now = {
            name: value for name, value in immediate_values(state, machine, command.values).items() if name in MEMORY
        }
        later = {name: READERS[name](text) for name, text in (*machine.pending, *command.values) if name in MEMORY}
        for one in (replace(machine, **later), replace(machine, **now)):
            yield from memory_refusals(one.known_memory_mb, one.memory_min_mb, one.memory_max_mb)
    if changed.name != machine.name:
        role = state.find(Role, machine.role)  # on Windows it can have another name than its machine
        own = {text.casefold() for text in (machine.name, machine.id, role.name if role else "")}
        if not changed.name.strip():
            yield say("name-missing")
        elif changed.name.casefold() in sizing.names_in_use(state) - own:
            yield say("name-in-use", name=changed.name, free=sizing.free_name(state, changed.name))
    if "secure_boot" in fields and changed.secure_boot is not SecureBoot.OFF and changed.firmware is Firmware.BIOS:
        yield say("secure-boot-needs-uefi")
    yield new_devices.names_refusal(state, machine, command)
    yield from _disk_refusals(state, machine, command)
    for switch in (*(adapter.switch for adapter in command.new_adapters), *dict(command.switches).values()):
        yield from switch_refusals(state, switch)
    adapters = {adapter.id for adapter in machine.adapters}
    if unknown := {*command.removed_adapters, *dict((*command.switches, *command.vlans, *command.macs))} - adapters:
        yield say("no-such-adapter", adapter=min(unknown))
    yield from vlan_refusals(state, machine, command)


def memory_refusals(memory_mb: int, least_mb: int, most_mb: int) -> Iterator[Message]:
    """Yield why these limits of dynamic memory are wrong. Without a maximum, the memory is static."""
    if most_mb and not least_mb <= memory_mb <= most_mb:
        yield say("memory-outside-limits", memory_mb=memory_mb, least_mb=least_mb, most_mb=most_mb)


def switch_refusals(state: State, switch: str) -> Iterator[Message]:
    """Yield why an adapter cannot be connected to the virtual switch."""
    offered = {name for offer in state.all(HostOffer) for name in offer.switches}
    if switch and offered and switch not in offered:
        yield say("no-such-switch", switch=switch)


def file_refusals(state: State, path: str, *types: FileType) -> Iterator[Message]:
    """Yield why a machine cannot use the file."""
    file = state.find(StoredFile, path)
    if file is None or file.type not in types:
        yield say("no-such-file", file=path)


def _disk_refusals(state: State, machine: VirtualMachine, command: SetMachine) -> Iterator[Message]:
    disks = {disk.id: disk for disk in machine.disks}
    if unknown := {*command.detached_disks, *dict(command.sizes_mb)} - disks.keys():
        yield say("no-such-disk", disk=min(unknown))
        return
    first = machine.disks[0].id if machine.disks else ""
    if machine.power is not Power.OFF and first in command.detached_disks:
        yield say("machine-runs-from-disk", disk=disks[first].name)
    for disk, text in command.sizes_mb:
        if not text.isdecimal() or int(text) < disks[disk].size_mb:
            yield say("disk-cannot-shrink", disk=disks[disk].name, size_mb=disks[disk].size_mb)
    for new in command.new_disks:
        if new.path:
            yield from file_refusals(state, new.path, FileType.DISK)
        elif new.size_mb < 1:
            yield say("disk-needs-size", disk=new.name)
    for volume, size_mb in added_mb(machine, command).items():
        yield sizing.volume_refusal(state.find(Disk, volume), size_mb)


def added_mb(machine: VirtualMachine, command: SetMachine) -> Counter[str]:
    """Return how much the disks of the machine grow on each volume."""
    added: Counter[str] = Counter()
    sizes = dict(command.sizes_mb)
    for disk in machine.disks:
        if sizes.get(disk.id, "").isdecimal() and int(sizes[disk.id]) >= disk.size_mb:
            added[disk.volume or machine.disk] += int(sizes[disk.id]) - disk.size_mb
    for new in command.new_disks:
        added[new.volume or machine.disk] += new.size_mb
    return added
