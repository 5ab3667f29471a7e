"""Lets the clusters of a process begin a few at a time while the processor is busy.

If all begin together, their threads delay each other and the database. Healthy nodes then seem to hang, sessions are
opened and reads repeated in vain, and no cluster is stored until nearly all are read.
"""

import asyncio
from collections.abc import Callable
from weakref import WeakValueDictionary

from clustermgr.backends.windows import clock

MAX_CLUSTERS = 2
TURN_SECONDS = 3.0  # a large cluster holds up the next one no longer
LOOK_SECONDS = 0.2
BUSY_SHARE = 0.3  # of a core; with less, the process mostly waits for nodes

_turns = WeakValueDictionary[asyncio.AbstractEventLoop, asyncio.Semaphore]()


async def start_in_turn(begin: Callable[[], None], is_read: Callable[[], bool]) -> None:
    """Call `begin` when it is the turn of this cluster, and return when the next one may begin."""
    async with _turns.setdefault(asyncio.get_running_loop(), asyncio.Semaphore(MAX_CLUSTERS)):
        begin()
        end = clock.monotonic() + TURN_SECONDS
        while not is_read() and clock.monotonic() < end:
            if await _processor_share() < BUSY_SHARE:
                return


async def _processor_share() -> float:
    began = clock.monotonic()
    used_s = clock.processor_time()
    await asyncio.sleep(LOOK_SECONDS)
    return (clock.processor_time() - used_s) / (clock.monotonic() - began)
