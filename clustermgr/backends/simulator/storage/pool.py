"""A pool of Storage Spaces Direct. It has only its quorum: no drives, layouts or repairs."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.items import Node
from clusters.domain.pools.items import StoragePool
from clusters.domain.pools.resilience import has_tie_breaker, survival
from clusters.domain.states import ResourceState


def is_usable(engine: Engine) -> bool:
    """Return whether shared volumes can be online. Without a pool, they are on disks that all nodes share."""
    facts = engine.facts
    if not facts.all(StoragePool):
        return True
    down = {node.id for node in facts.all(Node)}.difference(members(engine))
    return all(survival(facts, pool.id, down, has_tie_breaker(facts)).has_quorum for pool in facts.all(StoragePool))


def refresh(engine: Engine) -> None:
    """Let the pool fail without its quorum, and return with it."""
    for pool in engine.facts.all(StoragePool):
        if pool.state in (ResourceState.ONLINE, ResourceState.FAILED):
            engine.change(pool, state=ResourceState.ONLINE if is_usable(engine) else ResourceState.FAILED)
