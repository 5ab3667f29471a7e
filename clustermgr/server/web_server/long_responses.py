"""Extends Daphne for responses that are sent in parts, such as downloads.

Daphne takes every part immediately, and keeps it in memory until the browser reads it. It also cannot end a response
that has begun with an error.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable
from contextlib import asynccontextmanager
from typing import Any

from clustermgr.maintenance.services.logs.sending import Interrupted
from clustermgr.server.web_server.twisted_internals import break_connection, has_response_begun, is_open

log = logging.getLogger(__name__)


class _Valve:
    """Twisted calls these methods when the browser reads too slowly, reads again, or has gone."""

    def __init__(self) -> None:
        self.is_open = asyncio.Event()
        self.is_open.set()

    def pauseProducing(self) -> None:  # noqa: N802
        self.is_open.clear()

    def resumeProducing(self) -> None:  # noqa: N802
        self.is_open.set()

    def stopProducing(self) -> None:  # noqa: N802
        self.is_open.set()


@asynccontextmanager
async def paced(request: Any) -> AsyncIterator[None]:
    """Wait at the end until the connection has room again after what the block has written.

    Only a response that forbids buffering waits. Others keep their database connection until they are sent, so a few
    browsers that do not read would use up the pool.
    """
    if not is_open(request) or request.responseHeaders.getRawHeaders("X-Accel-Buffering") != ["no"]:
        yield
        return
    valve = _Valve()
    request.registerProducer(valve, True)
    try:
        yield
        await valve.is_open.wait()
    finally:
        if is_open(request):
            request.unregisterProducer()


async def break_after_error(responding: Awaitable[None], request: Any) -> None:
    """Break the connection if a response fails after its beginning, so that the browser keeps no incomplete file."""
    try:
        await responding
    except Exception as error:
        if not has_response_begun(request):
            raise
        if not isinstance(error, Interrupted):
            log.exception("a response failed after its beginning")
        break_connection(request)
