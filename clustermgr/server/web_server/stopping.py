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
from typing import Any

from daphne.server import reactor  # the one that Daphne has installed
from daphne.ws_protocol import WebSocketProtocol
from twisted.internet import defer

from clustermgr.server.web_server.websockets import LeanServer
from clusters.live import waits

FINISH_SECONDS = 10  # then requests are ended, such as long downloads
FIRST_BYTE_SECONDS = 1  # a new connection may still bring a request
HANDSHAKE_SECONDS = 0.05  # for connections that were begun before the port was closed
CHECK_SECONDS = 0.02
STOPPING = 4012  # a close code after which pages connect again

_SO_ATTACH_FILTER = 26
# A socket filter of Linux: load the flags of TCP; if SYN is set, drop the packet; otherwise keep it.
_WITHOUT_SYN = ((0x30, 0, 0, 13), (0x45, 0, 1, 0x02), (0x06, 0, 0, 0), (0x06, 0, 0, 0xFFFFFFFF))


class StoppingServer(LeanServer):
    """Daphne calls `kill_all_applications` after SIGTERM or SIGINT, and waits for its result."""

    def run(self) -> None:
        """Serve until the process is stopped."""
        self._ports: list[Any] = []
        super().run()

    def listen_success(self, port: Any) -> None:
        """Remember the port."""
        super().listen_success(port)
        self._ports.append(port)

    def end_open_pages(self) -> None:
        """End websockets, streams of the API and requests that wait. Their clients connect again."""
        waits.end_all()
        for protocol, details in tuple(self.connections.items()):
            if isinstance(protocol, WebSocketProtocol):
                if protocol.state == protocol.STATE_OPEN:
                    protocol.serverClose(code=STOPPING)
            elif "disconnected" not in details and _is_stream(protocol):
                protocol.channel.transport.abortConnection()

    def kill_all_applications(self) -> "defer.Deferred[None]":
        """Let requests finish, then cancel what still runs."""
        return defer.Deferred.fromFuture(asyncio.ensure_future(self._stop()))

    async def _stop(self) -> None:
        for port in self._ports:
            await _close(port)
        closed_at = monotonic()
        while monotonic() < closed_at + FINISH_SECONDS:
            self.end_open_pages()
            await asyncio.sleep(CHECK_SECONDS)
            if not self._is_busy(may_begin=monotonic() < closed_at + FIRST_BYTE_SECONDS):
                break
        running = [task for details in self.connections.values() if (task := details.get("application_instance"))]
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)

    def _is_busy(self, may_begin: bool) -> bool:
        """Return whether a request is being received, answered or sent. With `may_begin`, any connection counts."""
        is_sending = any(getattr(writer, "protocol", None) for writer in reactor.getWriters())
        is_connected = any(getattr(reader, "protocol", None) for reader in reactor.getReaders())
        requests = (protocol for protocol, details in self.connections.items() if "disconnected" not in details)
        is_answering = not all(map(_has_closed, requests))
        return is_answering or is_sending or (may_begin and is_connected)


def _is_stream(request: Any) -> bool:
    kind = request.responseHeaders.getRawHeaders("Content-Type", [""])[0]
    return bool(kind.startswith("text/event-stream") and getattr(request, "channel", None))


def _has_closed(protocol: Any) -> bool:
    """Return whether this is a websocket that only waits for the browser to confirm its end."""
    return isinstance(protocol, WebSocketProtocol) and protocol.state != protocol.STATE_CONNECTING


async def _close(port: Any) -> None:
    """Stop listening. Closing alone would reset waiting connections, and a proxy does not repeat their forms."""
    _ignore_new_connections(port.socket)
    await asyncio.sleep(HANDSHAKE_SECONDS)
    port.numberAccepts = socket.SOMAXCONN
    port.doRead()
    port.stopListening()


def _ignore_new_connections(listening: socket.socket) -> None:
    """Leave new connections unanswered. Their next attempt is refused, and a proxy then uses another process."""
    if sys.platform == "linux":
        program = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in _WITHOUT_SYN))
        with suppress(OSError):
            reference = struct.pack("HP", len(_WITHOUT_SYN), ctypes.addressof(program))
            listening.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, reference)
