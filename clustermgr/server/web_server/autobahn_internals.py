"""All that the console uses of the inner parts of autobahn, to send the same message to many browsers quickly.

A message to five hundred browsers is encoded once. `send_text` waits while a browser does not read, as ASGI expects, so
that a slow browser gets its missed changes in one message and does not fill the memory.
"""

import asyncio
from collections.abc import Callable, Iterable
from typing import Any

from autobahn.twisted.websocket import WebSocketServerProtocol
from autobahn.websocket.compress import PerMessageDeflateOffer, PerMessageDeflateOfferAccept

from clustermgr.server.middleware.admission import LIVE_PATH
from clustermgr.server.web_server.twisted_internals import direct_send
from clustermgr.server.web_server.websocket_messages import encode, encode_compressed
from clusters.domain.versions.libraries import require_names


def check() -> None:
    """Raise NotAsExpected if autobahn lacks a method that `DirectSocket` replaces.

    `daphne_internals` then tries a whole conversation.
    """
    require_names(WebSocketServerProtocol, "connectionMade", "connectionLost", "onConnect", "onOpen", "sendData")


class DirectWriter:
    """Writes to the socket of one browser while nothing waits to be sent before.

    After each message, the processor has to load again what Python reads about the next browser. This object is
    therefore small, and separate from the large ones of Twisted and Daphne. That halves the time for 500 browsers.
    """

    __slots__ = ("_connection", "encode", "send")

    def __init__(self, connection: DirectSocket) -> None:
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


class DirectSocket(WebSocketServerProtocol):
    """The connection of one browser. Twisted calls its `…Producing` methods when the browser reads too slowly."""

    transport: Any

    def connectionMade(self) -> None:
        """Prepare the connection."""
        self.direct = DirectWriter(self)
        self._can_send = asyncio.Event()
        self._can_send.set()
        super().connectionMade()

    def onConnect(self, request: Any) -> Any:
        """Allow compression for pages. The screens of virtual machines compress their pictures themselves."""
        if request.path == LIVE_PATH:
            self.perMessageCompressionAccept = _accept_compression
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

    def connectionLost(self, reason: Any = None) -> None:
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

    def is_connecting(self) -> bool:
        """Return whether the websocket still has to be accepted or refused."""
        return bool(self.state == self.STATE_CONNECTING)

    def is_connected(self) -> bool:
        """Return whether the websocket is accepted, and neither side has begun to close it."""
        return bool(self.state == self.STATE_OPEN)

    def can_write(self) -> bool:
        """Return whether a message can be sent without waiting. If nothing is queued, let `direct` use the socket."""
        if self.state != self.STATE_OPEN or self.send_queue or not self._can_send.is_set():
            return False
        self.direct.send = direct_send(self.transport)
        return True


def _accept_compression(offers: Iterable[object]) -> PerMessageDeflateOfferAccept | None:
    """Accept the first offer of a browser that `encode_compressed` fits, if there is one."""
    for offer in offers:
        if isinstance(offer, PerMessageDeflateOffer) and not offer.request_max_window_bits:
            return PerMessageDeflateOfferAccept(offer, no_context_takeover=True)
    return None
