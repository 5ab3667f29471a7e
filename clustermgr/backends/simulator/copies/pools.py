"""The pools of a copy: which drives are lost or in maintenance mode, and which copies are outdated."""

from collections.abc import Sequence
from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.pools import drives, health, repairs
from clusters.domain.items import key_of
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob
from clusters.domain.pools.resilience import Resilience
from clusters.domain.pools.states import DriveUsage, StorageStatus


def adopt(engine: Engine) -> None:
    """Derive the real state of the drives from what the pools show."""
    for pool in drives.simulated_pools(engine.facts):
        own = [_adopt_drive(engine, drive) for drive in drives.drives_of(engine.facts, pool.id)]
        volumes = drives.volumes_in(engine.facts, pool.id)
        for volume in volumes:
            _adopt_backlog(engine, volume, _outdated(engine, volume, own))
        continued = [repairs.job_of(engine, volume) for volume in volumes]
        for job in engine.facts.all(StorageJob):
            if job.pool == pool.id and job not in continued:
                engine.remove(key_of(job))
    health.refresh(engine)
    # A volume that has failed with its pool also returns with it.
    engine.world.dead_disks -= engine.world.detached_disks


def _adopt_drive(engine: Engine, drive: PhysicalDisk) -> PhysicalDisk:
    real = engine.world.drives
    if drive.is_in_maintenance:
        real.in_maintenance.add(drive.id)
    if drive.usage is DriveUsage.RETIRED:
        if drive.is_lost:
            real.pulled.add(drive.id)
            real.retired.add(drive.id)
    elif (drive.is_lost or not (drive.is_working or drive.is_in_maintenance)) and not drives.is_node_down(
        engine, drive
    ):
        real.pulled.add(drive.id)
    return drives.show(engine, drive)


def _outdated(engine: Engine, volume: PoolVirtualDisk, own: Sequence[PhysicalDisk]) -> list[PhysicalDisk]:
    """Return the drives that need a repair. Absent drives are the first explanation for an outdated node."""
    absent = [drive for drive in own if drives.is_absent(drive)]
    nodes = set(volume.outdated_on or ())
    whole = nodes - {drive.node for drive in absent}
    missing = set() if volume.is_offline else repairs.missing_writes(volume, own)
    found = [drive for drive in absent if drive.node in nodes or drive.id in missing]
    found += [drive for drive in own if drive.node in whole]
    is_explained = any(drive.is_working for drive in found) if StorageStatus.IN_SERVICE in volume.status else found
    if volume.is_healthy or volume.is_offline or is_explained:
        return found
    return found + _guessed(engine, volume, own)


def _guessed(engine: Engine, volume: PoolVirtualDisk, own: Sequence[PhysicalDisk]) -> list[PhysicalDisk]:
    """Return drives that may be those under repair, which Windows does not name. The volume stays online."""
    resilience = Resilience(engine.facts, volume.pool)
    named = volume.outdated_on or ()
    for node in sorted(engine.facts.nodes(), key=lambda node: (node.id not in named, not node.paused, node.id)):
        working = [drive for drive in own if drive.node == node.id and drive.is_working]
        if working and resilience.bears(replace(volume, outdated_on=(*named, node.id)), ()):
            return working
    return []


def _adopt_backlog(engine: Engine, volume: PoolVirtualDisk, outdated: Sequence[PhysicalDisk]) -> None:
    """Spread the bytes that the repair has left over its drives."""
    backlog = repairs.backlog_of(engine, volume)
    backlog.left = {drive.id: repairs.FIRST_BYTES for drive in outdated}
    job = repairs.job_of(engine, volume)
    repaired = [drive.id for drive in outdated if repairs.needs_job(engine, drive)]
    if job and job.bytes_left and repaired:
        share, rest = divmod(job.bytes_left, len(repaired))
        backlog.left |= dict.fromkeys(repaired, share) | {repaired[0]: share + rest}
        backlog.done = job.bytes_done or 0
