"""Which changes of a virtual machine a real Windows cluster refuses. Hyper-V stores nothing for the next start."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.commands import SetMachine
from vms.domain.hardware import Firmware
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine
from vms.domain.live_changes import waits_for_start
from vms.domain.setting_specs import Applied, applied
from vms.domain.windows.windows_paths import name_refusal, unmerged_disks

MEMORY = ("memory_mb", "memory_min_mb", "memory_max_mb")
OFF_OR_RUNNING = frozenset({*MEMORY, "disks", "adapters"})
NOT_IN_HYPERV = ("dirty_mb_s",)
MAC = re.compile(r"[0-9A-F][02468ACE][0-9A-F]{10}")  # an odd first byte is for multicast


def is_real_windows(state: State) -> bool:
    return Trait.WINDOWS in state.cluster.traits


def needs_off(state: State, machine: VirtualMachine, name: str, text: str = "") -> bool:
    """Return whether Hyper-V refuses the new value `text` of the setting in the machine's present state."""
    if not is_real_windows(state) or machine.power is Power.OFF:
        return False
    is_frozen = name in OFF_OR_RUNNING and machine.power is not Power.RUNNING
    is_off_only = name == "macs" or applied(name) is Applied.WHILE_OFF_ON_HYPERV
    return is_frozen or is_off_only or waits_for_start(state, machine, name, text)


def mac_digits(text: str) -> str:
    """Return a MAC address with any separators as Hyper-V writes it; "" if no adapter can have it."""
    digits = re.sub(r"[-:.\s]", "", text).upper()
    return digits if MAC.fullmatch(digits) and digits.strip("0") else ""


def all_machines(state: State) -> tuple[VirtualMachine, ...]:
    """Return the machines of roles, and those outside the cluster."""
    return (*state.all(VirtualMachine), *(outside.machine for outside in state.all(UnclusteredMachine)))


def windows_refusals(
    state: State, machine: VirtualMachine, command: SetMachine, wanted: Mapping[str, Any]
) -> Iterator[Message]:
    """Yield why the machine cannot be changed like that. `wanted` has the values of its fields."""
    sizes = [value for name, value in wanted.items() if name in MEMORY and value != getattr(machine, name)]
    if Trait.MACHINE_FILES not in state.cluster.traits:  # also in the simulator
        yield from (say("memory-is-odd", figure=figure) for figure in sizes if figure % 2)
    if not is_real_windows(state):
        if command.needs_windows:
            yield say("setting-only-on-windows")
        return
    changed = {name: value for name, value in wanted.items() if value != getattr(machine, name)}
    if "monitored_services" in wanted:
        yield say("monitored-services-not-read")
    yield from _value_refusals(machine, changed)
    yield from _power_refusals(state, machine, command, changed)
    yield from _disk_refusals(machine, command)
    yield from _adapter_refusals(state, machine, command)
    if "protected_network" in wanted:
        yield from _protection_refusals(machine, command, changed.get("protected_network", ""))
    known = {service.name for service in machine.integration_services}
    yield from (
        say("no-such-integration-service", name=name) for name, _ in command.integration_services if name not in known
    )
    if wrong := [text for _, text in (*command.integration_services, *command.monitored) if text not in ("on", "off")]:
        yield say("not-a-value", value=wrong[0])


def _value_refusals(machine: VirtualMachine, changed: Mapping[str, Any]) -> Iterator[Message]:
    yield from (say("setting-not-in-hyperv", setting=name) for name in NOT_IN_HYPERV if name in changed)
    if "firmware" in changed:
        yield say("generation-is-fixed")
    if changed.get("has_tpm") and machine.firmware is Firmware.BIOS:
        yield say("tpm-needs-generation-2")
    if changed.get("memory_min_mb") and not changed.get("memory_max_mb", machine.memory_max_mb):
        yield say("minimum-needs-dynamic-memory")


def _power_refusals(
    state: State, machine: VirtualMachine, command: SetMachine, changed: Mapping[str, Any]
) -> Iterator[Message]:
    devices = {
        "disks": command.new_disks or command.sizes_mb or command.detached_disks,
        "adapters": command.new_adapters or command.removed_adapters,
        "macs": command.macs,
    }
    texts = {name: text for name, text in command.values if name in changed}
    for name, text in (texts | {name: "" for name, changes in devices.items() if changes}).items():
        if needs_off(state, machine, name, text):
            yield say("state-unknown") if machine.power is Power.UNKNOWN else say("only-while-off", setting=name)


def _disk_refusals(machine: VirtualMachine, command: SetMachine) -> Iterator[Message]:
    if command.sizes_mb and machine.checkpoints:
        yield say("disk-has-checkpoints")
    growing = (disk for disk in unmerged_disks(machine) if disk.id in dict(command.sizes_mb))
    yield from (say("checkpoint-not-merged", name=disk.name) for disk in growing)
    for disk in command.new_disks:
        if not disk.path and (not disk.name or name_refusal(f"{disk.name}.vhdx")):
            yield say("no-name-for-a-disk", name=disk.name)


def _adapter_refusals(state: State, machine: VirtualMachine, command: SetMachine) -> Iterator[Message]:
    if any(adapter.vlan_mode for adapter in machine.adapters if adapter.id in dict(command.vlans)):
        yield say("vlan-mode-stays")
    wanted = (*command.macs, *((adapter.id, adapter.mac) for adapter in command.new_adapters if adapter.mac))
    if not wanted:
        return
    used = {
        mac_digits(adapter.mac): other.name
        for other in all_machines(state)
        for adapter in other.adapters
        if other.id != machine.id or adapter.id not in dict(wanted)
    }
    for _, text in wanted:
        if not (digits := mac_digits(text)):
            yield say("not-a-mac-address", value=text)
        elif digits in used:
            yield say("mac-address-in-use", value=text, name=used[digits])
        used[digits] = machine.name


def _protection_refusals(machine: VirtualMachine, command: SetMachine, switch: str) -> Iterator[Message]:
    """Hyper-V protects adapters. The protected network is the virtual switch of these."""
    kept = (adapter for adapter in machine.adapters if adapter.id not in command.removed_adapters)
    switches = {dict(command.switches).get(adapter.id, adapter.switch) for adapter in (*kept, *command.new_adapters)}
    if not machine.is_hardware_known:
        yield say("machine-not-read")
    elif switch and switch.casefold() not in {name.casefold() for name in switches}:
        yield say("no-adapter-on-switch", switch=switch)
