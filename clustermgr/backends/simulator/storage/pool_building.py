"""Creates a pool with its drives and virtual disks, and gives drives to nodes that are added later."""

from collections.abc import Iterable
from zlib import crc32

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.pools.drives import OK, drives_of, simulated_pools
from clustermgr.backends.simulator.quorum.services import members
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StoragePool
from clusters.domain.pools.layouts import with_layout
from clusters.domain.pools.states import DriveMedia, DriveUsage, StorageHealth

CACHE_MB = 800 * 1024
FOOTPRINTS = {
    "two-way-mirror": 2, "three-way-mirror": 3, "single-parity": 1.5, "dual-parity": 2,
    "mirror-accelerated-parity": 2.2, "nested-mirror": 4, "nested-mirror-accelerated-parity": 2.9,
}  # fmt: skip
"""How many times its size a volume takes of a small pool."""


def add_pool(engine: Engine, name: str) -> StoragePool:
    """Enable Storage Spaces Direct, with a pool that has no drives yet."""
    cluster = engine.facts.cluster
    engine.change(cluster, properties=(*cluster.properties, ("S2DEnabled", "1")))
    pool = StoragePool(name, name, size_mb=0, allocated_mb=0)
    engine.put(pool)
    return pool


def add_drives(engine: Engine, pool: StoragePool, node: str, sizes_mb: Iterable[int], cache: int = 0) -> StoragePool:
    """Add data drives of these sizes to a node, and so many drives for its cache."""
    media = DriveMedia.HDD if cache else DriveMedia.SSD
    rows = [(f"{node}-D{number}", media, DriveUsage.DATA, size) for number, size in enumerate(sizes_mb, start=1)]
    added_mb = sum(size for *_, size in rows)
    rows += [(f"{node}-C{number + 1}", DriveMedia.SSD, DriveUsage.CACHE, CACHE_MB) for number in range(cache)]
    for slot, (name, media, usage, size_mb) in enumerate(rows):
        engine.put(PhysicalDisk(
            name, name, pool=pool.id, node=node, serial=f"S{crc32(name.encode()):08X}", location=f"Slot {slot}",
            media=media, usage=usage, health=StorageHealth.HEALTHY, status=OK, size_mb=size_mb,
        ))  # fmt: skip
    return engine.change(pool, size_mb=None if pool.size_mb is None else pool.size_mb + added_mb)


def add_virtual_disk(engine: Engine, pool: StoragePool, name: str, size_mb: int, layout: str, disk: str) -> StoragePool:
    """Add a virtual disk that holds the cluster disk `disk`, or none."""
    footprint_mb = int(size_mb * FOOTPRINTS[layout])
    volume = PoolVirtualDisk(name, name, pool.id, disk, size_mb=size_mb, footprint_mb=footprint_mb)
    engine.put(with_layout(volume, layout))
    return engine.change(pool, allocated_mb=(pool.allocated_mb or 0) + footprint_mb)


def node_added(engine: Engine, node: str) -> None:
    """Remember that a new node brings drives. One that was evicted brings those that the pool still misses."""
    if simulated_pools(engine.facts) and all(drive.node != node for drive in engine.facts.all(PhysicalDisk)):
        engine.world.drives.new_nodes.add(node)


def claim_drives(engine: Engine) -> None:
    """Give each new node that has joined the same drives as the first node has."""
    new_nodes = engine.world.drives.new_nodes
    for node in sorted(new_nodes.intersection(members(engine))):
        new_nodes.remove(node)
        pool = simulated_pools(engine.facts)[0]
        drives = drives_of(engine.facts, pool.id)
        model = [drive for drive in drives if drive.node == drives[0].node]
        sizes_mb = [drive.size_mb or 0 for drive in model if drive.usage is not DriveUsage.CACHE]
        add_drives(engine, pool, node, sizes_mb, cache=len(model) - len(sizes_mb))
        volumes.refresh(engine)
