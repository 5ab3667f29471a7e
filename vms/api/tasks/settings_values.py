"""The settings of a virtual machine as JSON."""

from dataclasses import replace
from typing import Annotated, Literal, cast

from pydantic import Field

from clusters.api.schemas import Output
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.unread import has_unread_services
from vms.api.tasks.choices import OFFLINE_ACTIONS, OfflineActionName
from vms.domain.hardware import BootDevice, NetworkAdapter, SecureBoot, VirtualDisk
from vms.domain.items import Power, StartAction, StopAction, VirtualMachine
from vms.domain.setting_specs import READERS
from vms.domain.settings import unknown_settings
from vms.domain.windows.windows_settings import is_real_windows

FirmwareName = Literal["bios", "uefi"]


class DiskSettings(Output):
    id: str
    name: str
    volume: str | None
    size_mb: int | None


class AdapterSettings(Output):
    id: str
    switch: Annotated[str, Field(description="Empty: not connected.")]
    vlan: Annotated[int, Field(description="0: none.")]
    mac: str | None


class IntegrationServiceSettings(Output):
    name: str
    enabled: bool


class MachineSettings(Output):
    """A value that waits for the next start counts already. Null: unknown, unless the field says otherwise."""

    id: str
    name: str
    memory_mb: Annotated[int | None, Field(description="At the start.")]
    memory_min_mb: Annotated[int | None, Field(description="Null for static memory.")]
    memory_max_mb: Annotated[int | None, Field(description="Null for static memory.")]
    cpus: int | None
    firmware: FirmwareName | None
    dvd: Annotated[str | None, Field(description="The path of the ISO file. Empty: none.")]
    boot_order: list[BootDevice] | None
    protected_network: str | None
    monitor_heartbeat: bool
    monitor_applications: bool
    monitored_services: list[str] | None
    priority: int
    offline_action: OfflineActionName
    start_action: StartAction | None
    stop_action: StopAction | None
    secure_boot: SecureBoot | None
    start_delay_s: int | None
    has_tpm: bool | None
    processor_compatibility: bool | None
    integration_services: list[IntegrationServiceSettings]
    tags: list[str]
    notes: str
    disks: list[DiskSettings] | None
    adapters: list[AdapterSettings] | None
    pending: Annotated[list[str], Field(description="The names of the settings that wait for the next start.")]


def describe_settings(state: State, vm: VirtualMachine, role: Role) -> MachineSettings:
    later = replace(vm, memory_mb=vm.setting("memory_mb"))
    later = replace(
        later, **{name: READERS[name](text) for name, text in vm.pending if name in READERS.keys() - {"priority"}}
    )
    unknown = unknown_settings(vm)
    is_dynamic = bool(later.memory_max_mb)
    shows_use = is_real_windows(state) and is_dynamic and vm.power not in (Power.OFF, Power.SAVED)
    shows_use = shows_use and not vm.startup_mb

    def if_known[T](name: str, value: T) -> T | None:
        return None if name in unknown else value

    return {
        "id": vm.id,
        "name": later.name,
        "memory_mb": None if shows_use else if_known("memory_mb", later.memory_mb),
        "cpus": if_known("cpus", later.cpus),
        "dvd": if_known("dvd", later.dvd),
        "protected_network": if_known("protected_network", later.protected_network),
        "monitor_heartbeat": later.monitor_heartbeat,
        "monitor_applications": later.monitor_applications,
        "monitored_services": list(later.monitored_services) or (None if has_unread_services(state) else []),
        "start_action": if_known("start_action", later.start_action),
        "stop_action": if_known("stop_action", later.stop_action),
        "secure_boot": if_known("secure_boot", later.secure_boot),
        "tags": list(later.tags),
        "notes": later.notes,
        "start_delay_s": later.start_delay_s,
        "has_tpm": later.has_tpm,
        "processor_compatibility": later.processor_compatibility,
        "memory_min_mb": if_known("memory_min_mb", later.memory_min_mb) if is_dynamic else None,
        "memory_max_mb": if_known("memory_max_mb", later.memory_max_mb) if is_dynamic else None,
        "boot_order": if_known("boot_order", list(later.boot_order or ())),
        "firmware": cast(FirmwareName, vm.firmware) if vm.firmware else None,
        "priority": role.priority,
        "offline_action": next(name for name, action in OFFLINE_ACTIONS.items() if action == vm.offline_action),
        "integration_services": [{"name": one.name, "enabled": one.is_enabled} for one in vm.integration_services],
        "disks": [_disk(disk) for disk in vm.disks] if vm.is_hardware_known else None,
        "adapters": [_adapter(adapter) for adapter in vm.adapters] if vm.is_hardware_known else None,
        "pending": [name for name, _text in vm.pending],
    }


def _disk(disk: VirtualDisk) -> DiskSettings:
    return {"id": disk.id, "name": disk.name, "volume": disk.volume or None, "size_mb": disk.size_mb or None}


def _adapter(adapter: NetworkAdapter) -> AdapterSettings:
    return {"id": adapter.id, "switch": adapter.switch, "vlan": adapter.vlan, "mac": adapter.mac or None}
