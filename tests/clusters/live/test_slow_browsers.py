"""A browser that does not read delays no other one, and gets no outdated updates."""

import re
import socket

import pytest
from django.conf import settings

from benchmarks.console import Console
from benchmarks.support.sockets import Client, live_address

PATIENCE_SECONDS = 300  # only a fault takes so long, or a very busy computer
MORE_THAN_SOCKET_BUFFERS = 6 << 20


class Reader:
    """The websocket of a page, which reads only when the test asks for it."""

    def __init__(self, console: Console, cluster: int) -> None:
        cookie, self._cluster = console.ask("session")["cookie"], cluster
        address = live_address(console.port, "/clusters/lab/roles/", cookie)
        client = Client(console.port, address, [f"Cookie: {cookie}"], lambda size: None)
        client.complete_handshake()
        client.socket.settimeout(PATIENCE_SECONDS)
        client.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 16)
        self.socket: socket.socket = client.socket
        self.bytes = self.frames = 0

    def follow(self, seq: int) -> None:
        """Read until the page is current."""
        tail = b""
        while f"{self._cluster}:bench:{seq}".encode() not in tail:
            received = self.socket.recv(1 << 16)
            assert received, "the server closed the socket"
            self.bytes += len(received)
            self.frames += len(re.findall(b"data-position", tail[-12:] + received))
            tail = tail[-200:] + received


@pytest.mark.thorough
def test_a_slow_browser_delays_no_other_and_gets_no_outdated_updates(console: Console) -> None:
    loaded = console.ask("load", slug="lab", nodes=3, roles=100)
    quick, slow = (Reader(console, loaded["cluster"]) for _ in range(2))
    while quick.bytes < MORE_THAN_SOCKET_BUFFERS:
        seq = console.ask("commit", cluster=loaded["cluster"], changes=100)["seq"]
        quick.follow(seq)
    slow.follow(seq)
    quick.socket.close()
    slow.socket.close()
    if not settings.PLAIN_WEB_SERVER:  # plain Daphne does not tell the application that a browser is slow
        assert slow.frames < quick.frames
