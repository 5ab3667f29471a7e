"""Cmdlets for the settings of virtual machines."""

from dataclasses import replace
from typing import Any

from clusters.domain.commands.values import setting_text
from clusters.domain.messages import say
from tests.winlab.commands.call import Call, listed, refuse, translates
from tests.winlab.commands.refusals import hyperv_error, not_in_lab
from tests.winlab.tables.hardware import MAX_MEMORY_MB, MIN_MEMORY_MB, TEMPLATES
from tests.winlab.tables.tpm import guardian_of
from vms.domain import settings
from vms.domain.commands import SetMachine
from vms.domain.hardware import BootDevice, Firmware, SecureBoot
from vms.domain.items import HostOffer, Power, StartAction, StopAction, UnclusteredMachine, VirtualMachine
from vms.domain.live_changes import waits_for_start
from vms.domain.setting_specs import READERS

MB = 1024 * 1024
START_ACTIONS = {"Nothing": StartAction.NOTHING, "StartIfRunning": StartAction.IF_IT_RAN, "Start": StartAction.ALWAYS}
STOP_ACTIONS = {"TurnOff": StopAction.TURN_OFF, "Save": StopAction.SAVE, "ShutDown": StopAction.SHUT_DOWN}
SECURE_BOOTS = {"MicrosoftWindows": SecureBoot.WINDOWS} | {name: kind for kind, name in TEMPLATES.items()}
ONLY_WHILE_OFF = frozenset({"stop_action", "has_tpm", "processor_compatibility"})
"""Besides those that the simulator stores for the next start."""


def set_machine(call: Call, machine: VirtualMachine, **wanted: Any) -> None:
    """Change fields of a machine; None leaves one as it is. Hyper-V stores nothing for the next start."""
    values = {name: value for name, value in wanted.items() if value not in (None, getattr(machine, name))}
    texts = {name: setting_text(value) for name, value in values.items() if name in READERS}
    waits = any(waits_for_start(call.facts, machine, name, text) for name, text in texts.items())
    if waits or ONLY_WHILE_OFF & values.keys():
        need_off(machine)
    if is_clustered(call, machine):
        submit(call, SetMachine(machine.role, tuple(texts.items())))
        values = {name: value for name, value in values.items() if name not in texts}
    else:
        after = replace(machine, **values)
        refuse(
            next(settings.memory_refusals(after.memory_mb, after.memory_min_mb, after.memory_max_mb), None), "set-vm"
        )
    store(call, machine, **values)


def submit(call: Call, command: SetMachine) -> None:
    """The simulator gives a role the name of its machine, and Windows does not."""
    before = (call.facts.role(command.role), *call.facts.resources_of(command.role))
    call.submit(command)
    for item in before:
        call.put(replace(call.facts.find(type(item), item.id), name=item.name))


def store(call: Call, machine: VirtualMachine, **values: Any) -> None:
    """Change fields that the simulator has no command for, or those of a machine outside the cluster."""
    if is_clustered(call, machine):
        call.put(replace(call.facts.find(VirtualMachine, machine.id), **values))
    else:
        outside = call.facts.find(UnclusteredMachine, machine.id)
        call.put(replace(outside, name=values.get("name", outside.name), machine=replace(outside.machine, **values)))


def is_clustered(call: Call, machine: VirtualMachine) -> bool:
    return call.facts.find(VirtualMachine, machine.id) is not None


def need_off(machine: VirtualMachine) -> None:
    if machine.power is not Power.OFF:
        refuse(say("turn-off-first"))


