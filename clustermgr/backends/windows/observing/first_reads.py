"""Spreads the first reads of nodes over time, for all clusters of the process.

After a start, hundreds are due together. They would delay all responses, so that healthy nodes seem to hang,
and their clusters are read again from other nodes.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager
from weakref import WeakValueDictionary

MAX_READS = 8
TURN_SECONDS = 0.5  # a longer read waits for its node, and lets the next one begin

_turns = WeakValueDictionary[asyncio.AbstractEventLoop, asyncio.Semaphore]()


@asynccontextmanager
async def first_read_turn() -> AsyncIterator[None]:
    """Wait until a further first read may begin."""
    loop = asyncio.get_running_loop()
    turns = _turns.setdefault(loop, asyncio.Semaphore(MAX_READS))
    await turns.acquire()
    with ExitStack() as turn:
        turn.callback(turns.release)
        turn.callback(loop.call_later(TURN_SECONDS, turn.close).cancel)
        yield
