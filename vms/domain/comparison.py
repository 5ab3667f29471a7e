"""The fields of virtual machines that are compared between two moments."""

from dataclasses import replace
from typing import Any

from clusters.domain.times.comparison.fields import (
    ADDED,
    COMPARED,
    CORRECTIONS,
    EFFECTS,
    PARENTS,
    REMOVED,
    UNREAD,
    Topic,
    topics,
)
from vms.domain.items import VirtualMachine
from vms.domain.setting_rows import TOPICS
from vms.domain.settings import unknown_settings

FIELDS = TOPICS | topics(settings="checkpoints pending", hardware="disk disks adapters")
PARTS = ("disk", "disks", "adapters", "checkpoints", "firmware", "notes", "tags", "pending")
"""The fields that are unknown until the hardware was read."""
OF_DISKS = ("new_disks", "sizes_mb", "detached_disks")
OF_ADAPTERS = ("new_adapters", "switches", "removed_adapters", "vlans", "macs")
EFFECTS_OF_COMMANDS: dict[str, dict[str, tuple[str, ...]]] = {
    "set-vm": {
        "disks": OF_DISKS, "adapters": OF_ADAPTERS, "monitored_services": ("monitored",),
        "pending": ("values", *OF_DISKS, *OF_ADAPTERS),
    },
    "set-offline-action": {"offline_action": ()},
    "move-storage": {"disk": (), "disks": ()},
    "remove-answer-file": {"dvd": ()},
    "repair-vm": {"disks": (), "adapters": (), "pending": ()},
    **{f"{verb}-checkpoint": {"checkpoints": (), "disks": ()} for verb in ("create", "delete", "rename")},
    "apply-checkpoint": dict.fromkeys((field for field in FIELDS if FIELDS[field] is Topic.HARDWARE), ()),
    "create-vm": {ADDED: ()},
    **{f"{verb}-vm": {REMOVED: ()} for verb in ("remove", "delete", "discard")},
}  # fmt: skip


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
    COMPARED.plus({VirtualMachine.kind: FIELDS}),
    EFFECTS.plus(EFFECTS_OF_COMMANDS),
    PARENTS.plus({VirtualMachine.kind: ("role", "role")}),
    CORRECTIONS.plus({VirtualMachine.kind: _corrections}),
)
