"""Runs many websocket clients in one thread. They only record when messages arrive.

They use sockets and epoll directly, because asyncio takes longer for each message than the servers that are measured.
"""

import asyncio
import json
import os
import re
import select
import socket
import threading
import time
from base64 import b64encode
from collections.abc import Callable
from typing import NamedTuple
from urllib.parse import quote
from urllib.request import Request, urlopen

ARRIVE_WITHIN_SECONDS = 60
MAX_CONNECTING = 100  # the server ends connections that have to wait for 15 seconds
MAX_READ = 1 << 14  # more has its buffer mapped and unmapped at every read, which costs more than the read
COMPRESSION_OFFER = "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits"
TEXT, PING, PONG = 0x81, 0x89, 0x8A
LOAD_WITHIN_SECONDS = 600
POSITION = re.compile(r'id="at" data-position="([^"]*)" data-token="([^"]*)"')


class Address(NamedTuple):
    """The path of a websocket, and the message that a client sends first, if any."""

    path: str
    message: str = ""


def page_address(page: str, position: str, token: str = "") -> Address:
    message = json.dumps({"at": position, "list": token, "open": ""})
    return Address(f"/live/?page={quote(page)}&lang=en", message)


def live_address(port: int, page: str, cookie: str) -> Address:
    """Load a page of the console as a browser does, and return the address of its websocket."""
    request = Request(f"http://127.0.0.1:{port}{page}", headers={"Cookie": cookie})
    with urlopen(request, timeout=LOAD_WITHIN_SECONDS) as answer:  # noqa: S310  # our own server
        found = POSITION.search(answer.read().decode())
    assert found is not None, page
    path, message = page_address(page, found[1], found[2])
    return Address(f"{path}&use=1", message)


class Crowd:
    """The clients of one address. `arrivals` are the times of all messages of at least `least` bytes.

    With `offers_compression`, the clients accept compressed messages, as browsers do.
    """

    def __init__(self, least: int = 1, offers_compression: bool = False) -> None:
        self.least = least
        self._headers = [COMPRESSION_OFFER] if offers_compression else []
        self.sizes: list[int] = []
        self.arrivals: list[float] = []
        self._clients: dict[int, Client] = {}
        self._poll = select.epoll()
        self._wanted = 0
        self._arrived = threading.Event()

    async def connect(self, count: int, port: int, address: Address, cookie: str = "") -> None:
        """Open so many more websockets, and read them."""
        is_read = bool(self._clients)
        for first in range(0, count, MAX_CONNECTING):
            await asyncio.to_thread(self._open, min(MAX_CONNECTING, count - first), port, address, cookie)
        if not is_read:
            threading.Thread(target=self._read, daemon=True).start()

    @property
    def connected(self) -> int:
        """How many websockets are open."""
        return len(self._clients)

    def close(self) -> None:
        """End all connections."""
        for client in tuple(self._clients.values()):
            client.socket.shutdown(socket.SHUT_RDWR)

    async def round(self, count: int, already: int) -> None:
        """Wait until `count` messages have arrived beyond `already`. Raises TimeoutError."""
        self._arrived.clear()
        self._wanted = already + count
        if len(self.arrivals) < self._wanted and not await asyncio.to_thread(self._arrived.wait, ARRIVE_WITHIN_SECONDS):
            raise TimeoutError(f"{len(self.arrivals) - already} of {count} messages arrived")

    def _open(self, count: int, port: int, address: Address, cookie: str) -> None:
        headers = [*self._headers, *([f"Cookie: {cookie}"] if cookie else [])]
        clients = [Client(port, address, headers, self._note) for _ in range(count)]
        for client in clients:
            client.complete_handshake()
            self._clients[client.socket.fileno()] = client
            self._poll.register(client.socket, select.EPOLLIN)

    def _read(self) -> None:
        """Read all messages. During a round, the thread never sleeps: waking it would cost the sender time, which does
        not happen when the clients are on other computers."""
        while self._clients:
            for number, _ in self._poll.poll(0 if len(self.arrivals) < self._wanted else 1.0):
                if not self._clients[number].read():
                    self._poll.unregister(number)
                    self._clients.pop(number).socket.close()
            if 0 < self._wanted <= len(self.arrivals):
                self._arrived.set()

    def _note(self, size: int) -> None:
        if size >= self.least:
            self.arrivals.append(time.time())
            self.sizes.append(size)


class Client:
    """A websocket that only counts the messages that it receives."""

    def __init__(self, port: int, address: Address, headers: list[str], note: Callable[[int], None]) -> None:
        self._note = note
        self._unread = b""
        self._message = address.message.encode()
        self.socket = socket.create_connection(("127.0.0.1", port))
        lines = (
            f"GET {address.path} HTTP/1.1", "Host: 127.0.0.1", "Upgrade: websocket", "Connection: Upgrade",
            f"Sec-WebSocket-Key: {b64encode(os.urandom(16)).decode()}", "Sec-WebSocket-Version: 13",
            "Origin: http://127.0.0.1", *headers, "", "",
        )  # fmt: skip
        self.socket.sendall("\r\n".join(lines).encode())

    def complete_handshake(self) -> None:
        """Wait until the server accepts the connection, and send the first message. Raises RuntimeError."""
        self.socket.settimeout(ARRIVE_WITHIN_SECONDS)
        while b"\r\n\r\n" not in self._unread:
            received = self.socket.recv(MAX_READ)
            if not received:
                break
            self._unread += received
        head, _, self._unread = self._unread.partition(b"\r\n\r\n")
        if b" 101 " not in head.partition(b"\r\n")[0] + b" ":
            raise RuntimeError(head.decode(errors="replace"))
        if self._message:
            self._send_message()
        self.socket.setblocking(False)

    def _send_message(self) -> None:
        """A client must mask its messages. A mask of zeros changes nothing."""
        size = len(self._message)
        length = bytes([0x80 | size]) if size < 126 else bytes([0x80 | 126]) + size.to_bytes(2)
        self.socket.sendall(bytes([TEXT]) + length + bytes(4) + self._message)

    def read(self) -> bool:
        """Record all complete messages. Return False if the server has closed the connection."""
        try:
            received = self.socket.recv(MAX_READ)
        except ConnectionResetError:
            return False
        self._unread = self._unread + received if self._unread else received
        while (size := self._frame()) is not None:
            self._note(size)
        return bool(received)

    def _frame(self) -> int | None:
        """Remove the next message from the data read so far, and return its size; None if it is incomplete."""
        if len(self._unread) < 2:
            return None
        size, head = self._unread[1] & 0x7F, 2
        if size == 126:
            size, head = int.from_bytes(self._unread[2:4], "big"), 4
        elif size == 127:
            size, head = int.from_bytes(self._unread[2:10], "big"), 10
        if len(self._unread) < head + size:
            return None
        if self._unread[0] == PING:
            self.socket.sendall(bytes((PONG, 0x80 | size, 0, 0, 0, 0)) + self._unread[head : head + size])
        self._unread = self._unread[head + size :]
        return size
