"""The settings of a machine. Those whose table has not been read stay as they were seen."""

from clustermgr.backends.windows.hyperv import devices
from clustermgr.backends.windows.hyperv.host_parts import with_host_parts
from clustermgr.backends.windows.hyperv.power import STOPPED
from clustermgr.backends.windows.hyperv.settings import Tables
from clustermgr.backends.windows.hyperv.tpm_certificates import with_tpm_certificates
from clustermgr.backends.windows.state.records import NO_RECORD, UNLIMITED, Record
from clustermgr.backends.windows.state.shares import MAX_PATH, Folders
from clusters.domain.values.item_copies import updated
from vms.domain.hardware import BootDevice, Firmware, IntegrationService, SecureBoot
from vms.domain.items import Power, StartAction, StopAction, VirtualMachine

FIRMWARE = {1: Firmware.BIOS, 2: Firmware.UEFI}
START_ACTIONS = {2: StartAction.NOTHING, 3: StartAction.IF_IT_RAN, 4: StartAction.ALWAYS}
STOP_ACTIONS = {2: StopAction.TURN_OFF, 3: StopAction.SAVE, 4: StopAction.SHUT_DOWN}
TEMPLATES = {
    "": SecureBoot.WINDOWS,  # 2012 R2 has no templates, and starts only Windows
    "microsoftwindows": SecureBoot.WINDOWS,
    "microsoftueficertificateauthority": SecureBoot.UEFI_AUTHORITY,
    "opensourceshieldedvm": SecureBoot.SHIELDED,
}
SECURE_BOOT_ON = 0
SECURE_BOOT_OFF = 1
SHUTDOWN_SERVICE = "\\9f8233ac"
WORKS = 2
BOOT_DEVICES = {device.value: device for device in BootDevice}


def unknown_machine(identity: str, name: str, uuid: str) -> VirtualMachine:
    """Return a machine of which nothing has been read."""
    return VirtualMachine(
        identity, name, identity, uuid, Power.UNKNOWN, memory_mb=None, cpus=None, guest_shutdown=None, boot_order=None,
        dvd=None, start_action=None, stop_action=None, secure_boot=None, is_hardware_known=False, host_parts=None,
    )  # fmt: skip


def with_hardware(machine: VirtualMachine, tables: Tables, folders: Folders) -> VirtualMachine:
    """Return the machine with its settings and devices. Its power must be current."""
    if "hardware" not in tables:
        return machine
    rows = {name: table.records for name, table in tables.items()}
    hardware = rows["hardware"][0]
    disks = (
        devices.disks_of(rows["drives"], rows.get("files", []), machine, folders) if "drives" in rows else machine.disks
    )
    volumes = (folders.split(hardware.text("Path", MAX_PATH))[0], *(disk.volume for disk in disks))
    machine = updated(
        _with_settings(machine, hardware), disks=disks, disk=next(filter(None, volumes), ""),
        is_hardware_known=machine.is_hardware_known or rows.keys() >= {"drives", "adapters", "checkpoints"},
    )  # fmt: skip
    if "adapters" in rows:
        machine = devices.with_adapters(machine, rows["adapters"])
    if "checkpoints" in rows:
        machine = devices.with_checkpoints(machine, rows["checkpoints"], hardware.guid("ParentSnapshotId"))
    if "guests" in rows:
        name = next(iter(rows["guests"]), NO_RECORD).text("ComputerName")
        machine = updated(machine, computer_name="" if machine.power in STOPPED else name)
    return with_host_parts(with_tpm_certificates(_with_details(machine, rows), tables), tables, folders)


def _with_settings(machine: VirtualMachine, row: Record) -> VirtualMachine:
    is_dynamic = row.is_on("DynamicMemoryEnabled")
    firmware = FIRMWARE.get(row.code("Generation"), machine.firmware)
    folder = row.text("Path", MAX_PATH)
    is_in_use = machine.power not in STOPPED and machine.memory_mb
    return updated(
        machine, memory_mb=machine.memory_mb if is_in_use else row.megabytes("MemoryStartup") or machine.memory_mb,
        memory_min_mb=(row.megabytes("MemoryMinimum") or 0) if is_dynamic else 0,
        memory_max_mb=(row.megabytes("MemoryMaximum") or 0) if is_dynamic else 0,
        startup_mb=(row.megabytes("MemoryStartup") or 0) if is_dynamic else 0,
        firmware=firmware, secure_boot=SecureBoot.OFF if firmware is Firmware.BIOS else machine.secure_boot,
        start_action=START_ACTIONS.get(row.code("AutomaticStartAction")),
        stop_action=STOP_ACTIONS.get(row.code("AutomaticStopAction")),
        start_delay_s=row.number("AutomaticStartDelay", UNLIMITED), integration_version=_integration_version(row),
        folder=folder, other_folders=tuple({row.text("SnapshotFileLocation", MAX_PATH)} - {"", folder}),
    )  # fmt: skip


def _integration_version(row: Record) -> str:
    """Return the version, or "". Windows writes 0.0 if it has none."""
    version = row.text("IntegrationServicesVersion")
    return version if version.strip("0.") else ""


def _with_details(machine: VirtualMachine, rows: dict[str, list[Record]]) -> VirtualMachine:
    """Return the machine with what only a read of this one machine has."""
    if "dvds" in rows:
        machine = updated(machine, dvd=next(filter(None, (row.text("Path", MAX_PATH) for row in rows["dvds"])), ""))
    if "boot" in rows:
        order = (BOOT_DEVICES.get(row.lookup("Device")) for row in rows["boot"])
        machine = updated(machine, boot_order=tuple(dict.fromkeys(filter(None, order))))
    for row in rows.get("options", [])[:1]:
        machine = updated(
            machine, secure_boot=_secure_boot(machine, row), has_tpm=row.is_on("TpmEnabled"),
            processor_compatibility=row.is_on("CompatibilityForMigrationEnabled"),
        )  # fmt: skip
    return _with_services(machine, rows["services"]) if "services" in rows else machine


def _secure_boot(machine: VirtualMachine, row: Record) -> SecureBoot | None:
    if row.code("SecureBoot") == SECURE_BOOT_ON:
        return TEMPLATES.get(row.lookup("SecureBootTemplate"), SecureBoot.ON)
    return SecureBoot.OFF if row.code("SecureBoot") == SECURE_BOOT_OFF or machine.firmware is Firmware.BIOS else None


def _with_services(machine: VirtualMachine, rows: list[Record]) -> VirtualMachine:
    services = [(row, _service(row, machine.power)) for row in rows if row.text("Name")]
    shutdown = next((service for row, service in services if SHUTDOWN_SERVICE in row.lookup("Id")), None)
    can_shut_down = machine.guest_shutdown  # whether the service works is unknown while the machine is off
    if shutdown is not None and (not shutdown.is_enabled or shutdown.is_working is not None):
        can_shut_down = shutdown.is_enabled and bool(shutdown.is_working)
    return updated(
        machine, integration_services=tuple(service for _row, service in services), guest_shutdown=can_shut_down
    )


def _service(row: Record, power: Power) -> IntegrationService:
    status = row.number("PrimaryOperationalStatus") if power is Power.RUNNING else None
    return IntegrationService(row.text("Name"), bool(row.is_on("Enabled")), None if status is None else status == WORKS)
