"""The drives of a pool: which of them can be read and written, and when a pulled one is retired."""

from collections.abc import Sequence

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.states import DriveUsage, StorageHealth, StorageStatus
from clusters.domain.state import State

RETIRE_MS = 900_000
OK = (StorageStatus.OK.value,)


def simulated_pools(state: State) -> list[StoragePool]:
    """Return the pools whose drives and layouts are known. Of any other, only the quorum is simulated."""
    known = {drive.pool for drive in state.all(PhysicalDisk)}
    if not known or not has_direct_storage(state):
        return []
    known -= {volume.pool for volume in state.all(PoolVirtualDisk) if volume.redundancy is None}
    return [pool for pool in state.all(StoragePool) if pool.id in known and not (pool.unread or pool.drives_unread)]


def drives_of(state: State, pool: str) -> list[PhysicalDisk]:
    return sorted((drive for drive in state.all(PhysicalDisk) if drive.pool == pool), key=lambda drive: drive.id)


def volumes_in(state: State, pool: str) -> list[PoolVirtualDisk]:
    return sorted((one for one in state.all(PoolVirtualDisk) if one.pool == pool), key=lambda volume: volume.id)


def is_node_down(engine: Engine, drive: PhysicalDisk) -> bool:
    """Return whether its node is no member. In a copy, the node of a drive can be unknown."""
    return bool(drive.node) and engine.services.get(drive.node) is not Service.MEMBER


def is_absent(drive: PhysicalDisk) -> bool:
    """Return whether the drive holds data, but gets no writes."""
    return drive.usage is not DriveUsage.RETIRED and not drive.is_working


def show(engine: Engine, drive: PhysicalDisk) -> PhysicalDisk:
    """Update its health. A copied drive keeps other statuses, such as a predicted failure, until it leaves."""
    real = engine.world.drives
    is_lost = drive.id in real.pulled or is_node_down(engine, drive)
    is_in_mode = drive.id in real.in_maintenance
    if drive.id in real.retired and not is_lost:
        real.retired.remove(drive.id)
        drive = engine.change(drive, usage=DriveUsage.DATA)
    if (is_lost, is_in_mode) == (drive.is_lost, drive.is_in_maintenance):
        return drive
    found = {StorageStatus.IN_MAINTENANCE: is_in_mode, StorageStatus.LOST_COMMUNICATION: is_lost}
    status = tuple(status.value for status, applies in found.items() if applies)
    return engine.change(drive, health=StorageHealth.WARNING if status else StorageHealth.HEALTHY, status=status or OK)


def plan_retirements(engine: Engine, drives: Sequence[PhysicalDisk], has_all_data: bool) -> None:
    """Run a timer for each pulled drive whose data can be rebuilt on another drive of its node."""
    with_data = [drive for drive in drives if drive.usage is DriveUsage.DATA]
    nodes = {drive.node for drive in with_data if drive.is_working}
    for drive in with_data:
        timer = f"retire:{drive.id}"
        if not (has_all_data and drive.id in engine.world.drives.pulled and drive.node in nodes):
            engine.timeline.stop(timer)
        elif not engine.timeline.is_running(timer):
            engine.after(RETIRE_MS, timer, "drive-retired", drive.id)
