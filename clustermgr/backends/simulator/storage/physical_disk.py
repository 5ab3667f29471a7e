"""The resource type of clustered disks."""

from dataclasses import dataclass

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import ResourceOutcome
from clusters.domain.items import Disk, Resource
from clusters.domain.messages import say
from clusters.domain.states import DiskState


@dataclass(frozen=True, slots=True)
class PhysicalDiskType:
    """An ordinary clustered disk, which one node owns at a time (F03)."""

    survives_isolation: bool = True

    def start(self, engine: Engine, resource: Resource, node: str) -> ResourceOutcome:
        if not engine.world.reaches(node, resource.id):
            return ResourceOutcome(3000, say("disk-unreachable"))
        return ResourceOutcome(2000)

    def started(self, engine: Engine, resource: Resource, node: str) -> None:
        _set_state(engine, resource, DiskState.ONLINE, node)

    def stop(self, engine: Engine, resource: Resource, manner: str) -> ResourceOutcome:
        return ResourceOutcome(500)

    def stopped(self, engine: Engine, resource: Resource, manner: str) -> None:
        _set_state(engine, resource, DiskState.OFFLINE)

    def ended(self, engine: Engine, resource: Resource) -> None:
        _set_state(engine, resource, DiskState.FAILED if resource.state == "failed" else DiskState.OFFLINE)


def _set_state(engine: Engine, resource: Resource, state: DiskState, owner: str = "") -> None:
    disk = engine.facts.find(Disk, resource.id)
    if disk is None:
        return
    if engine.memo.get(f"maintenance:{disk.id}") and state is DiskState.ONLINE:
        state = DiskState.MAINTENANCE
    engine.change(disk, state=state, owner=owner or disk.owner)
