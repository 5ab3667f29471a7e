"""Extends Daphne to send the same message to many browsers quickly.

A message to five hundred browsers is encoded once. `send` waits while a browser does not read, as ASGI expects, so that
a slow browser gets its missed changes in one message and does not fill the memory.
"""

import asyncio
from collections.abc import Callable, Iterable, Mapping
from math import ceil
from typing import Any

from daphne.server import Server, reactor
from daphne.ws_protocol import WebSocketProtocol

from clustermgr.server.middleware.admission import LIVE_PATH
from clustermgr.server.web_server.long_responses import BodyWriter, break_after_error, paced
from clustermgr.server.web_server.websocket_messages import accept_compression, encode, encode_compressed
from clusters.live.consumers import WRITE_BODY_EXTENSION, WRITE_EXTENSION

CLOSE_SECONDS = 10  # so that a browser on a slow line still learns why the connection was closed
TIMEOUT_CHECK_SECONDS = 2  # as in Daphne
CHECKED_TOGETHER = 100


class DirectWriter:
    """Writes to the socket of one browser while nothing waits to be sent before.

    After each message, the processor has to load again what Python reads about the next browser. This object is
    therefore small, and separate from the large ones of Twisted and Daphne. That halves the time for 500 browsers.
    """

    __slots__ = ("_connection", "encode", "send")

    def __init__(self, connection: "LeanSocket") -> None:
        self._connection = connection
        self.encode = encode
        self.send: Callable[[bytes], int] | None = None
        """The function of the socket, or None if the connection has to check first whether something waits."""

    def write(self, text: str) -> bool:
        """Send a text message if that is possible without waiting. Return whether it was sent."""
        if self.send is None and not self._connection.can_write():
            return False
        wire = self.encode(text)
        try:
            sent = self.send(wire) if self.send else 0
        except OSError:  # not `suppress`, which would take as long as the rest of this method
            sent = 0  # Twisted gets the same error below, and handles it
        if sent < len(wire):
            self._connection.sendData(wire[sent:])
        return True


class LeanSocket(WebSocketProtocol):  # type: ignore[misc]
    """The connection of one browser. Twisted calls its `…Producing` methods when the browser reads too slowly."""

    def connectionMade(self) -> None:
        """Prepare the connection."""
        self.direct = DirectWriter(self)
        self._can_send = asyncio.Event()
        self._can_send.set()
        super().connectionMade()

    def onConnect(self, request: Any) -> Any:
        """Allow compression for pages. The screens of virtual machines compress their pictures themselves."""
        if request.path == LIVE_PATH:
            self.perMessageCompressionAccept = accept_compression
        return super().onConnect(request)

    def onOpen(self) -> None:
        """Replace the HTTP channel as the producer of this connection."""
        super().onOpen()
        if self.websocket_extensions_in_use:
            self.direct.encode = encode_compressed
        self.transport.unregisterProducer()
        self.transport.registerProducer(self, True)

    def pauseProducing(self) -> None:
        """Stop sending: the browser reads too slowly."""
        self._can_send.clear()

    def resumeProducing(self) -> None:
        """Continue sending."""
        self._can_send.set()

    def stopProducing(self) -> None:
        """Release everything that waits, because the connection has ended."""
        self._can_send.set()

    def connectionLost(self, reason: Any) -> None:
        """Release everything that waits, also if the browser has ended the connection."""
        self.direct.send = None
        self._can_send.set()
        super().connectionLost(reason)

    def sendData(self, data: bytes, sync: bool = False, chopsize: int | None = None) -> None:
        """Queue data, such as a ping or the rest of a message. Later messages must not overtake it."""
        self.direct.send = None
        super().sendData(data, sync, chopsize)

    async def send_text(self, text: str) -> None:
        """Send a text message, and wait until the next one can be sent."""
        if not self.direct.write(text):
            self.sendData(self.direct.encode(text))
        await self.wait_until_read()

    async def wait_until_read(self) -> None:
        """Wait while the browser does not read."""
        if not self._can_send.is_set():
            await self._can_send.wait()

    def can_write(self) -> bool:
        """Return whether a message can be sent without waiting. If nothing is queued, let `direct` use the socket."""
        if self.state != self.STATE_OPEN or self.send_queue or not self._can_send.is_set():
            return False
        # Only for plain TCP: this would bypass encryption. A proxy in front of the console does TLS.
        transport = self.transport
        # These attributes are internal to Twisted. Without them, Twisted writes as usual.
        if not (getattr(transport, "_tempDataBuffer", True) or getattr(transport, "dataBuffer", True)):
            self.direct.send = transport.socket.send
        return True


class LeanServer(Server):  # type: ignore[misc]
    """Daphne's server with these websockets, and with `long_responses`."""

    def use_lean_sockets(self) -> None:
        """Call this in `ready_callable`, when the server has its factory."""
        self.ws_factory.protocol = LeanSocket
        self.ws_factory.setProtocolOptions(closeHandshakeTimeout=CLOSE_SECONDS)

    def timeout_checker(self) -> None:
        """Check the timeouts and send the pings that are due, for a part of the connections at a time.

        Daphne checks them in one loop. After a restart, that would ping all pages together and delay their updates.
        """
        connections = list(self.connections)
        turns = ceil(len(connections) / CHECKED_TOGETHER)
        for turn in range(turns):
            reactor.callLater(TIMEOUT_CHECK_SECONDS * turn / turns, self._check_timeouts, connections[turn::turns])
        reactor.callLater(TIMEOUT_CHECK_SECONDS, self.timeout_checker)

    def _check_timeouts(self, connections: Iterable[Any]) -> None:
        for protocol in connections:
            if protocol in self.connections:
                protocol.check_timeouts()

    def create_application(self, protocol: Any, scope: dict[str, Any]) -> Any:
        """Give the application a function that sends without waiting."""
        if isinstance(protocol, LeanSocket):
            scope.setdefault("extensions", {})[WRITE_EXTENSION] = protocol.direct.write
        elif scope["type"] == "http":
            scope.setdefault("extensions", {})[WRITE_BODY_EXTENSION] = BodyWriter(protocol).write
        inbox = super().create_application(protocol, scope)
        if scope["type"] == "http" and (running := self.connections.get(protocol)):
            responding = break_after_error(running["application_instance"], protocol)
            running["application_instance"] = asyncio.ensure_future(responding)
        return inbox

    async def handle_reply(self, protocol: Any, message: Mapping[str, Any]) -> None:
        """Send a message of the application. Text messages to open websockets use `send_text`."""
        if message.get("more_body"):
            async with paced(protocol):
                await super().handle_reply(protocol, message)
        elif not isinstance(protocol, LeanSocket) or protocol.state == protocol.STATE_CONNECTING:
            await super().handle_reply(protocol, message)
        elif protocol.state == protocol.STATE_OPEN:
            if message["type"] == "websocket.send" and message.get("text"):
                await protocol.send_text(message["text"])
            else:
                await super().handle_reply(protocol, message)
                await protocol.wait_until_read()
