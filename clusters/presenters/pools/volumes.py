"""The virtual disks of a pool, with their copies and repairs."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.items import Disk
from clusters.domain.pools.copies import current_copies
from clusters.domain.pools.items import PoolVirtualDisk, StoragePool
from clusters.domain.pools.layouts import layout_name
from clusters.domain.pools.states import Resiliency, StorageHealth, StorageStatus
from clusters.domain.state import State
from clusters.domain.unread import is_marked_as_old
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.pools import labels
from clusters.presenters.pools.repairs import RepairLine, finished_at
from clusters.presenters.words import states, values
from clusters.presenters.words.states import StateMark

MAX_DRAWN_COPIES = 4


@dataclass(frozen=True, slots=True)
class VolumeLine:
    """`held` says for each copy whether it is current."""

    name: str
    href: str
    mark: StateMark
    status: str
    layout: str
    copies: str
    held: tuple[bool, ...]
    has_last_copy: bool
    repairs: tuple[RepairLine, ...]
    finished_at: datetime | None
    size: str


def is_unread(state: State, pool_id: str) -> bool:
    """Return whether the health of the pool, its virtual disks and its jobs are only the last known ones."""
    pool = state.find(StoragePool, pool_id)
    return pool is None or bool(pool.unread) or is_marked_as_old(state)


def volume_mark(state: State, volume: PoolVirtualDisk) -> StateMark:
    is_old = is_unread(state, volume.pool)
    if volume.is_detached_on_purpose and not is_old:
        return states.mark(states.RESOURCE, "offline")
    return labels.health_mark(volume.health, is_old)


def volume_lines(cluster: Cluster, pool: StoragePool, repairs: Sequence[RepairLine]) -> tuple[VolumeLine, ...]:
    """Return the virtual disks, those that are not healthy first."""
    volumes = [volume for volume in state_of(cluster).all(PoolVirtualDisk) if volume.pool == pool.id]
    volumes.sort(key=lambda volume: (volume.is_healthy, volume.name.casefold(), volume.id))
    return tuple(_line(cluster, volume, repairs) for volume in volumes)


def _line(cluster: Cluster, volume: PoolVirtualDisk, repairs: Sequence[RepairLine]) -> VolumeLine:
    state = state_of(cluster)
    own = tuple(repair for repair in repairs if repair.virtual_disk == volume.id)
    current = current_copies(state, volume)
    drawn = range(min(volume.copies or 0, MAX_DRAWN_COPIES))
    disk = state.find(Disk, volume.disk)
    is_old = is_unread(state, volume.pool)
    is_plain = not is_old and volume.health is StorageHealth.HEALTHY and volume.status == (StorageStatus.OK,)
    return VolumeLine(
        name=volume.name,
        href=f"{reverse('storage', args=[cluster.slug])}?{urlencode({'sel': disk.id})}" if disk else "",
        mark=volume_mark(state, volume),
        status="" if is_plain else labels.status_text(volume.status, is_old),
        layout=values.word(labels.LAYOUTS, layout_name(volume) or volume.resiliency),
        copies=_copies(volume, current),
        held=() if current is None else tuple(number < current for number in drawn),
        has_last_copy=current == 1,
        repairs=own,
        finished_at=None if own or is_unread(state, volume.pool) else finished_at(cluster, volume),
        size=values.size(volume.size_mb),
    )


def _copies(volume: PoolVirtualDisk, current: int | None) -> str:
    if current is not None:
        return _("%(part)s of %(whole)s") % {"part": current, "whole": volume.copies}
    return _("Unknown") if volume.resiliency in (Resiliency.MIRROR, Resiliency.UNKNOWN) else "–"
