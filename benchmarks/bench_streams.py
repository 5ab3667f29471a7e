"""Compares 200 open streams of the API with 200 open pages: memory, and processor time with and without changes.

Each kind of client has its own console with the same data. All run at the same time, and get their changes in turn.
"""

import asyncio
import shutil
import signal
import socket
import sys
import tempfile
import time
from argparse import ArgumentParser
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.console import Console
from benchmarks.support.report import Figures, add_json, show
from benchmarks.support.sockets import ARRIVE_WITHIN_SECONDS, Crowd, live_address

NODES, MACHINES, CLIENTS = 16, 1000, 200
IDLE_SECONDS = 90  # every page and every token is checked at least once in this time
COMMITS, CHANGES, PAUSE_SECONDS = 40, 10, 0.25
QUERIES = {"streams": "", "with objects": "objects=yes"}
PAGE = "/clusters/bench/roles/"

Receive = Callable[[], object]
"""Waits until all clients have received the last commit."""


def open_streams(server: Console, tokens: list[str], query: str) -> Receive:
    """Open a stream with each token."""
    streams = []
    for token in tokens:
        streams.append(socket.create_connection(("127.0.0.1", server.port), ARRIVE_WITHIN_SECONDS))
        head = f"Host: 127.0.0.1\r\nAccept: text/event-stream\r\nAuthorization: Bearer {token}"
        streams[-1].sendall(f"GET /api/v1/clusters/bench/changes?{query} HTTP/1.1\r\n{head}\r\n\r\n".encode())
        _read_event(streams[-1], b"position")

    def receive() -> None:
        for stream in streams:
            _read_event(stream, b"changes")

    return receive


def _read_event(stream: socket.socket, name: bytes) -> None:
    received = b""
    while b"\n\n" not in received.partition(b"event: " + name)[2]:
        part = stream.recv(1 << 16)
        if not part or received.startswith((b"HTTP/1.1 4", b"HTTP/1.1 5")):
            raise RuntimeError(received.decode())
        received += part


def open_pages(server: Console, cookie: str, count: int) -> Receive:
    """Open the websockets of so many roles pages, one after the other like the streams."""
    crowd, address = Crowd(least=1000), live_address(server.port, PAGE, cookie)  # shorter messages are heartbeats
    for _ in range(count):
        asyncio.run(crowd.connect(1, server.port, address, cookie))
        time.sleep(0.02)
    rounds = iter(range(COMMITS + 1))

    def receive() -> None:
        wanted, end = count * (next(rounds) + 1), time.monotonic() + ARRIVE_WITHIN_SECONDS
        while len(crowd.arrivals) < wanted:
            if time.monotonic() > end:
                raise TimeoutError(f"{len(crowd.arrivals)} of {wanted} updates arrived")
            time.sleep(0.01)

    return receive


def measure(folder: Path) -> dict[str, Figures]:
    """Return the figures of each kind of client."""
    with ExitStack() as stack:
        first = stack.enter_context(Console(folder=folder / "first"))
        cluster = first.ask("load", slug="bench", nodes=NODES, roles=MACHINES)["cluster"]
        cookie, tokens = first.ask("session")["cookie"], first.ask("tokens", count=CLIENTS)["tokens"]
        first.kill()
        servers, receivers, before = dict[str, Console](), dict[str, Receive](), dict[str, float]()
        for name in ("pages", *QUERIES):
            server = servers[name] = stack.enter_context(Console(folder=shutil.copytree(first.folder, folder / name)))
            # What a console loads once, for its first page and its first request to the API, is not counted.
            live_address(server.port, PAGE, cookie)
            open_streams(server, tokens[:1], "")
            server.ask("commit", cluster=cluster, changes=CHANGES)
            before[name] = server.ask("used")["memory_kb"]
            is_page = name == "pages"
            receivers[name] = (
                open_pages(server, cookie, CLIENTS) if is_page else open_streams(server, tokens, QUERIES[name])
            )
        return _figures(servers, receivers, before, cluster)


def _figures(
    servers: dict[str, Console], receivers: dict[str, Receive], before: dict[str, float], cluster: int
) -> dict[str, Figures]:
    opened = {name: server.ask("used") for name, server in servers.items()}
    time.sleep(IDLE_SECONDS)
    idle = {name: server.ask("used") for name, server in servers.items()}
    commit_ms = dict.fromkeys(servers, 0.0)
    for _ in range(COMMITS):
        for name, server in servers.items():
            commit_ms[name] += server.ask("commit", cluster=cluster, changes=CHANGES)["cpu_ms"]
            receivers[name]()
        time.sleep(PAUSE_SECONDS)
    busy = {name: server.ask("used") for name, server in servers.items()}
    return {
        name: {
            "memory for each client, kB": (idle[name]["memory_kb"] - before[name]) / CLIENTS,
            "the same after the changes, kB": (busy[name]["memory_kb"] - before[name]) / CLIENTS,
            "threads": idle[name]["threads"],
            "without changes, ms a second": (idle[name]["ms"] - opened[name]["ms"]) / IDLE_SECONDS,
            "one commit to all clients, ms": (busy[name]["ms"] - idle[name]["ms"] - commit_ms[name]) / COMMITS,
        }
        for name in servers
    }


if __name__ == "__main__":
    parser = ArgumentParser(description=__doc__)
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that all servers are stopped
    with tempfile.TemporaryDirectory(prefix="streams-") as data:
        show(f"{CLIENTS} clients, {MACHINES:,} machines", measure(Path(data)), {}, options.json)
