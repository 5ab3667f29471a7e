"""The fields of virtual machines that are compared between two moments."""

from dataclasses import replace
from typing import Any

from clusters.domain.comparison.fields import COMPARED, CORRECTIONS, PARENTS, UNREAD, topics
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings

FIELDS = topics(
    settings="name offline_action monitor_heartbeat monitor_applications monitored_services protected_network tags "
    "notes start_action stop_action start_delay_s checkpoints pending",
    hardware="memory_mb memory_min_mb memory_max_mb cpus disk disks adapters dvd firmware boot_order secure_boot "
    "has_tpm processor_compatibility",
)
PARTS = ("disk", "disks", "adapters", "checkpoints", "firmware", "notes", "tags", "pending")
"""The fields that are unknown until the hardware was read."""


def _corrections(machine: VirtualMachine) -> dict[str, Any]:
    """Return the parts without what the guest changes by itself, and mark what was not read."""
    unread = (*unknown_settings(machine), *(() if machine.is_hardware_known else PARTS))
    return {
        "disks": tuple(disk if disk.used_mb is None else replace(disk, used_mb=None) for disk in machine.disks),
        "adapters": tuple(replace(part, addresses=()) if part.addresses else part for part in machine.adapters),
        "checkpoints": tuple(checkpoint.name for checkpoint in machine.checkpoints),
        **dict.fromkeys(unread, UNREAD),
    }


def add_comparison() -> None:
    """Add machines to the tables of `clusters`."""
    COMPARED[VirtualMachine.kind] = FIELDS
    PARENTS[VirtualMachine.kind] = "role", "role"
    CORRECTIONS[VirtualMachine.kind] = _corrections
