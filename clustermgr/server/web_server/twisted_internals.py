"""All that the console uses of the inner parts of Twisted: its buffers, its ports, and requests while they arrive."""

import asyncio
import socket
import sys
from collections.abc import Callable
from functools import partial
from typing import Any
from weakref import proxy

from daphne.server import reactor  # the one that Daphne has installed
from twisted.internet.protocol import Factory, Protocol
from twisted.internet.tcp import Connection, Port
from twisted.web.http import Request

from clustermgr.server.web_server import request_size, trial
from clusters.domain.versions.libraries import require, require_names

MORE_THAN_A_SOCKET_TAKES = 4 << 20


def direct_send(transport: Any) -> Callable[[bytes], int] | None:
    """Return the function that writes to the socket. None if that would overtake data or bypass encryption."""
    if not isinstance(transport, Connection) or transport.TLS or transport._tempDataBuffer or transport.dataBuffer:
        return None
    send: Callable[[bytes], int] = transport.socket.send
    return send


class BodyWriter:
    """Writes to the socket of one response while nothing waits to be sent before."""

    __slots__ = ("_request",)

    def __init__(self, request: Any) -> None:
        self._request = request

    def write(self, part: bytes) -> bool:
        """Send a part of the body if that is possible without waiting. Return whether it was sent."""
        request = self._request
        if not is_open(request) or not request.startedWriting:
            return False
        transport = request.channel.transport
        send = direct_send(transport)
        if send is None:
            return False
        wire = b"%x\r\n%b\r\n" % (len(part), part) if request.chunked else part  # nginx may speak HTTP/1.0
        try:
            sent = send(wire)
        except OSError:
            sent = 0  # Twisted gets the same error below, and handles it
        if sent < len(wire):
            transport.write(wire[sent:])
        return True


def is_open(request: Any) -> bool:
    """Return whether more of the response can be sent."""
    return not request.finished and request.channel is not None  # a finished request has no such attribute


def has_response_begun(request: Any) -> bool:
    """Return whether the status of the response was sent."""
    return bool(request.startedWriting)


def break_connection(request: Any) -> None:
    """End the connection in a way that shows the client that the response is incomplete."""
    if is_open(request):
        request.channel.transport.abortConnection()


class LimitedRequest(Request):
    """A request that ends its connection when it is too large, whatever length its header gives."""

    channel: Any
    content: Any
    _refused = False
    _file_bytes = 0

    def __init__(self, *args: Any, **options: Any) -> None:
        # Django reads the forms. Twisted would read them first, with up to 26 times their size in memory.
        options["parsePOSTFormSubmission"] = False
        super().__init__(*args, **options)

    def gotLength(self, length: int | None) -> None:
        """Check the length in the header."""
        super().gotLength(length)  # type: ignore[no-untyped-call]
        # Only the channel knows the address before the request is complete.
        self._file_bytes = request_size.max_file_bytes(self.channel._path, self.getCookie)
        self._allow(length or 0)

    def handleContentChunk(self, data: bytes) -> None:
        """Check the length of the data so far."""
        if self._allow(self.content.tell() + len(data)):
            super().handleContentChunk(data)  # type: ignore[no-untyped-call]

    def process(self) -> Any:
        """Handle the complete request."""
        if self._refused:
            return self.channel.loseConnection() if self._file_bytes else None
        return super().process()  # type: ignore[no-untyped-call]

    def _allow(self, size: int) -> bool:
        if size > request_size.max_bytes(self._file_bytes) and not self._refused:
            self._refused = True
            if self._file_bytes:  # the rest is discarded, because many clients read no response until they have sent it
                self.channel.transport.write(request_size.file_too_large(self._file_bytes))
            else:
                _refuse(self.channel, request_size.TOO_LARGE)
        return not self._refused


def limit_requests(factory: Any, request_class: type[LimitedRequest]) -> None:
    """Make all later connections use this class, and answer an address that is too long."""
    build = factory.buildProtocol

    def channel(address: Any) -> Any:
        protocol = build(address)
        protocol.requestFactory = request_class
        # By default, Twisted ends the connection without a response if a line is too long.
        # A strong reference to the channel would keep each closed connection until a garbage collection.
        protocol._channel.lineLengthExceeded = partial(_refuse_url, proxy(protocol._channel))
        return protocol

    factory.buildProtocol = channel


def _refuse_url(channel: Any, line: bytes) -> None:
    _refuse(channel, request_size.URL_TOO_LONG)


def _refuse(channel: Any, response: bytes) -> None:
    channel.transport.write(response)  # directly, because Twisted responds only to complete requests
    channel.loseConnection()


def is_sending() -> bool:
    """Return whether any connection has data that waits to be sent."""
    return any(getattr(writer, "protocol", None) for writer in reactor.getWriters())


def is_connected() -> bool:
    """Return whether any client is connected."""
    return any(getattr(reader, "protocol", None) for reader in reactor.getReaders())


def refuse_connections(port: Any) -> None:
    """Refuse new connections at once. Twisted closes the socket only in a later turn of the event loop."""
    if sys.platform == "linux":  # other systems cannot shut down a listening socket
        port.socket.shutdown(socket.SHUT_RD)


def accept_waiting_connections(port: Any) -> None:
    """Take all connections that the system has accepted for the port."""
    port.numberAccepts = socket.SOMAXCONN
    port.doRead()


def check_requests() -> None:
    """Raise NotAsExpected if Twisted lacks a method through which `LimitedRequest` sees a request."""
    require_names(Request, "gotLength", "handleContentChunk", "process")


async def check() -> None:
    """Raise an exception if a direct write could overtake data, or if ports are not as expected."""
    require({"socket", "numberAccepts"} <= set(Port.doRead.__code__.co_names), "Port.doRead")
    protocol = Protocol()
    async with trial.connected(Factory.forProtocol(lambda: protocol)) as client:
        transport: Any = protocol.transport
        require(direct_send(transport) is not None, "an idle connection is not recognized")
        transport.write(bytes(MORE_THAN_A_SOCKET_TAKES))
        require(direct_send(transport) is None, "data that waits is not recognized")
        await client.read_until(b"\0")
        await asyncio.sleep(0)
        require(direct_send(transport) is None, "data that is partly sent is not recognized")
        require(is_sending() and is_connected(), "the reactor does not list its connections")
