"""Finds the settings of a machine that were changed outside the cluster (F21)."""

from collections.abc import Iterator

from clusters.domain.messages import Message, say
from clusters.domain.placement.data_losses import LOSES_DATA
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed
from vms.domain.items import VirtualMachine

CODES = {
    "memory_mb": "changed-memory",
    "cpus": "changed-processors",
    "disk": "changed-disk",
    "network": "changed-network",
}
COMPARED = ("memory_mb", "cpus")
"""Settings that the cluster stores in the same form as the hypervisor, so that the old value can be shown."""


def changes(machine: VirtualMachine) -> tuple[Message, ...]:
    """Return a message for each changed setting, with its old value if that is known."""
    return tuple(_changes(machine))


def _changes(machine: VirtualMachine) -> Iterator[Message]:
    drift = dict(machine.drift)
    for need in filter(is_undefined_disk, machine.unmet_needs):
        drift.setdefault("disk", need.name)  # the data is still at risk after a stop
    for field, after in drift.items():
        before = str(getattr(machine, field)) if field in COMPARED else ""
        if field == "disk" and any(map(is_undefined_disk, machine.unmet_needs)):
            yield say(CODES[field], setting=field, before=before, after=after, **{LOSES_DATA: "yes"})
        elif before != after:
            yield say(CODES.get(field, "changed-setting"), setting=field, before=before, after=after)


def is_undefined_disk(need: UnmetNeed) -> bool:
    return need.type is NeedKind.CURRENT_DISK and need.shortfall is Shortfall.LOST
