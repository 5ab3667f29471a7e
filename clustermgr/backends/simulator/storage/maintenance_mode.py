"""Storage maintenance mode: a command of its own, and from 2022 on also a part of draining and resuming a node."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.pools.drives import drives_of, simulated_pools
from clustermgr.backends.simulator.quorum.services import members, without_quorum
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.commands import SetStorageMaintenance
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.maintenance_mode import needs_maintenance_step
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.settling import unhealthy_volumes
from clusters.domain.pools.states import DriveUsage

FAILURES = ("storage-degraded", "storage-maintenance-failed")


@handles(SetStorageMaintenance)
def set_mode(engine: Engine, key: str, command: SetStorageMaintenance) -> None:
    if not has_direct_storage(engine.facts):
        engine.finish(key, say("no-storage-pool"))
    elif command.node not in members(engine):
        engine.finish(key, without_quorum(engine) or say("node-down", node=command.node))
    elif command.on:
        engine.finish(key, _start(engine, command.node))
    else:
        _end(engine, command.node)
        engine.finish(key)


def degraded_refusal(engine: Engine) -> Message:
    """Return why Windows neither drains a node nor starts the mode now (error 5987), or NOTHING."""
    pools = {pool.id for pool in simulated_pools(engine.facts)}
    is_degraded = any(volume.pool in pools for volume in unhealthy_volumes(engine.facts))
    return say("storage-degraded") if is_degraded else NOTHING


def node_drained(engine: Engine, node: str) -> Message:
    """Start the mode if that is the last step of a drain in this version. Return why that has failed, or NOTHING."""
    return NOTHING if needs_maintenance_step(engine.facts) else _start(engine, node)


def node_resumed(engine: Engine, node: str) -> None:
    """End the mode if this version does that by itself, and continue the repairs of the node."""
    if needs_maintenance_step(engine.facts):
        volumes.refresh_pools(engine)
    else:
        _end(engine, node)


def _start(engine: Engine, node: str) -> Message:
    in_mode = engine.world.drives.in_maintenance
    own = [drive.id for drive in _drives_on(engine, node) if drive.usage is not DriveUsage.RETIRED]
    if in_mode.issuperset(own):
        return NOTHING
    if refused := degraded_refusal(engine):
        return refused
    fails = engine.facts.find(ActiveFault, fault_id(Fault(FaultType.STORAGE_MAINTENANCE_FAILS, node)))
    in_mode.update(own[: len(own) // 2] if fails else own)
    volumes.refresh_pools(engine)
    return say("storage-maintenance-failed", node=node) if fails else NOTHING


def _end(engine: Engine, node: str) -> None:
    engine.world.drives.in_maintenance -= {drive.id for drive in _drives_on(engine, node)}
    volumes.refresh_pools(engine)


def _drives_on(engine: Engine, node: str) -> list[PhysicalDisk]:
    facts = engine.facts
    return [drive for pool in simulated_pools(facts) for drive in drives_of(facts, pool.id) if drive.node == node]
