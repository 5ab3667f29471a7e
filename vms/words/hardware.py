"""Texts about the hardware and settings of virtual machines."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.fields import text_from
from vms.domain.hardware import BootDevice, Firmware, GuestSystem, SecureBoot, VlanMode
from vms.domain.items import StartAction, StopAction

FIRMWARE = {Firmware.UNKNOWN: lazy("Unknown"), Firmware.BIOS: lazy("BIOS"), Firmware.UEFI: lazy("UEFI")}
SYSTEMS = {GuestSystem.OTHER: lazy("Linux or another one"), GuestSystem.WINDOWS: lazy("Windows")}
BOOT_DEVICES = {BootDevice.DISK: lazy("Disk"), BootDevice.DVD: lazy("DVD drive"), BootDevice.NETWORK: lazy("Network")}
VLAN_MODES = {VlanMode.TRUNK: lazy("Trunk"), VlanMode.PRIVATE: lazy("Private VLAN")}
SECURE_BOOT = {
    SecureBoot.OFF: lazy("Off"), SecureBoot.ON: lazy("On"), SecureBoot.WINDOWS: lazy("On, for Microsoft Windows"),
    SecureBoot.UEFI_AUTHORITY: lazy("On, for Linux (Microsoft UEFI Certificate Authority)"),
    SecureBoot.SHIELDED: lazy("On, for open source shielded VMs"),
}  # fmt: skip
START_ACTIONS = {
    StartAction.NOTHING: lazy("Nothing"), StartAction.IF_IT_RAN: lazy("Start it if it was running"),
    StartAction.ALWAYS: lazy("Always start it"),
}  # fmt: skip
STOP_ACTIONS = {
    StopAction.SAVE: lazy("Save"), StopAction.SHUT_DOWN: lazy("Shut down"), StopAction.TURN_OFF: lazy("Turn off"),
}  # fmt: skip

VALUES = {
    ("vm", "secure_boot"): text_from(SECURE_BOOT), ("vm", "start_action"): text_from(START_ACTIONS),
    ("vm", "stop_action"): text_from(STOP_ACTIONS),
}  # fmt: skip
FIELDS = {
    "guest_os": lazy("operating system"), "disks": lazy("disks"), "adapters": lazy("network adapters"),
    "checkpoints": lazy("checkpoints"), "checkpoint": lazy("checkpoint"),
    "pending": lazy("settings for the next start"), "repairs": lazy("corrections that it needs"),
    "tpm_certificates": lazy("TPM certificates"), "condition": lazy("status in Hyper-V"),
    "unmet_needs": lazy("missing on other nodes"),
    "are_nodes_asked": lazy("nodes asked for its files"),
    "parent_disks": lazy("parent disks"),
    "other_folders": lazy("checkpoint folder"),
    "default_move": lazy("default move type"),
    "host_parts": lazy("parts that depend on the node"),
    "computer_name": lazy("computer name"), "integration_services": lazy("integration services"),
    "is_hardware_known": lazy("hardware was read"), "integration_version": lazy("version of the integration services"),
    "warnings": lazy("warnings"), "macs": lazy("MAC address"), "startup_mb": lazy("startup memory (MB)"),
}  # fmt: skip


def vlan_text(vlan: int) -> str:
    """Return the VLAN of a network adapter, or that it has none."""
    return _("VLAN %(number)s") % {"number": vlan} if vlan else _("no VLAN")
