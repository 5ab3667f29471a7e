"""The settings and devices of machines. Each function returns the rows of its table for one machine."""

import re

from tests.winlab import ids
from tests.winlab.tables.columns import MB, ROW, Row, time_text
from tests.winlab.tables.machines import HEARTBEATS
from tests.winlab.tables.tpm import SHARED
from tests.winlab.tables.view import View
from tests.winlab.versions import W2016
from vms.domain.hardware import Checkpoint, CheckpointType, Firmware, SecureBoot, VirtualDisk, VlanMode
from vms.domain.items import Power, StartAction, StopAction, VirtualMachine

START_ACTIONS = {StartAction.NOTHING: 2, StartAction.IF_IT_RAN: 3, StartAction.ALWAYS: 4}
STOP_ACTIONS = {StopAction.TURN_OFF: 2, StopAction.SAVE: 3, StopAction.SHUT_DOWN: 4}
VLAN_MODES = {VlanMode.ACCESS: 1, VlanMode.TRUNK: 2, VlanMode.PRIVATE: 3}
SNAPSHOT_TYPES = {
    CheckpointType.STANDARD: 0,
    CheckpointType.RECOVERY: 1,
    CheckpointType.OTHER: 5,
    CheckpointType.REPLICA: 6,
}
TEMPLATES = {
    SecureBoot.UEFI_AUTHORITY: "MicrosoftUEFICertificateAuthority",
    SecureBoot.SHIELDED: "OpenSourceShieldedVM",
}
SERVICES = {
    "Heartbeat": "84EAAE65-2F2E-45F5-9BB5-0E857DC8EB47",
    "Key-Value Pair Exchange": "2A34B1C2-FD73-4043-8A5B-DD2159BC743F",
    "Shutdown": "9F8233AC-BE49-4C79-8EE3-E7E1985B2077",
    "Time Synchronization": "2497F4DE-E9FA-4204-80E4-4B75C46419C0",
}
IDE, SCSI, DYNAMIC_DISK, DIFFERENCING_DISK = 0, 1, 3, 4
MIN_MEMORY_MB, MAX_MEMORY_MB = 512, 1024 * 1024  # what Hyper-V reports while the memory is static
CONFIGURATION_BYTES = 65_536


def hardware(view: View, vm: VirtualMachine) -> list[Row]:
    folder = vm.folder or f"{ids.folder_of(view.state, vm.disk)}\\{vm.id}"
    row = ROW["hardware"](
        Id=ids.machine_id(vm), Name=vm.name, IsClustered=view.state.find(VirtualMachine, vm.id) is vm,
        Generation=2 if vm.firmware is Firmware.UEFI else 1, Path=folder,
        SnapshotFileLocation=next(iter(vm.other_folders), folder),
        DynamicMemoryEnabled=bool(vm.memory_max_mb), MemoryStartup=vm.memory_mb * MB,
        MemoryMinimum=(vm.memory_min_mb or MIN_MEMORY_MB) * MB, MemoryMaximum=(vm.memory_max_mb or MAX_MEMORY_MB) * MB,
        ParentSnapshotId=_checkpoint_id(vm, vm.checkpoint), AutomaticStartAction=START_ACTIONS[vm.start_action],
        AutomaticStartDelay=vm.start_delay_s or 0, AutomaticStopAction=STOP_ACTIONS[vm.stop_action],
    )  # fmt: skip
    return [row]


def drives(view: View, vm: VirtualMachine) -> list[Row]:
    """A machine of generation 1 starts only from IDE."""
    first = SCSI if vm.firmware is Firmware.UEFI else IDE
    return [
        ROW["drives"](
            ids.machine_id(vm), ids.drive_id(vm, disk.id), _written_file(view, vm, disk),
            SCSI if place else first, 0, place,
        )
        for place, disk in enumerate(vm.disks)
    ]  # fmt: skip


def files(view: View, vm: VirtualMachine) -> list[Row]:
    rows = []
    for disk in vm.disks:
        path, base = _written_file(view, vm, disk), ids.disk_path(view.state, vm, disk)
        while path:
            parent = base if path.endswith(".avhdx") else view.parents.get(path, "")
            kind = DIFFERENCING_DISK if parent else DYNAMIC_DISK
            rows.append(ROW["files"](path, str(disk.size_mb * MB), str((disk.used_mb or 0) * MB), kind, parent))
            path = parent
    return rows


