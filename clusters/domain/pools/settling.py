"""Is the storage settled: is every volume healthy, and no repair left? Only then may the next node leave."""

from dataclasses import dataclass

from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.pools.items import PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.maintenance_mode import nodes_left_in_maintenance
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.states import StorageHealth, StorageJobState
from clusters.domain.state import State
from clusters.domain.states import ResourceState
from clusters.domain.unread import OUTDATED, is_marked_as_old


@dataclass(frozen=True, slots=True)
class Settling:
    """`why` is NOTHING if the storage is settled. It contains no progress, so it stays the same during a repair."""

    why: Message = NOTHING
    is_unknown: bool = False
    jobs: tuple[StorageJob, ...] = ()  # that have not ended

    @property
    def is_settled(self) -> bool:
        return not self.why

    @property
    def is_repairing(self) -> bool:
        return any(job.state is not StorageJobState.SUSPENDED for job in self.jobs)

    @property
    def bytes_left(self) -> int | None:
        """None without a job, or if one does not say."""
        left = [job.bytes_left for job in self.jobs]
        return sum(filter(None, left)) if left and None not in left else None


def settling(state: State) -> Settling:
    """Return whether the storage is settled. Without Storage Spaces Direct, it always is."""
    if not has_direct_storage(state):
        return Settling()
    if unread := why_unread(state):
        return Settling(unread, is_unknown=True)
    jobs = tuple(job for job in state.all(StorageJob) if job.state is not StorageJobState.FAILED)
    return Settling(_why_unsettled(state, Settling(jobs=jobs)), jobs=jobs)


def why_unread(state: State) -> Message:
    """Return why the health of the pools and their volumes is not known; NOTHING if it is."""
    if is_marked_as_old(state):
        return OUTDATED
    pools = sorted(state.all(StoragePool), key=lambda pool: pool.id)
    if unread := next((pool.unread for pool in pools if pool.unread), None):
        return say("pool-unread", why=to_parameter([unread]))
    if not pools or any(pool.health is StorageHealth.UNKNOWN and not is_stopped(pool) for pool in pools):
        return say("verdict-pool-health-unknown")
    if not state.all(PoolVirtualDisk):
        return say("pool-without-virtual-disks")
    attached = (one for one in state.all(PoolVirtualDisk) if not (one.is_offline or one.is_detached_on_purpose))
    ids = {pool.id for pool in pools}
    unclear = [one.name for one in attached if one.health is StorageHealth.UNKNOWN or one.pool not in ids]
    return say("pool-volume-health-unknown", name=min(unclear)) if unclear else NOTHING


def is_stopped(pool: StoragePool) -> bool:
    is_down = pool.state in (ResourceState.FAILED, ResourceState.OFFLINE)
    return is_down or pool.is_read_only or pool.health is StorageHealth.UNHEALTHY


def unhealthy_volumes(state: State) -> list[PoolVirtualDisk]:
    """Return them by name. One that is offline on purpose never becomes healthy, and is left out."""
    volumes = (one for one in state.all(PoolVirtualDisk) if not (one.is_healthy or one.is_detached_on_purpose))
    return sorted(volumes, key=lambda volume: (volume.name, volume.id))


def _why_unsettled(state: State, work: Settling) -> Message:
    if stopped := sorted(pool.name for pool in state.all(StoragePool) if is_stopped(pool)):
        return say("pool-stopped", name=stopped[0])
    if nodes := nodes_left_in_maintenance(state):
        return say("pool-drives-in-maintenance", node=nodes[0].id)
    if work.is_repairing:
        return say("pool-repairing")
    if volumes := unhealthy_volumes(state):
        return say("pool-volume-unhealthy", name=volumes[0].name)
    return say("pool-repair-suspended") if work.jobs else NOTHING
