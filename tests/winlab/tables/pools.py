"""The tables of `Get-WsfcPool`."""

from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.states import Resiliency, StorageStatus
from tests.winlab import ids
from tests.winlab.tables import cluster
from tests.winlab.tables.columns import MB, ROW, Row, Rows
from tests.winlab.tables.view import View

HEALTH = {"healthy": 0, "warning": 1, "unhealthy": 2, "unknown": 5}
STATUSES = {
    "ok": 2, "degraded": 3, "predictive-failure": 5, "in-service": 11, "lost-communication": 13, "read-only": 53248,
    "detached": 53250, "incomplete": 53251, "failed-media": 53252, "in-maintenance-mode": 53270,
    "starting-maintenance-mode": 53276, "stopping-maintenance-mode": 53277, "no-redundancy": 53284,
}  # fmt: skip
DOMAINS = {"disk": 1, "enclosure": 2, "node": 3, "chassis": 4, "rack": 5}
MEDIA = {"unknown": 0, "hdd": 3, "ssd": 4, "scm": 5}
USAGES = {"unknown": 0, "data": 1, "spare": 3, "retired": 4, "cache": 5}
JOB_STATES = {"waiting": 2, "running": 4, "suspended": 5, "failed": 10}
ATTACHED, BY_POLICY, INCOMPLETE = 1, 2, 4


def pool_tables(view: View) -> dict[str, Rows]:
    pools, volumes = view.state.all(StoragePool), view.state.all(PoolVirtualDisk)
    resources = {f"pool/{pool.id}": pool for pool in pools} | {one.disk: one for one in volumes if one.disk}
    return {
        "members": _members(view),
        "pools": [_pool(pool) for pool in pools],
        "spaces": [_space(volume) for volume in volumes],
        "tiers": [ROW["tiers"](_id(one), *tier) for one in volumes if _has_tiers(one) for tier in _layouts(one)],
        "repairs": [_repair(job) for job in view.state.all(StorageJob)],
        "pooled": [ROW["pooled"](ids.resource_id(key), f"{{{_id(item).upper()}}}") for key, item in resources.items()],
    }


def disk_tables(view: View) -> dict[str, Rows]:
    drives = view.state.all(PhysicalDisk)
    texts = "Connectivity has been lost to the physical disk.", ["Check that the disk is connected."]
    return {
        "members": _members(view),
        "physical": [_physical(view, drive) for drive in drives],
        "faults": [ROW["faults"](*texts, drive.name, drive.location) for drive in drives if drive.is_lost],
    }


def unit_tables(view: View) -> dict[str, Rows]:
    return {"members": _members(view), "units": [ROW["units"](node.Name) for node in cluster.nodes(view)]}


def _members(view: View) -> Rows:
    return [ROW["members"](node.Id, node.State) for node in cluster.nodes(view)]


def _pool(pool: StoragePool) -> Row:
    sizes = _bytes(pool.size_mb), _bytes(pool.allocated_mb)
    return ROW["pools"](_id(pool), pool.name, *_health(pool), *sizes, pool.is_read_only)


def _space(volume: PoolVirtualDisk) -> Row:
    reason = BY_POLICY if volume.is_detached_on_purpose else INCOMPLETE if volume.is_offline else ATTACHED
    return ROW["spaces"](
        _id(volume), ids.guid("pool", volume.pool), volume.name, *_health(volume), reason, _bytes(volume.size_mb),
        _bytes(volume.footprint_mb), *(() if _has_tiers(volume) else _layouts(volume)[0]),
    )  # fmt: skip


def _has_tiers(volume: PoolVirtualDisk) -> bool:
    return volume.is_nested or volume.resiliency is Resiliency.MIRROR_AND_PARITY


def _layouts(volume: PoolVirtualDisk) -> list[tuple]:
    domain = DOMAINS.get(volume.fault_domain)
    weakest = volume.copies, volume.redundancy, domain
    if volume.resiliency is Resiliency.MIRROR_AND_PARITY:
        return [("Mirror", *((4, 3) if volume.is_nested else (3, 2)), domain), ("Parity", *weakest)]
    return [(volume.resiliency.title(), *weakest)]


def _repair(job: StorageJob) -> Row:
    amounts = _bytes(job.bytes_done, 1), _bytes(job.bytes_total, 1)
    return ROW["repairs"](_id(job), job.name, JOB_STATES.get(job.state), *amounts)


def _physical(view: View, drive: PhysicalDisk) -> Row:
    nodes = None if StorageStatus.LOST_COMMUNICATION in drive.status else [view.node_name(drive.node)]
    return ROW["physical"](
        _id(drive), ids.guid("pool", drive.pool), drive.name, drive.serial, *_health(drive), _bytes(drive.size_mb),
        MEDIA[drive.media], USAGES[drive.usage], drive.location, nodes,
    )  # fmt: skip


def _id(item) -> str:
    return ids.guid(item.kind, item.id)


def _health(item) -> tuple[int, list[str]]:
    return HEALTH[item.health], [str(STATUSES.get(status, status)) for status in item.status]


def _bytes(amount: int | None, unit: int = MB) -> str | None:
    return None if amount is None else str(amount * unit)
