"""Which copies of a virtual disk are outdated, and the jobs that repair them.

A drive misses writes only while the virtual disk is online. So the drives that left last are always enough to bring it
online again.
"""

from collections import Counter
from collections.abc import Iterable, Sequence

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.world import Backlog
from clustermgr.backends.simulator.pools.drives import is_absent, is_node_down
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Node, key_of
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob
from clusters.domain.pools.resilience import NESTED_DRIVES
from clusters.domain.pools.states import DriveUsage, StorageJobState

HISTORY = "ClusterPerformanceHistory"
STEP_MS = 10_000
MB = 1024**2
# These figures are for one virtual disk on one drive.
FIRST_BYTES = 6_000 * MB  # outdated as soon as the drive leaves
ALL_BYTES = 30_000 * MB  # the most that needs a repair
WRITTEN_BYTES_S = 5 * MB
REPAIRED_BYTES_S = 50 * MB


def backlog_of(engine: Engine, volume: PoolVirtualDisk) -> Backlog:
    return engine.world.drives.backlogs.setdefault(volume.id, Backlog())


def job_of(engine: Engine, volume: PoolVirtualDisk) -> StorageJob | None:
    return next((job for job in engine.facts.all(StorageJob) if job.virtual_disk == volume.id), None)


def missing_writes(volume: PoolVirtualDisk, drives: Iterable[PhysicalDisk]) -> set[str]:
    """Return the drives that become outdated. Windows can show a quiet volume as healthy during maintenance."""
    return {drive.id for drive in drives if is_absent(drive) and (drive.is_lost or volume.name != HISTORY)}


def outdated_nodes(volume: PoolVirtualDisk, outdated: Iterable[PhysicalDisk]) -> tuple[str, ...]:
    """Return the nodes that lack a current copy. A nested layout makes up for one data drive within its node."""
    lost = Counter[str]()
    for drive in outdated:
        lost[drive.node] += 1 if volume.is_nested and drive.usage is not DriveUsage.CACHE else NESTED_DRIVES
    return tuple(sorted(node for node in lost if node and lost[node] >= NESTED_DRIVES))


def record_writes(engine: Engine, backlog: Backlog, absent: set[str]) -> None:
    """Add what was written since the last call. From now on, these drives miss the writes."""
    written = WRITTEN_BYTES_S * (engine.now - backlog.counted_at) // 1000
    for drive in backlog.absent:
        backlog.left[drive] = max(backlog.left[drive], min(backlog.left[drive] + written, ALL_BYTES))
    for drive in sorted(absent - backlog.left.keys()):
        backlog.left[drive] = engine.with_jitter(FIRST_BYTES)
    backlog.absent, backlog.counted_at = absent, engine.now


def can_be_repaired(engine: Engine, drive: PhysicalDisk) -> bool:
    node = engine.facts.find(Node, drive.node)
    return not (is_absent(drive) or is_node_down(engine, drive) or (node is not None and node.paused))


def needs_job(engine: Engine, drive: PhysicalDisk) -> bool:
    """Return whether an outdated drive has a repair. A pulled drive gets one when it returns or is retired."""
    return drive.id not in engine.world.drives.pulled or drive.usage is DriveUsage.RETIRED


def show_job(engine: Engine, volume: PoolVirtualDisk, outdated: Sequence[PhysicalDisk]) -> None:
    """Start, suspend or remove the repair of a virtual disk."""
    backlog = backlog_of(engine, volume)
    job = job_of(engine, volume)
    if not backlog.repairing:
        backlog.done = 0
    elif not engine.timeline.is_running("repairs"):
        engine.after(STEP_MS, "repairs", "repairs-advance")
    if left := [backlog.left[drive.id] for drive in outdated if needs_job(engine, drive)]:
        job = job or StorageJob(f"{volume.id}-Repair", f"{volume.name}-Repair", volume.pool, volume.id)
        state = StorageJobState.RUNNING if backlog.repairing else StorageJobState.SUSPENDED
        engine.change(job, state=state, bytes_done=backlog.done, bytes_total=backlog.done + sum(left))
    elif job:
        engine.remove(key_of(job))


def advance(engine: Engine, backlog: Backlog) -> None:
    """Repair what fits into one step."""
    is_endless = engine.facts.find(ActiveFault, fault_id(Fault(FaultType.ENDLESS_REPAIR))) is not None
    for drive in backlog.repairing:
        repaired = min(backlog.left[drive], REPAIRED_BYTES_S * STEP_MS // 1000)
        backlog.left[drive] -= repaired
        backlog.done += repaired
    finished = {drive for drive in backlog.repairing if not backlog.left[drive]}
    if not is_endless:
        backlog.left = {drive: left for drive, left in backlog.left.items() if drive not in finished}
    elif finished == backlog.repairing:
        backlog.left |= dict.fromkeys(finished, FIRST_BYTES)
        backlog.done = 0
