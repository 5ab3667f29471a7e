"""Stops the web server in order, so that another process can replace it.

The server takes no new connections, sends open pages to other processes, and answers the requests that have begun.
"""

import asyncio
from time import monotonic
from typing import Any, Protocol

from clustermgr.server.web_server import twisted_internals

FINISH_SECONDS = 10  # then requests are ended, such as long downloads
FIRST_BYTE_SECONDS = 1  # a new connection may still bring a request
CHECK_SECONDS = 0.02


class StoppableServer(Protocol):
    """What stopping needs of the server."""

    open_ports: list[Any]

    def end_open_pages(self) -> None: ...

    def is_answering(self) -> bool: ...


async def finish_requests(server: StoppableServer) -> None:
    """Stop listening, and wait until all requests are answered or their time is over."""
    for port in server.open_ports:
        _close(port)
    closed_at = monotonic()
    while monotonic() < closed_at + FINISH_SECONDS:
        server.end_open_pages()
        await asyncio.sleep(CHECK_SECONDS)
        may_begin = monotonic() < closed_at + FIRST_BYTE_SECONDS and twisted_internals.is_connected()
        if not (may_begin or server.is_answering() or twisted_internals.is_sending()):
            break


def _close(port: Any) -> None:
    """Stop listening. Closing alone would reset waiting connections, and a proxy does not repeat their forms."""
    twisted_internals.accept_waiting_connections(port)
    twisted_internals.refuse_connections(port)
    port.stopListening()
