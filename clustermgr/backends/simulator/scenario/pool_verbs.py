"""The verbs for a pool of Storage Spaces Direct."""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario.forms import object_id
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine
from clustermgr.backends.simulator.scenario.transcript import message_text
from clustermgr.backends.simulator.storage import pool_building
from clusters.domain.commands import Command, SetStorageMaintenance
from clusters.domain.editing.new_clusters import pool_refusal
from clusters.domain.items import Disk
from clusters.domain.pools.items import PhysicalDisk, StoragePool
from clusters.domain.states import DiskUse

MAX_DRIVES = 64  # of one node


def pool(engine: Engine, line: ScenarioLine) -> None:
    """pool S2D drives=4 cache=0 size=4000g: a pool on the nodes that exist, for the volumes that follow."""
    facts = engine.facts
    if facts.all(StoragePool) or any(disk.use is DiskUse.SHARED_VOLUME for disk in facts.all(Disk)):
        raise ScenarioError(line.number, "a cluster has one line pool, before the first csv")
    nodes = list(engine.services)  # in the order of their lines
    _layout(engine, line, len(nodes))
    texts = line.values.get("drives", "4").split(",")
    counts = [replace(line, values={"drives": text}).count("drives", 0, 2, MAX_DRIVES) for text in texts]
    if len(counts) not in (1, len(nodes)):
        raise ScenarioError(line.number, f"drives= needs one number, or one for each of the {len(nodes)} nodes")
    added = pool_building.add_pool(engine, line.word(0))
    for place, node in enumerate(nodes):
        sizes_mb = [line.size("size", "4000g")] * counts[place % len(counts)]
        added = pool_building.add_drives(engine, added, node, sizes_mb, line.count("cache", 0, maximum=MAX_DRIVES))


def put_into_pool(engine: Engine, line: ScenarioLine, disk: str, size_mb: int) -> None:
    """Give a new shared volume its virtual disk, if the cluster has a pool. Raises ScenarioError."""
    pools = engine.facts.all(StoragePool)
    if pools:
        layout = _layout(engine, line, len({drive.node for drive in engine.facts.all(PhysicalDisk)}))
        filled = pool_building.add_virtual_disk(engine, pools[0], disk, size_mb, layout, disk)
        if (filled.allocated_mb or 0) > (filled.size_mb or 0):
            raise ScenarioError(line.number, f"the pool is too small for {disk}; give it more drives= or size=")
    elif "layout" in line.values:
        raise ScenarioError(line.number, "layout= needs a line pool before this one")


def _layout(engine: Engine, line: ScenarioLine, nodes: int) -> str:
    layout = line.values.get("layout", "").lower() or ("three-way-mirror" if nodes > 2 else "two-way-mirror")
    if refused := pool_refusal(layout, engine.profile, nodes):
        raise ScenarioError(line.number, message_text(refused))
    return layout


def storage_maintenance(engine: Engine, line: ScenarioLine) -> list[Command]:
    """storage-maintenance N1 on|off."""
    switch = line.word(1).lower()
    if switch not in ("on", "off"):
        raise ScenarioError(line.number, f"{line.word(1)} is neither on nor off")
    return [SetStorageMaintenance(object_id(engine, line.word(0), "node"), switch == "on")]
