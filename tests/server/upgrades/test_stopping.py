"""A process that stops takes a connection or refuses it. It resets none, because a proxy would not repeat its form."""

import errno
import select
import socket
import sys
from contextlib import ExitStack, suppress
from types import SimpleNamespace

import pytest

from clustermgr.server.web_server import stopping

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only Linux can shut down a listening socket")

WAIT_SECONDS = 10


class Port:
    """A port like that of Twisted, at which one client arrives before the stop, and one at the last moment."""

    def __init__(self, sockets):
        self._sockets = sockets
        self.socket = sockets.enter_context(socket.create_server(("127.0.0.1", 0)))
        self.socket.setblocking(False)
        self.taken = []
        self.early = sockets.enter_context(socket.create_connection(self.socket.getsockname()))
        self.late = sockets.enter_context(socket.socket())
        self.late.setblocking(False)

    def doRead(self):  # noqa: N802 (Twisted's name)
        with suppress(BlockingIOError):
            while True:
                connection, client = self.socket.accept()
                self._sockets.enter_context(connection)
                self.taken.append(client)

    def stopListening(self):  # noqa: N802 (Twisted's name)
        self.late.connect_ex(self.socket.getsockname())
        self.socket.close()


async def test_a_waiting_connection_is_taken_and_one_at_the_last_moment_is_refused():
    with ExitStack() as sockets:
        port = Port(sockets)
        server = SimpleNamespace(open_ports=[port], end_open_pages=lambda: None, is_answering=lambda: False)
        await stopping.finish_requests(server)
        assert port.taken == [port.early.getsockname()]
        select.select([], [port.late], [], WAIT_SECONDS)
        assert port.late.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) == errno.ECONNREFUSED
