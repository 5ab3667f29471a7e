"""A pool of Storage Spaces Direct. It has only its quorum: no drives, layouts or repairs."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.items import Node
from clusters.domain.states import ResourceState
from clusters.domain.storage_pools import StoragePool, has_tie_breaker, pool_has_quorum


def is_usable(engine: Engine) -> bool:
    """Return whether shared volumes can be online. Without a pool, they are on disks that all nodes share."""
    facts = engine.facts
    if not facts.all(StoragePool):
        return True
    return pool_has_quorum(len(facts.all(Node)), len(members(engine)), has_tie_breaker(facts))


def refresh(engine: Engine) -> None:
    """Let the pool fail without its quorum, and return with it."""
    for pool in engine.facts.all(StoragePool):
        if pool.state in (ResourceState.ONLINE, ResourceState.FAILED):
            engine.change(pool, state=ResourceState.ONLINE if is_usable(engine) else ResourceState.FAILED)
