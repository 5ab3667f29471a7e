"""Runs the database work of controllers in a few threads.

On SQLite, these threads keep their connections, because opening one takes longer than most queries. PostgreSQL has a
pool, to which each connection returns.
"""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

from django.db import connection

from clusters.ledger.database.faults import ERRORS, is_outage

# Several, so that a cluster does not wait for a long commit or clean-up of another one.
_THREADS = ThreadPoolExecutor(8, "controllers")


async def in_database_thread[T](function: Callable[..., T], *args: object) -> T:
    """Call the function in one of the threads. If the caller is cancelled, it still waits until the function ends."""
    work = asyncio.get_running_loop().run_in_executor(_THREADS, _call, function, args)
    try:
        return await asyncio.shield(work)
    except asyncio.CancelledError:
        await asyncio.gather(work, return_exceptions=True)
        raise


def renew_connections() -> None:
    """Replace broken connections. After a restart of PostgreSQL, each one in the pool would make other work fail."""
    if connection.vendor == "postgresql":
        with suppress(*ERRORS):
            database: Any = connection  # its type knows no PostgreSQL
            database.close()
            database.pool.check()


def _call[T](function: Callable[..., T], args: tuple[object, ...]) -> T:
    try:
        return function(*args)
    except ERRORS as error:
        if is_outage(error):
            renew_connections()
        raise
    finally:
        # After an error, the database may have been away: the next call connects again.
        if connection.vendor != "sqlite" or connection.errors_occurred:
            connection.close()
