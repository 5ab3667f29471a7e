"""The fields of virtual machines that are compared between two moments."""

from dataclasses import replace
from typing import Any

from clusters.domain.times.comparison.fields import COMPARED, CORRECTIONS, PARENTS, UNREAD, topics
from vms.domain.items import VirtualMachine
from vms.domain.setting_specs import TOPICS
from vms.domain.settings import unknown_settings

FIELDS = TOPICS | topics(settings="checkpoints pending", hardware="disk disks adapters")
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


COMPARISON = (
    COMPARED.register({VirtualMachine.kind: FIELDS}),
    PARENTS.register({VirtualMachine.kind: ("role", "role")}),
    CORRECTIONS.register({VirtualMachine.kind: _corrections}),
)
