"""Finds the volume that keeps a virtual machine paused."""

from dataclasses import dataclass
from enum import IntEnum

from clusters.domain.items import Disk, Role, VolumeAccess
from clusters.domain.messages import say
from clusters.domain.placement.role_needs import needed_volumes
from clusters.domain.state import State
from clusters.domain.states import USABLE_ACCESS, DiskState

PAUSED_BY_STORAGE = say("paused-by-storage-error")
"""The information of a role whose machine its hypervisor has paused, because its storage is full or has failed."""
NEARLY_FULL = 0.9
"""Linux reserves some percent of a file system, so that one can be full for machines although it reports room."""
FULL = 0.98
ROOM_MB = 1024
NOT_WORKING = frozenset({DiskState.FAILED, DiskState.OFFLINE, DiskState.MAINTENANCE})


class VolumeTrouble(IntEnum):
    """The worst comes first."""

    UNREACHABLE = 1
    FULL = 2
    NEARLY_FULL = 3
    NOT_SEEN = 4  # which includes a volume whose space is unknown


@dataclass(frozen=True, slots=True)
class SuspectVolume:
    disk: Disk
    trouble: VolumeTrouble

    @property
    def keeps_paused(self) -> bool:
        """Whether a machine that is resumed now would pause again."""
        return self.trouble in (VolumeTrouble.UNREACHABLE, VolumeTrouble.FULL)


def is_paused_by_storage(role: Role | None) -> bool:
    return role is not None and role.information == PAUSED_BY_STORAGE


def suspect_volumes(role: Role, state: State) -> list[SuspectVolume]:
    """Return the volumes of the role's machine, the likeliest cause first. There are none if they are unknown."""
    disks = filter(None, (state.find(Disk, volume) for volume in needed_volumes(state, role.id)))
    volumes = (SuspectVolume(disk, _trouble(disk, role.owner, state)) for disk in disks)
    return sorted(volumes, key=lambda volume: (volume.trouble, volume.disk.name))


def _trouble(disk: Disk, node: str, state: State) -> VolumeTrouble:
    access = state.find(VolumeAccess, f"{disk.id}@{node}")
    if disk.state in NOT_WORKING or (access and access.state not in USABLE_ACCESS):
        return VolumeTrouble.UNREACHABLE
    space = disk.space
    if space is None or space.used_mb < NEARLY_FULL * space.all_mb:
        return VolumeTrouble.NOT_SEEN
    is_full = space.used_mb >= FULL * space.all_mb and space.all_mb - space.used_mb < ROOM_MB
    return VolumeTrouble.FULL if is_full else VolumeTrouble.NEARLY_FULL