@translates("Machine", "Set-VMMemory")
def set_memory(
    call: Call, dynamic_memory_enabled: bool | None = None, startup_bytes: int = 0, minimum_bytes: int = 0,
    maximum_bytes: int = 0,
) -> None:  # fmt: skip
    machine, values = call.item, {"memory_min_mb": 0, "memory_max_mb": 0}
    if machine.memory_max_mb if dynamic_memory_enabled is None else dynamic_memory_enabled:
        values["memory_min_mb"] = int(minimum_bytes) // MB or machine.memory_min_mb or MIN_MEMORY_MB
        values["memory_max_mb"] = int(maximum_bytes) // MB or machine.memory_max_mb or MAX_MEMORY_MB
    elif minimum_bytes or maximum_bytes:
        raise hyperv_error(call.cmdlet, "InvalidParameter", call.lab.is_german)
    set_machine(call, machine, memory_mb=int(startup_bytes) // MB or None, **values)


@translates("Machine", "Set-VMProcessor")
def set_processors(call: Call, count: int = 0, compatibility_for_migration_enabled: bool | None = None) -> None:
    set_machine(call, call.item, cpus=int(count) or None, processor_compatibility=compatibility_for_migration_enabled)


@translates("Machine", "Set-VM")
def set_general(
    call: Call, notes: str | None = None, automatic_start_action: str = "", automatic_start_delay: int | None = None,
    automatic_stop_action: str = "", checkpoint_type: str = "",
) -> None:  # fmt: skip
    start, stop = _chosen(START_ACTIONS, automatic_start_action), _chosen(STOP_ACTIONS, automatic_stop_action)
    set_machine(call, call.item, notes=notes, start_action=start, start_delay_s=automatic_start_delay, stop_action=stop)
    if checkpoint_type:
        call.state.checkpoint_types[call.item.id] = checkpoint_type


@translates("Machine", "Rename-VM")
def rename(call: Call, new_name: str) -> None:
    store(call, call.item, name=new_name)


@translates("Machine", "Set-WsfcBootOrder")
def set_boot_order(call: Call, order: str | list[str]) -> None:
    """The module adds what the order leaves out."""
    devices = dict.fromkeys((*(BootDevice(name.lower()) for name in listed(order)), *BootDevice))
    set_machine(call, call.item, boot_order=tuple(devices))


@translates("Machine", "Set-VMFirmware")
def set_secure_boot(call: Call, enable_secure_boot: str, secure_boot_template: str = "") -> None:
    _need_generation_2(call)
    present = SecureBoot.WINDOWS if call.item.secure_boot is SecureBoot.OFF else call.item.secure_boot
    choices = {"On": _chosen(SECURE_BOOTS, secure_boot_template) or present, "Off": SecureBoot.OFF}
    set_machine(call, call.item, secure_boot=_chosen(choices, enable_secure_boot))


@translates("Machine", "Set-VMKeyProtector")
def add_key(call: Call, new_local_key_protector: bool) -> None:
    _need_generation_2(call)
    need_off(call.item)
    call.state.key_protectors.add(call.item.id)
    guardian = guardian_of(call.item.owner)
    store(call, call.item, tpm_certificates=guardian)
    if offer := call.facts.find(HostOffer, call.item.owner):
        call.put(replace(offer, tpm_certificates=tuple(sorted({*(offer.tpm_certificates or ()), *guardian}))))


@translates("Machine", "Get-VMKeyProtector")
def key_of(call: Call) -> list[bytes]:
    """Without a key, there is only the length."""
    has_key = call.item.has_tpm or call.item.id in call.state.key_protectors
    return [b"\0\0\0\x20<Protector>lab</Protector>" if has_key else b"\0\0\0\x04"]


@translates("Machine", "Enable-VMTPM", "Disable-VMTPM")
def set_tpm(call: Call) -> None:
    _need_generation_2(call)
    is_wanted = call.cmdlet == "Enable-VMTPM"
    if is_wanted and not call.item.has_tpm and call.item.id not in call.state.key_protectors:
        raise hyperv_error(call.cmdlet, "OperationFailed", call.lab.is_german)
    set_machine(call, call.item, has_tpm=is_wanted)
    if call.item.has_tpm:
        call.state.key_protectors.add(call.item.id)


def _need_generation_2(call: Call) -> None:
    if call.item.firmware is not Firmware.UEFI:
        raise hyperv_error(call.cmdlet, "InvalidParameter", call.lab.is_german)


def _chosen(choices: dict[str, Any], name: str) -> Any:
    """Return None for a parameter that was left out."""
    if name != "" and name not in choices:
        raise not_in_lab(f"the value {name!r}, but only {', '.join(choices)}")
    return choices.get(name)
