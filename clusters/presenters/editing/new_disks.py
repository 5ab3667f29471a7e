"""The page that adds disks: the disks that are connected to the nodes, but do not belong to the cluster."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.editing import disk_changes
from clusters.domain.state import State
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class NewDisk:
    """One disk. `refusal` says why it cannot be added."""

    id: str
    name: str
    size: str
    used: str
    file_system: str
    refusal: str
    is_selected: bool


def present_new_disks(state: State, selected: frozenset[str]) -> tuple[NewDisk, ...]:
    """Return all disks outside the cluster, by number."""
    names = names_of(state)
    disks = sorted(state.all(UnclusteredDisk), key=lambda disk: (disk.number, disk.name))
    return tuple(
        NewDisk(
            disk.id,
            disk.name,
            values.size(disk.capacity_mb),
            values.size(disk.used_mb) if disk.used_mb else _("empty"),
            disk.file_system,
            sentence(disk_changes.addition_refusal(state, disk), names),
            disk.id in selected,
        )
        for disk in disks
    )
