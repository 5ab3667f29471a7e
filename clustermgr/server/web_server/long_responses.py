"""Extends Daphne for responses that are sent in parts, such as downloads.

Daphne takes every part immediately, and keeps it in memory until the browser reads it. It also cannot end a response
that has begun with an error.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable
from contextlib import asynccontextmanager
from typing import Any

from twisted.internet.tcp import Connection

from clustermgr.maintenance.services.logs.sending import Interrupted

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


class BodyWriter:
    """Writes to the socket of one response while nothing waits to be sent before."""

    __slots__ = ("_request",)

    def __init__(self, request: Any) -> None:
        self._request = request

    def write(self, part: bytes) -> bool:
        """Send a part of the body if that is possible without waiting. Return whether it was sent."""
        request = self._request
        if not _is_open(request) or not request.startedWriting:
            return False
        transport = request.channel.transport
        # Only plain TCP, because this would bypass encryption. The buffers are internal to Twisted.
        if not isinstance(transport, Connection) or transport.TLS or transport._tempDataBuffer or transport.dataBuffer:
            return False
        wire = b"%x\r\n%b\r\n" % (len(part), part) if request.chunked else part  # nginx may speak HTTP/1.0
        try:
            sent = transport.socket.send(wire)
        except OSError:
            sent = 0  # Twisted gets the same error below, and handles it
        if sent < len(wire):
            transport.write(wire[sent:])
        return True


@asynccontextmanager
async def paced(request: Any) -> AsyncIterator[None]:
    """Wait at the end until the connection has room again after what the block has written.

    Only a response that forbids buffering waits. Others keep their database connection until they are sent, so a few
    browsers that do not read would use up the pool.
    """
    if not _is_open(request) or request.responseHeaders.getRawHeaders("X-Accel-Buffering") != ["no"]:
        yield
        return
    valve = _Valve()
    request.registerProducer(valve, True)
    try:
        yield
        await valve.is_open.wait()
    finally:
        if _is_open(request):
            request.unregisterProducer()


async def break_after_error(responding: Awaitable[None], request: Any) -> None:
    """Break the connection if a response fails after its beginning, so that the browser keeps no incomplete file."""
    try:
        await responding
    except Exception as error:
        if not request.startedWriting:
            raise
        if not isinstance(error, Interrupted):
            log.exception("a response failed after its beginning")
        if _is_open(request):
            request.channel.transport.abortConnection()


def _is_open(request: Any) -> bool:
    return not request.finished and request.channel is not None  # a finished request has no such attribute
