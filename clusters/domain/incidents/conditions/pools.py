"""Finds the problems of storage pools. A node that is paused or away, and the repair after it, are none."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta

from clusters.domain.incidents.incident import ObjectProblem, Standing
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Disk, Item, Node, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.maintenance_mode import drives_in_maintenance, nodes_left_in_maintenance
from clusters.domain.pools.settling import is_stopped, unhealthy_volumes
from clusters.domain.pools.states import DriveUsage, StorageHealth, StorageJobState, StorageStatus
from clusters.domain.state import State
from clusters.domain.states import DiskState, NodeState, ResourceState

DRIVE_RULES = frozenset({RuleCode.DRIVE_FAILED, RuleCode.STORAGE_MAINTENANCE})
POOL_RULES = DRIVE_RULES | {RuleCode.POOL_FAILED, RuleCode.POOL_AT_RISK, RuleCode.VOLUME_UNHEALTHY}
DRIVES_READ_WITHIN = timedelta(minutes=2)
"""Windows reports the health of a volume before the drive that explains it, because reading the drives takes long."""
REPAIR = timedelta(hours=24)
"""A repair of large drives can take most of a day."""


def pool_problems(state: State) -> Iterator[ObjectProblem]:
    """Return the problems of pools and their disks. Old data opens no incident."""
    pools = state.all(StoragePool)
    if not pools:
        return
    for pool in pools:
        has_stopped = is_stopped(pool) and not pool.unread and pool.state is not ResourceState.OFFLINE
        if has_stopped or pool.state is ResourceState.FAILED:
            summary = pool.information or say("pool-stopped", name=pool.name)
            yield _problem(RuleCode.POOL_FAILED, pool, summary, IncidentLevel.CRITICAL)
    away = {node.id for node in state.all(Node) if node.paused or node.state is not NodeState.UP}
    if _is_read(RuleCode.DRIVE_FAILED, state):
        yield from _drive_problems(state, away)
    if _is_read(RuleCode.VOLUME_UNHEALTHY, state) and not any(map(is_stopped, pools)):
        yield from _volume_problems(state, away)
    for pool in pools if _is_read(RuleCode.DRIVE_FAILED, state) and not away else ():
        if not is_stopped(pool) and (risk := _risk(state, pool)):
            yield _problem(RuleCode.POOL_AT_RISK, pool, risk)


def is_pool_problem_over(rule: str, item: Item | None, state: State) -> bool:
    """Return whether the object is certainly free of that problem, if `pool_problems` does not return it."""
    if isinstance(item, StoragePool) and rule == RuleCode.POOL_AT_RISK:
        return _is_read(RuleCode.DRIVE_FAILED, state) and not _risk(state, item)
    if isinstance(item, StoragePool):
        if item.state is ResourceState.UNKNOWN:  # its resource is not listed
            return item.health is StorageHealth.HEALTHY and not item.unread and not is_stopped(item)
        return item.state is ResourceState.ONLINE and not is_stopped(item)
    if not _is_read(rule, state):
        return False
    match item:
        case PoolVirtualDisk():
            return item.is_healthy or item.is_detached_on_purpose
        case PhysicalDisk():
            return item.shown_health is StorageHealth.HEALTHY
        case Node():
            return not drives_in_maintenance(state, item.id)
    return True


def _is_read(rule: str, state: State) -> bool:
    return not any(pool.unread or (rule in DRIVE_RULES and pool.drives_unread) for pool in state.all(StoragePool))


def _drive_problems(state: State, away: set[str]) -> Iterator[ObjectProblem]:
    for node in nodes_left_in_maintenance(state):
        yield _problem(RuleCode.STORAGE_MAINTENANCE, node, say("pool-drives-in-maintenance", node=node.id))
    for drive in state.all(PhysicalDisk):
        if drive.node in away or (away and not drive.node) or drive.is_in_maintenance:
            continue
        facts = {"node": drive.node or "–", "serial": drive.serial or "–"}
        if drive.is_lost:
            yield _problem(RuleCode.DRIVE_FAILED, drive, say("incident-drive-lost", **facts))
        elif StorageStatus.PREDICTIVE_FAILURE in drive.status:
            yield _problem(RuleCode.DRIVE_FAILED, drive, say("incident-drive-failing", **facts))
        elif drive.has_warning:
            yield _problem(RuleCode.DRIVE_FAILED, drive, say("incident-drive-warns", **facts))


def _risk(state: State, pool: StoragePool) -> Message:
    """Return that the pool could not repair its largest drive, or a fault that no drive, volume or repair explains."""
    drives = [drive for drive in state.all(PhysicalDisk) if drive.pool == pool.id]
    reserve_mb = max((drive.size_mb or 0 for drive in drives if drive.usage is DriveUsage.DATA), default=0)
    has_spare = any(drive.usage is DriveUsage.SPARE for drive in drives)
    if pool.size_mb and pool.allocated_mb is not None and not has_spare:
        free_mb = max(pool.size_mb - pool.allocated_mb, 0)
        if free_mb < reserve_mb:
            return say("incident-pool-lacks-reserve", free_mb=free_mb, needed_mb=reserve_mb)
    is_explained = any(drive.shown_health is not StorageHealth.HEALTHY for drive in drives)
    if is_explained or state.all(StorageJob) or any(True for _volume in unhealthy_volumes(state)):
        return NOTHING
    return next(iter(pool.faults), NOTHING)


def _volume_problems(state: State, away: set[str]) -> Iterator[ObjectProblem]:
    """One cause opens one incident, so a warning counts only if no node, drive or repair explains it."""
    jobs = {job.state for job in state.all(StorageJob)}
    drives = (drive for drive in state.all(PhysicalDisk) if drive.usage is not DriveUsage.RETIRED)
    is_repairing = bool(jobs & {StorageJobState.WAITING, StorageJobState.RUNNING})
    is_explained = away or is_repairing or any(drive.is_lost or drive.is_in_maintenance for drive in drives)
    for volume in unhealthy_volumes(state):
        disk = state.find(Disk, volume.disk)
        if disk and disk.state is DiskState.FAILED:  # it has an incident of its own
            continue
        if volume.is_offline or volume.health is StorageHealth.UNHEALTHY:
            yield _problem(RuleCode.VOLUME_UNHEALTHY, volume, say("incident-copies-lost"), IncidentLevel.CRITICAL)
        elif volume.health is StorageHealth.WARNING and not (is_explained or StorageStatus.IN_SERVICE in volume.status):
            problem = _problem(RuleCode.VOLUME_UNHEALTHY, volume, say("incident-copies-not-repaired"))
            if StorageJobState.FAILED not in jobs:
                problem = replace(problem, standing=Standing.EARLY, wait=DRIVES_READ_WITHIN)
            yield problem
        elif volume.health is StorageHealth.WARNING and is_repairing and not away:
            problem = _problem(RuleCode.VOLUME_UNHEALTHY, volume, say("incident-repair-lasts"))
            yield replace(problem, standing=Standing.USUAL, wait=REPAIR)


def _problem(
    rule: RuleCode, item: Item, summary: Message, level: IncidentLevel = IncidentLevel.WARNING
) -> ObjectProblem:
    return ObjectProblem(rule.value, key_of(item), item.name, level, summary)
