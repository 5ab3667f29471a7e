"""The faults of a simulated cluster continue in its copy, also those that the cluster has not noticed yet."""

from clusters.backends.simulator.cluster.faults import no_such_target
from clusters.backends.simulator.engine.engine import Engine
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import ActiveFault


def adopt(engine: Engine) -> None:
    """Apply each fault again. The node of one may have been evicted since."""
    for active in sorted(engine.facts.all(ActiveFault), key=lambda active: active.id):
        fault = Fault(FaultType(active.type), active.target, active.params)
        if not no_such_target(engine, fault):
            engine.tables.faults[fault.type](engine, fault, True)