def adapters(view: View, vm: VirtualMachine) -> list[Row]:
    return [
        ROW["adapters"](
            VMId=ids.machine_id(vm), Id=ids.device_id(vm, adapter.id),
            Name=view.adapter_names.get((vm.id, adapter.id)) or view.translated("Network Adapter"),
            SwitchName=adapter.switch or None,
            ClusterMonitored=bool(vm.protected_network) and (vm.id, adapter.id) not in view.unprotected_adapters,
            MacAddress=(re.sub(r"\W", "", adapter.mac) or f"00155D{ids.guid('mac', vm.id, adapter.id)[:6]}").upper(),
            DynamicMacAddressEnabled=not adapter.mac,
            IPAddresses=adapter.addresses if vm.power is Power.RUNNING else (),
            VlanMode=VLAN_MODES[adapter.vlan_mode] if adapter.vlan or adapter.vlan_mode else 0, VlanId=adapter.vlan,
        )
        for adapter in vm.adapters
    ]  # fmt: skip


def guests(view: View, vm: VirtualMachine) -> list[Row]:
    return [ROW["guests"](ids.machine_id(vm).upper(), vm.computer_name or None)] * (vm.power is Power.RUNNING)


def checkpoints(view: View, vm: VirtualMachine, with_sizes: bool = False) -> list[Row]:
    return [
        ROW["checkpoints"](
            ids.machine_id(vm), ids.checkpoint_id(vm, checkpoint.id), checkpoint.name,
            _checkpoint_id(vm, checkpoint.parent), time_text(checkpoint.created_at),
            _system_files(vm, checkpoint) if with_sizes else None, SNAPSHOT_TYPES.get(checkpoint.type),
        )
        for checkpoint in vm.checkpoints
    ]  # fmt: skip


def dvds(view: View, vm: VirtualMachine) -> list[Row]:
    place = (0, 63) if vm.firmware is Firmware.UEFI else (1, 0)
    return [ROW["dvds"](ids.machine_id(vm), ids.drive_id(vm), vm.dvd or None, *place)] * (
        vm.id not in view.without_dvd_drive
    )


def service_status(vm: VirtualMachine) -> int | None:
    return HEARTBEATS.get(vm.heartbeat, 2) if vm.power is Power.RUNNING else None


def services(view: View, vm: VirtualMachine) -> list[Row]:
    status = service_status(vm)
    return [
        ROW["services"](
            f"Microsoft:{ids.machine_id(vm).upper()}\\{identity}", view.translated(name),
            vm.guest_shutdown if name == "Shutdown" else (vm.id, name) not in view.disabled_services, status,
        )
        for name, identity in SERVICES.items()
    ]  # fmt: skip


def parts(view: View, vm: VirtualMachine) -> list[Row]:
    found = [("VMDvdDrive", vm.dvd)] * bool(vm.dvd) + [("VMProcessor", None)] * bool(vm.processor_compatibility)
    found += [(kind, None) for kind, _tie in vm.host_parts or ()]
    return [ROW["parts"](ids.machine_id(vm), kind, path) for kind, path in found]


def protectors(view: View, vm: VirtualMachine) -> list[Row]:
    thumbprints = list(vm.tpm_certificates or SHARED) if vm.has_tpm else None
    return [ROW["protectors"](ids.machine_id(vm), bool(vm.has_tpm), thumbprints)]


def options(view: View, vm: VirtualMachine) -> list[Row]:
    row = ROW["options"](bool(vm.processor_compatibility))
    if vm.firmware is Firmware.UEFI:
        row = row._replace(SecureBoot=int(vm.secure_boot is SecureBoot.OFF))
    if vm.firmware is Firmware.UEFI and view.build >= W2016:
        template = TEMPLATES.get(vm.secure_boot, "MicrosoftWindows")
        row = row._replace(SecureBootTemplate=template, TpmEnabled=bool(vm.has_tpm), Shielded=False)
    return [row]


def boot(view: View, vm: VirtualMachine) -> list[Row]:
    return [ROW["boot"](device.value.title()) for device in vm.boot_order]


def _written_file(view: View, vm: VirtualMachine, disk: VirtualDisk) -> str:
    """Windows has such a file after each checkpoint, the lab only after one was applied."""
    path, mark = ids.disk_path(view.state, vm, disk), view.applied.get(vm.id)
    return f"{path.rpartition('.')[0]}_{mark.upper()}.avhdx" if mark and vm.checkpoint else path


def _checkpoint_id(vm: VirtualMachine, checkpoint: str) -> str | None:
    return ids.checkpoint_id(vm, checkpoint) if checkpoint else None


def _system_files(vm: VirtualMachine, checkpoint: Checkpoint) -> int:
    return CONFIGURATION_BYTES + (vm.memory_mb * MB if checkpoint.has_memory else 0)
