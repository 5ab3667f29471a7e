"""Derives the state of pools and virtual disks from the drives that are there, and from the copies that are current."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.pools import drives, repairs
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.items import Disk
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.resilience import Resilience, has_direct_storage, has_tie_breaker
from clusters.domain.pools.states import StorageHealth, StorageStatus
from clusters.domain.states import DiskUse, ResourceState

UNKNOWN_DISK = ""
"""In place of a cluster disk: every shared volume whose virtual disk is unknown."""


def refresh(engine: Engine) -> None:
    """Update all pools, and record which cluster disks have lost their data."""
    facts = engine.facts
    if not facts.all(StoragePool) or not has_direct_storage(facts):
        return
    simulated = drives.simulated_pools(facts)
    lost: set[str] = set()
    for pool in sorted(facts.all(StoragePool), key=lambda pool: pool.id):
        lost |= _refresh_pool(engine, pool) if pool in simulated else _refresh_quorum(engine, pool)
    if UNKNOWN_DISK in lost:
        known = {volume.disk for volume in facts.all(PoolVirtualDisk)}
        lost |= {disk.id for disk in facts.all(Disk) if disk.use is DiskUse.SHARED_VOLUME} - known
    # The disks of a stopped cluster are offline, but have not failed.
    engine.world.detached_disks = lost - {UNKNOWN_DISK} if members(engine) else set()


def follow_disk(engine: Engine, disk: str) -> None:
    """Detach or attach the virtual disk of a cluster disk that a user has taken offline, removed or brought back."""
    own = (volume for volume in engine.facts.all(PoolVirtualDisk) if volume.disk == disk)
    if any(volume.is_detached_on_purpose != _is_unwanted(engine, volume) for volume in own):
        refresh(engine)


def _is_unwanted(engine: Engine, volume: PoolVirtualDisk) -> bool:
    if not volume.disk:
        return volume.is_detached_on_purpose
    return f"offline:{volume.disk}" in engine.memo or engine.facts.find(Disk, volume.disk) is None


def _refresh_quorum(engine: Engine, pool: StoragePool) -> set[str]:
    """Let a pool without known drives fail without its quorum, and return with it. Return the disks that it loses."""
    resilience = Resilience(engine.facts, pool.id)
    has_quorum = resilience.has_quorum(engine.services.keys() - members(engine), has_tie_breaker(engine.facts))
    if pool.state in (ResourceState.ONLINE, ResourceState.FAILED):
        engine.change(pool, state=ResourceState.ONLINE if has_quorum else ResourceState.FAILED)
    return set() if has_quorum else {UNKNOWN_DISK, *(volume.disk for volume in resilience.volumes)}


def _refresh_pool(engine: Engine, pool: StoragePool) -> set[str]:
    """Update a pool with all its parts. Return the disks that it loses."""
    own = [drives.show(engine, drive) for drive in drives.drives_of(engine.facts, pool.id)]
    volumes = [
        engine.change(volume, is_detached_on_purpose=_is_unwanted(engine, volume))
        for volume in drives.volumes_in(engine.facts, pool.id)
    ]
    down = {drive.node for drive in own if drives.is_node_down(engine, drive)}
    resilience = Resilience(engine.facts, pool.id)
    has_quorum = bool(members(engine)) and resilience.has_quorum(down, has_tie_breaker(engine.facts))
    lost = set() if has_quorum else {UNKNOWN_DISK}
    for volume in volumes:
        has_data = has_quorum and resilience.bears(_after_writes(engine, volume, own), down)
        if not (has_data or volume.is_detached_on_purpose):
            lost.add(volume.disk)
        is_usable = not volume.is_detached_on_purpose and volume.disk not in engine.world.dead_disks
        _refresh_volume(engine, volume, own, is_online=has_data and is_usable)
    _show_pool(engine, pool, own, has_quorum)
    drives.plan_retirements(engine, own, has_all_data=not lost)
    return lost


def _after_writes(engine: Engine, volume: PoolVirtualDisk, own: Sequence[PhysicalDisk]) -> PoolVirtualDisk:
    """Return the virtual disk with the copies that are outdated if it stays online."""
    left = repairs.backlog_of(engine, volume).left
    outdated = (drive for drive in own if drive.id in left or drives.is_absent(drive))
    return replace(volume, outdated_on=repairs.outdated_nodes(volume, outdated))


def _refresh_volume(engine: Engine, volume: PoolVirtualDisk, own: Sequence[PhysicalDisk], is_online: bool) -> None:
    backlog = repairs.backlog_of(engine, volume)
    repairs.record_writes(engine, backlog, repairs.missing_writes(volume, own) if is_online else set())
    outdated = [drive for drive in own if drive.id in backlog.left]
    backlog.repairing = {drive.id for drive in outdated if is_online and repairs.can_be_repaired(engine, drive)}
    repairs.show_job(engine, volume, outdated)
    status = _status(engine, outdated, backlog.repairing) if is_online else (StorageStatus.DETACHED.value,)
    if not is_online:
        health = StorageHealth.UNKNOWN
    elif outdated:
        health = StorageHealth.WARNING
    else:
        health = StorageHealth.HEALTHY
    engine.change(volume, health=health, status=status, outdated_on=repairs.outdated_nodes(volume, outdated))


def _status(engine: Engine, outdated: Sequence[PhysicalDisk], repairing: Collection[str]) -> tuple[str, ...]:
    waiting = [drive for drive in outdated if drive.id not in repairing]
    found = {
        StorageStatus.DEGRADED: any(repairs.needs_job(engine, drive) for drive in waiting),
        StorageStatus.INCOMPLETE: any(drive.is_lost for drive in waiting),
        StorageStatus.IN_SERVICE: bool(repairing),
    }
    return tuple(status.value for status, applies in found.items() if applies) or drives.OK


def _show_pool(engine: Engine, pool: StoragePool, own: Sequence[PhysicalDisk], has_quorum: bool) -> None:
    present = members(engine)
    if not has_quorum:
        health, status = StorageHealth.UNHEALTHY, StorageStatus.READ_ONLY
    elif any(drive.is_lost and drives.is_absent(drive) for drive in own):
        health, status = StorageHealth.WARNING, StorageStatus.DEGRADED
    else:
        health, status = StorageHealth.HEALTHY, StorageStatus.OK
    if has_quorum:
        pool_state = ResourceState.ONLINE
    elif present:
        pool_state = ResourceState.FAILED
    else:
        pool_state = ResourceState.OFFLINE
    engine.change(
        pool,
        state=pool_state,
        owner=min(present, key=lambda node: (engine.facts.node(node).paused, node != pool.owner), default=pool.owner),
        health=health,
        status=(status.value,),
        is_read_only=not has_quorum,
        faults=pool.faults if health is pool.health else (),  # those of a copy describe its first state
    )
