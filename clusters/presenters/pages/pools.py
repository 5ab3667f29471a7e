"""The page Pools: whether the storage is settled, and each pool with its disks and repairs."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.settling import is_stopped, settling, unhealthy_volumes
from clusters.domain.pools.states import StorageHealth, StorageJobState, StorageStatus
from clusters.domain.state import State
from clusters.domain.unread import is_marked_as_old
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of, state_of
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import FactTable, Note, StateLink, TableRow
from clusters.presenters.pages.patching_link import patching_link
from clusters.presenters.pools import labels
from clusters.presenters.pools.drives import Shelf, drive_table, shelves
from clusters.presenters.pools.repairs import RepairLine, present_repair
from clusters.presenters.pools.volumes import VolumeLine, is_unread, volume_lines
from clusters.presenters.words import states, values
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

AS_LIST = "list"
"""The value of the parameter `disks` with which the physical disks are a table."""


@dataclass(frozen=True, slots=True)
class PoolDetails:
    name: str
    notes: tuple[Note, ...]
    unread_since: datetime | None
    volumes: tuple[VolumeLine, ...]
    other_jobs: tuple[RepairLine, ...]
    healthy_drives: str
    shelves: tuple[Shelf, ...]
    drives: FactTable | None


@dataclass(frozen=True, slots=True)
class PoolsPage:
    """The content of `clusters/pools/_pools.html`. `answer` is None without Storage Spaces Direct."""

    table: FactTable
    answer: StateMark | None
    why: str
    repaired_at: datetime | None
    patching: StateLink | None
    pools: tuple[PoolDetails, ...]


def present_pools(cluster: Cluster, disks: str = "") -> PoolsPage:
    state = state_of(cluster)
    names = names_of(state)
    pools = sorted(state.all(StoragePool), key=lambda pool: (pool.name.casefold(), pool.id))
    heads = (_("Name"), _("Status"), _("Health Status"), _("Operational Status"), _("Owner Node"), _("Free Space"))
    rows = tuple(_row(state, pool, names) for pool in pools)
    jobs = sorted(state.all(StorageJob), key=lambda job: (job.name, job.id))
    repairs = {job: present_repair(cluster, job) for job in jobs if not is_unread(state, job.pool)}
    settled = settling(state)
    ends = [repairs[job].ends_at if job in repairs else None for job in settled.jobs]
    no_pool = _("The cluster reports no storage pool.") if state.nodes() else _("The health of the storage is unknown.")
    return PoolsPage(
        table=FactTable(_("Storage Pools"), (*heads, _("Information")), rows, no_pool),
        answer=_answer(state) if has_direct_storage(state) else None,
        why=sentence(settled.why, names),
        repaired_at=max(filter(None, ends)) if ends and all(ends) else None,
        patching=None if moment_of(cluster) else patching_link(cluster),
        pools=tuple(_details(cluster, pool, repairs, as_list=disks == AS_LIST) for pool in pools),
    )


def _answer(state: State) -> StateMark:
    settled = settling(state)
    if settled.is_unknown:
        return StateMark("unknown", "unk", _("The health of the storage is unknown."))
    if settled.is_settled:
        has_offline = any(volume.is_detached_on_purpose for volume in state.all(PoolVirtualDisk))
        text = _("All online volumes are healthy.") if has_offline else _("All volumes are healthy.")
        return StateMark("running", "calm", text)
    if any(map(is_stopped, state.all(StoragePool))) or any(one.is_offline for one in unhealthy_volumes(state)):
        return StateMark("crit", "crit", _("Storage is not available."))
    return StateMark("warn", "warn", _("Do not take a node out of service now."))


def _row(state: State, pool: StoragePool, names: Names) -> TableRow:
    is_old = is_unread(state, pool.id)
    status = dict.fromkeys((*pool.status, StorageStatus.READ_ONLY) if pool.is_read_only else pool.status)
    return TableRow(
        (
            Cell(pool.name, "name", icon="stack-2"),
            Cell(mark=states.mark(states.RESOURCE, pool.state)),
            Cell(mark=labels.health_mark(pool.health, is_old)),
            Cell(labels.status_text(status, is_old)),
            Cell(names.get(pool.owner, "–")),
            Cell(_free_space(pool), "num"),
            Cell(sentence(pool.information, names) if pool.information else _volume_summary(state, pool)),
        )
    )


def _volume_summary(state: State, pool: StoragePool) -> str:
    if is_unread(state, pool.id):
        return _("Unknown")
    with_job = {job.virtual_disk for job in state.all(StorageJob) if job.state is StorageJobState.RUNNING}
    unhealthy = {volume.id for volume in unhealthy_volumes(state) if volume.pool == pool.id}
    count = len(unhealthy)
    if unhealthy <= with_job:
        text = ngettext("%(count)s volume is being repaired", "%(count)s volumes are being repaired", count)
    else:
        text = ngettext("%(count)s volume is not healthy", "%(count)s volumes are not healthy", count)
    return text % {"count": count} if count else "–"


def _free_space(pool: StoragePool) -> str:
    if not pool.size_mb or pool.allocated_mb is None:
        return _("Unknown")
    free = pool.size_mb - pool.allocated_mb
    part = values.size(free) if free > 0 else values.free_memory(0)
    return _("%(part)s of %(whole)s") % {"part": part, "whole": values.size(pool.size_mb)}


def _details(
    cluster: Cluster, pool: StoragePool, repairs: dict[StorageJob, RepairLine], *, as_list: bool
) -> PoolDetails:
    state = state_of(cluster)
    own = [line for job, line in repairs.items() if job.pool == pool.id]
    drives = [drive for drive in state.all(PhysicalDisk) if drive.pool == pool.id]
    counts = {"part": sum(drive.shown_health is StorageHealth.HEALTHY for drive in drives), "whole": len(drives)}
    is_known = drives and not pool.drives_unread and not is_marked_as_old(state)
    return PoolDetails(
        name=pool.name,
        notes=tuple(_notes(pool, names_of(state))),
        unread_since=pool.unread_since,
        volumes=volume_lines(cluster, pool, own),
        other_jobs=tuple(line for line in own if not state.find(PoolVirtualDisk, line.virtual_disk)),
        healthy_drives=_("%(part)s of %(whole)s healthy") % counts if is_known else _("Unknown"),
        shelves=() if as_list else shelves(cluster.slug, state, drives),
        drives=drive_table(state, drives) if as_list else None,
    )


def _notes(pool: StoragePool, names: Names) -> Iterator[Note]:
    if pool.drives_unread:
        yield Note(_("The physical disks are unknown."), sentence(pool.drives_unread, names), "warn")
    yield from (Note("", sentence(fault, names), "warn") for fault in pool.faults if fault)
