"""Stops the web server without losing a request, so that another process can replace it.

The server takes no new connections, sends open pages to other processes, and answers the requests that have begun.
"""

import asyncio
import ctypes
import socket
import struct
import sys
from contextlib import suppress
from time import monotonic
from typing import Any, Protocol

from clustermgr.server.web_server import twisted_internals

FINISH_SECONDS = 10  # then requests are ended, such as long downloads
FIRST_BYTE_SECONDS = 1  # a new connection may still bring a request
HANDSHAKE_SECONDS = 0.05  # for connections that were begun before the port was closed
CHECK_SECONDS = 0.02

_SO_ATTACH_FILTER = 26
# A socket filter of Linux: load the flags of TCP; if SYN is set, drop the packet; otherwise keep it.
_WITHOUT_SYN = ((0x30, 0, 0, 13), (0x45, 0, 1, 0x02), (0x06, 0, 0, 0), (0x06, 0, 0, 0xFFFFFFFF))


class StoppableServer(Protocol):
    """What stopping needs of the server."""

    open_ports: list[Any]

    def end_open_pages(self) -> None: ...

    def is_answering(self) -> bool: ...


async def finish_requests(server: StoppableServer) -> None:
    """Stop listening, and wait until all requests are answered or their time is over."""
    for port in server.open_ports:
        await _close(port)
    closed_at = monotonic()
    while monotonic() < closed_at + FINISH_SECONDS:
        server.end_open_pages()
        await asyncio.sleep(CHECK_SECONDS)
        may_begin = monotonic() < closed_at + FIRST_BYTE_SECONDS and twisted_internals.is_connected()
        if not (may_begin or server.is_answering() or twisted_internals.is_sending()):
            break


async def _close(port: Any) -> None:
    """Stop listening. Closing alone would reset waiting connections, and a proxy does not repeat their forms."""
    _ignore_new_connections(twisted_internals.socket_of(port))
    await asyncio.sleep(HANDSHAKE_SECONDS)
    twisted_internals.accept_waiting_connections(port)
    port.stopListening()


def _ignore_new_connections(listening: socket.socket) -> None:
    """Leave new connections unanswered. Their next attempt is refused, and a proxy then uses another process.

    Without the filter, the system takes connections until the port closes, and then resets the last ones.
    """
    if sys.platform == "linux":
        program = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in _WITHOUT_SYN))
        with suppress(OSError):
            reference = struct.pack("HP", len(_WITHOUT_SYN), ctypes.addressof(program))
            listening.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, reference)
