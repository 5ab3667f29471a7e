"""What libvirt cannot do. The check of a request and its job ask the same functions."""

from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.commands import CreateMachine, DiskSource, SetMachine
from vms.domain.hardware import Firmware, GuestSystem
from vms.domain.items import Power, VirtualMachine
from vms.domain.setting_specs import SPECS, Known

ON_A_HOST = frozenset({Power.RUNNING, Power.PAUSED})
READ_ONLY = "definition-read-only"
"""The code of the remark of a machine whose definition file the console may not replace."""
NOT_IN_LIBVIRT = frozenset(
    spec.name for spec in SPECS if spec.in_bulk and not spec.in_libvirt and spec.known is not Known.ON_HYPERV
)
"""The name and the settings of Hyper-V alone have refusals of their own."""
IN_CLUSTER = ("priority", "offline_action")
"""The settings that are not in that file."""


def definition_change_refusal(machine: VirtualMachine | None) -> Message:
    remarks = machine.remarks if machine else ()
    return next((remark for remark in remarks if remark.code == READ_ONLY), NOTHING)


def settings_refusal(machine: VirtualMachine, command: SetMachine) -> Message:
    in_cluster = tuple((name, text) for name, text in command.values if name in IN_CLUSTER)
    return NOTHING if command == SetMachine(command.role, in_cluster) else definition_change_refusal(machine)


def saved_devices_refusal(state: State, machine: VirtualMachine, command: SetMachine) -> Message:
    """A saved machine continues with the devices that it had, whatever its definition says."""
    changes_devices = command != SetMachine(command.role, command.values) or "dvd" in dict(command.values)
    is_saved = machine.power is Power.SAVED and Trait.MACHINE_FILES in state.cluster.traits
    return say("devices-of-saved-machine") if is_saved and changes_devices else NOTHING


def unsupported_setting_refusal(state: State, command: SetMachine) -> Message:
    """Return that machines on Pacemaker lack one of the settings, or NOTHING."""
    names = [name for name, _text in command.values if name in NOT_IN_LIBVIRT and not has_monitoring(state)]
    return say("setting-not-with-pacemaker", name=names[0]) if names else NOTHING


def new_firmware(command: CreateMachine, *, has_uefi: bool) -> Firmware:
    """Return the chosen firmware. By default, new installations of Windows get UEFI, which Windows 11 needs."""
    is_new_windows = command.system is GuestSystem.WINDOWS and command.source is DiskSource.EMPTY
    return command.firmware or (Firmware.UEFI if is_new_windows and has_uefi else Firmware.BIOS)


def has_monitoring(state: State) -> bool:
    return Trait.MACHINE_FILES not in state.cluster.traits


def block_copy_refusal(*, is_on_host: bool, has_checkpoints: bool) -> Message:
    return say("storage-with-checkpoints") if is_on_host and has_checkpoints else NOTHING


def snapshot_refusal(power: Power, firmware: Firmware | None, *, is_on_host: bool) -> Message:
    if power is Power.SAVED:
        return say("checkpoint-of-saved-memory")
    return say("checkpoint-of-running-uefi") if is_on_host and firmware is Firmware.UEFI else NOTHING


def storage_move_refusal(state: State, machine: VirtualMachine) -> Message:
    """Return why the job would refuse to move the machine's disks, or NOTHING."""
    if Trait.MACHINE_FILES not in state.cluster.traits:
        return NOTHING
    if reason := definition_change_refusal(machine):
        return reason
    return block_copy_refusal(is_on_host=machine.power in ON_A_HOST, has_checkpoints=bool(machine.checkpoints))


def checkpoint_refusal(state: State, role: str) -> Message:
    """Return why the job would refuse to create a checkpoint, or NOTHING."""
    machine = state.find(VirtualMachine, role)
    if machine is None or Trait.MACHINE_FILES not in state.cluster.traits:
        return NOTHING
    return snapshot_refusal(machine.power, machine.firmware, is_on_host=machine.power in ON_A_HOST)
