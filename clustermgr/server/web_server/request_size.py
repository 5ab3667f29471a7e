"""Ends requests that are larger than Django accepts.

Daphne stores a complete request before Django checks the user, so that anybody could fill the disk.
"""

from functools import partial
from typing import Any
from weakref import proxy

from daphne.http_protocol import WebRequest
from daphne.server import Server
from django.conf import settings

from clustermgr.rehearsals.domain.setup_files import MAX_BYTES
from clustermgr.rehearsals.services.upload_tickets import COOKIE, is_ticket

FILE_ADDRESS = b"/clusters/add/file/"  # receives the set-up of a cluster, which is larger than any other request
TOO_LARGE = b"HTTP/1.1 413 Content Too Large\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
ADDRESS_TOO_LONG = b"HTTP/1.1 414 URI Too Long\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"


class LimitedRequest(WebRequest):  # type: ignore[misc]
    """A request that ends its connection when it is too large, whatever length its header gives."""

    _refused = False
    _has_file = False

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        # Django reads the forms. Twisted would read them first, with up to 26 times their size in memory.
        super().__init__(*args, **kwargs, parsePOSTFormSubmission=False)

    def gotLength(self, length: int | None) -> None:
        """Check the length in the header."""
        super().gotLength(length)
        # Only the channel knows the address before the request is complete.
        if self.channel._path.endswith(FILE_ADDRESS):
            self._has_file = is_ticket((self.getCookie(COOKIE.encode()) or b"").decode("latin-1"))
        self._allow(length or 0)

    def handleContentChunk(self, data: bytes) -> None:
        """Check the length of the data so far."""
        if self._allow(self.content.tell() + len(data)):
            super().handleContentChunk(data)

    def process(self) -> Any:
        """Handle the complete request."""
        return None if self._refused else super().process()

    def _allow(self, size: int) -> bool:
        most = (settings.DATA_UPLOAD_MAX_MEMORY_SIZE or 0) + (MAX_BYTES if self._has_file else 0)
        if size > most and not self._refused:
            self._refused = True
            # Written directly, because Twisted responds only to complete requests.
            self.channel.transport.write(TOO_LARGE)
            self.channel.loseConnection()
        return not self._refused


def _refuse_address(channel: Any, line: bytes) -> None:
    channel.transport.write(ADDRESS_TOO_LONG)
    channel.loseConnection()


def limit_requests(server: Server) -> None:
    """Limit the size of requests. Call this in `ready_callable`, when the server has its factory."""
    build = server.http_factory.buildProtocol

    def channel(address: Any) -> Any:
        protocol = build(address)
        protocol.requestFactory = LimitedRequest
        # By default, Twisted ends the connection without a response if a line is too long.
        # A strong reference to the channel would keep each closed connection until a garbage collection.
        protocol._channel.lineLengthExceeded = partial(_refuse_address, proxy(protocol._channel))
        return protocol

    server.http_factory.buildProtocol = channel
