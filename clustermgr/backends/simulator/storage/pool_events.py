"""The timers and faults of pools."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.pools import repairs
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.faults import Fault
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.states import DriveUsage


def advance_repairs(engine: Engine) -> None:
    """Timer: repairs make progress, unless the pool waits for a node whose failure the cluster has yet to notice."""
    for backlog in () if engine.silent else engine.world.drives.backlogs.values():
        repairs.advance(engine, backlog)
    volumes.refresh(engine)


def retire_drive(engine: Engine, drive_id: str) -> None:
    """Timer: a pulled drive has not returned, so its data is rebuilt on other drives."""
    if drive := engine.facts.find(PhysicalDisk, drive_id):
        engine.change(drive, usage=DriveUsage.RETIRED)
        engine.world.drives.retired.add(drive_id)
        for backlog in engine.world.drives.backlogs.values():
            if drive_id in backlog.left:
                backlog.left[drive_id] = repairs.ALL_BYTES
        volumes.refresh(engine)


def pull_drive(engine: Engine, fault: Fault, on: bool) -> None:
    pulled = engine.world.drives.pulled
    (pulled.add if on else pulled.discard)(fault.target)
    volumes.refresh(engine)
