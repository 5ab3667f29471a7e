"""Reads the health of the storage pools before a step that relies on it."""

import asyncio
from contextlib import suppress

from clustermgr.backends.windows.acting.endings import Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.observing.timing import DEFAULT_LIMIT_SECONDS, LIMITS_SECONDS
from clustermgr.backends.windows.reads import OF_POOLS, Part, Read
from clustermgr.backends.windows.state.pools.mirror import BEING_READ, NOT_LISTED
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.pools.items import StoragePool
from clusters.domain.pools.resilience import has_direct_storage


async def read_pools(run: Run, *, with_drives: bool = True) -> Message:
    """Bring the state up to date, and return why that has failed, or NOTHING. Only with Storage Spaces Direct."""
    if not has_direct_storage(run.state):
        return NOTHING
    reason = say("windows-pool-read-too-slow")
    with suppress(TimeoutError):
        # A read of the disks that is in progress has to end first.
        async with asyncio.timeout(2 * LIMITS_SECONDS[Part.POOL_DISKS] if with_drives else DEFAULT_LIMIT_SECONDS):
            while (found := await _read(run, with_drives=with_drives)) == BEING_READ:
                await run.pause(run.timing.check_s)
            reason = found
    return reason and say("pool-unread", why=to_parameter([reason]))


async def _read(run: Run, *, with_drives: bool) -> Message:
    try:
        for part in reversed(OF_POOLS) if with_drives else (Part.POOLS,):  # the slow one first
            await run.read(Read(part))
    except Unread as unread:
        return unread.message
    pools = run.state.all(StoragePool)
    reasons = (pool.unread or (pool.drives_unread if with_drives else NOTHING) for pool in pools)
    return next(filter(None, reasons), NOTHING) if pools else NOT_LISTED
