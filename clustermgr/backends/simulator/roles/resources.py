"""Resource types that only need time to start and stop."""

from dataclasses import dataclass

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import ResourceOutcome
from clusters.domain.items import Resource


@dataclass(frozen=True, slots=True)
class FixedTimeResource:
    """A resource type that always succeeds after a fixed time."""

    up_ms: int
    down_ms: int
    survives_isolation: bool = False

    def start(self, engine: Engine, resource: Resource, node: str) -> ResourceOutcome:
        return ResourceOutcome(self.up_ms)

    def started(self, engine: Engine, resource: Resource, node: str) -> None: ...

    def stop(self, engine: Engine, resource: Resource, manner: str) -> ResourceOutcome:
        return ResourceOutcome(self.down_ms)

    def stopped(self, engine: Engine, resource: Resource, manner: str) -> None: ...

    def ended(self, engine: Engine, resource: Resource) -> None: ...
