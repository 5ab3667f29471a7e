"""The calls that give a machine the wanted values. A value that it has already needs none."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, found, pipeline, step
from clustermgr.backends.windows.acting.checks import Check
from clustermgr.backends.windows.acting.endings import Declined
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.hardware import SHUTDOWN_SERVICE
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, read_once
from clustermgr.backends.windows.hyperv.vmm import with_marks, without_marks
from clustermgr.backends.windows.reads import Step
from clustermgr.backends.windows.state.records import MB
from clusters.domain.values.legible import legible
from vms.domain.commands import SetMachine
from vms.domain.hardware import BootDevice, Firmware, SecureBoot
from vms.domain.items import Power, StartAction, StopAction, VirtualMachine

Wanted = Mapping[str, Any]
Calls = Iterator[tuple[str, Call]]
"""Each call with the name of its step."""

START_ACTIONS = {StartAction.NOTHING: "Nothing", StartAction.IF_IT_RAN: "StartIfRunning", StartAction.ALWAYS: "Start"}
STOP_ACTIONS = {StopAction.TURN_OFF: "TurnOff", StopAction.SAVE: "Save", StopAction.SHUT_DOWN: "ShutDown"}
TEMPLATES = {
    SecureBoot.WINDOWS: "MicrosoftWindows", SecureBoot.UEFI_AUTHORITY: "MicrosoftUEFICertificateAuthority",
    SecureBoot.SHIELDED: "OpenSourceShieldedVM",
}  # fmt: skip
PLAIN: Mapping[tuple[str, str], Mapping[str, str]] = {
    ("name", "Rename-VM"): {"name": "NewName"},
    ("processors", "Set-VMProcessor"): {"cpus": "Count"},
    ("compatibility", "Set-VMProcessor"): {"processor_compatibility": "CompatibilityForMigrationEnabled"},
    ("start and stop", "Set-VM"): {
        "start_action": "AutomaticStartAction",
        "start_delay_s": "AutomaticStartDelay",
        "stop_action": "AutomaticStopAction",
    },
}
"""By step and cmdlet: the parameter of each field."""
WORDS: Mapping[str, Mapping[Any, str]] = {"start_action": START_ACTIONS, "stop_action": STOP_ACTIONS}


def on_owner(machine: VirtualMachine, steps: tuple[Step, ...]) -> Call:
    """Return the call for the node of the machine. A new machine has no id until it is a role."""
    return Call(steps, owner_of=machine.id) if machine.id else Call(steps, node=machine.owner)


def on_machine(machine: VirtualMachine, cmdlet: str, /, **parameters: Any) -> Call:
    return on_owner(machine, pipeline(WsfcKind.MACHINE, machine.uuid, cmdlet, **parameters, Confirm=False))


def on_device(machine: VirtualMachine, device: str, cmdlet: str, /, **parameters: Any) -> Call:
    return on_owner(machine, pipeline(WsfcKind.DEVICE, device, cmdlet, **parameters, Confirm=False))


async def send_change(
    run: Run, name: str, call: Call, begun: Check[Any] | None, is_done: Callable[[Found], bool], *tables: str
) -> None:
    """Send a call to the owner of a role. A refusal does not count if the machine has changed nevertheless.

    The cmdlets for drives make their change, and then fail if they cannot refresh the configuration in the cluster.
    """
    try:
        await run.send(name, call, begun)
    except Declined:
        if not is_done(await read_once(run, f"after {name}", call.owner_of, *tables)):
            raise


def to_switch(name: str) -> dict[str, str]:
    """Return the parameter for this switch, if any. Hyper-V takes it for a pattern: "LAN [10]" would find "LAN 1"."""
    return {"SwitchName": re.sub(r"[][*?`]", r"`\g<0>", name)} if name else {}


def as_configured(now: Found) -> VirtualMachine:
    """Return the machine with its startup memory. While it runs, its item has the memory in use."""
    return replace(now.machine, memory_mb=now.first("hardware").megabytes("MemoryStartup") or now.machine.memory_mb)


def setting_calls(now: Found, command: SetMachine, wanted: Wanted) -> Calls:
    """Yield the calls for everything except disks, adapters and a new TPM."""
    machine = as_configured(now)
    yield from _memory(machine, wanted)
    yield from _plain(machine, wanted)
    if "notes" in wanted and _words(without_marks(wanted["notes"])) != _words(machine.notes):
        yield "notes", on_machine(machine, "Set-VM", Notes=with_marks(wanted["notes"], now.tables["machines"]))
    if "secure_boot" in wanted:
        yield from _secure_boot(now, wanted["secure_boot"])
    if machine.has_tpm and wanted.get("has_tpm") is False:
        yield "no TPM", on_machine(machine, "Disable-VMTPM")
    yield from _services(now, command, wanted)


def boot_calls(now: Found, wanted: Wanted) -> Calls:
    """In generation 2, the order has only the devices that the machine has."""
    if "boot_order" not in wanted:
        return
    machine = now.machine
    order = tuple(dict.fromkeys((*wanted["boot_order"], *BootDevice)))
    tables = {BootDevice.DISK: "drives", BootDevice.DVD: "dvds", BootDevice.NETWORK: "adapters"}
    existing = {device for device in order if machine.firmware is Firmware.BIOS or now.tables[tables[device]]}
    if [*filter(existing.__contains__, order)] != [*filter(existing.__contains__, machine.boot_order or ())]:
        steps = found(WsfcKind.MACHINE, machine.uuid), step("Set-WsfcBootOrder", Order=[kind.title() for kind in order])
        yield "boot order", on_owner(machine, steps)


def _plain(machine: VirtualMachine, wanted: Wanted) -> Calls:
    for (name, cmdlet), parameters in PLAIN.items():
        changed = {
            field: wanted[field] for field in parameters if wanted.get(field) not in (None, getattr(machine, field))
        }
        if given := {parameters[field]: WORDS.get(field, {}).get(value, value) for field, value in changed.items()}:
            yield name, on_machine(machine, cmdlet, **given)


def _memory(machine: VirtualMachine, wanted: Wanted) -> Calls:
    startup = wanted.get("memory_mb", machine.known_memory_mb)
    most = wanted.get("memory_max_mb", machine.memory_max_mb)
    least = (wanted.get("memory_min_mb", machine.memory_min_mb) or startup) if most else 0
    if (startup, least, most) == (machine.known_memory_mb, machine.memory_min_mb, machine.memory_max_mb):
        return
    limits = {"MinimumBytes": least * MB, "MaximumBytes": most * MB} if most else {}
    is_fixed = most and machine.power is not Power.OFF
    start = {} if is_fixed else {"DynamicMemoryEnabled": bool(most), "StartupBytes": startup * MB}
    yield "memory", on_machine(machine, "Set-VMMemory", **start, **limits)


def _secure_boot(now: Found, wanted: SecureBoot) -> Calls:
    """2012 R2 has no templates, and Hyper-V refuses one for a machine whose TPM is in use."""
    machine = now.machine
    present = now.first("options").lookup("SecureBootTemplate")
    if wanted is machine.secure_boot or (wanted is SecureBoot.ON and machine.secure_boot is not SecureBoot.OFF):
        return
    template = TEMPLATES.get(wanted, "")
    other = {"SecureBootTemplate": template} if present and template.casefold() not in ("", present) else {}
    switch = "Off" if wanted is SecureBoot.OFF else "On"
    yield "secure boot", on_machine(machine, "Set-VMFirmware", EnableSecureBoot=switch, **other)


def _services(now: Found, command: SetMachine, wanted: Wanted) -> Calls:
    by_name = {name: text == "on" for name, text in command.integration_services}
    for row in now.tables["services"]:
        usual = wanted.get("guest_shutdown") if SHUTDOWN_SERVICE in row.lookup("Id") else None
        is_wanted = by_name.get(row.text("Name"), usual)
        if is_wanted is not None and is_wanted != row.is_on("Enabled"):
            cmdlet = "Enable-VMIntegrationService" if is_wanted else "Disable-VMIntegrationService"
            yield f"service {row.text('Id')}", on_device(now.machine, row.text("Id"), cmdlet)


def _words(notes: str) -> list[str]:
    """Return notes as they are compared: the item has them in a form that is safe to show."""
    return [legible(line.replace("\t", " ")).rstrip() for line in notes.strip().splitlines()]
