"""Measures how fast a change reaches 500 browsers, in comparison with three other servers.

The console does everything from the database commit to the websocket. The others send a message of the same size:
- nginx with nchan, and the `websockets` library, send a finished text;
- `group_send` of Django Channels with Daphne also reads and renders the same part of the page.

Each round sends one message to all clients and waits until it has arrived everywhere. The figures are medians.
"""

import asyncio
import json
import subprocess
import sys
from collections.abc import Awaitable, Callable
from contextlib import ExitStack
from pathlib import Path
from statistics import median, quantiles
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.console import ROOT, Console
from benchmarks.peers.nchan import SUBSCRIBE, Nchan, is_installed
from benchmarks.support.report import arguments, report
from benchmarks.support.sockets import Address, Crowd, page_address

SOCKETS = 500
ROUNDS = 30
WARM_UP = 5
REST_SECONDS = 0.25  # longer than the shortest interval between two messages to the same page
PAGE = "/bench/bench/"
TARGETS = {"compared with nchan": 1.0, "compared with websockets": 0.5, "compared with group_send": 10}

Send = Callable[[], Awaitable[float]]
Broadcast = subprocess.Popen[str]


class Peer:
    """One server with its clients, and how long its rounds took."""

    def __init__(self, send: Send) -> None:
        self.send = send
        self.crowd = Crowd(least=500)
        self.whole: list[float] = []
        self.sending: list[float] = []  # from the first arrival to the last
        self.each: list[float] = []

    async def round(self, counts: bool) -> None:
        """Send one message, and wait until all clients have received it."""
        already = len(self.crowd.arrivals)
        began = await self.send()
        await self.crowd.round(SOCKETS, already)
        took = [arrival - began for arrival in self.crowd.arrivals[already : already + SOCKETS]]
        if counts:
            self.whole.append(max(took))
            self.sending.append(max(took) - min(took))
            self.each += took
        await asyncio.sleep(REST_SECONDS)

    @property
    def per_second(self) -> float:
        """Return the deliveries a second in the median round."""
        return SOCKETS / median(self.whole)


async def ask(server: Console, command: str, **parameters: Any) -> dict[str, Any]:
    """Send a command to the console without delaying the clients."""
    return await asyncio.to_thread(lambda: server.ask(command, **parameters))


def broadcast(process: Broadcast, text: str) -> float:
    """Send the text with the `websockets` library. Return the time before."""
    assert process.stdin is not None
    assert process.stdout is not None
    process.stdin.write(json.dumps({"text": text}) + "\n")
    process.stdin.flush()
    return float(json.loads(process.stdout.readline())["at"])


async def compare(console: Console, stock: Console, websockets: Broadcast, nchan: Nchan | None) -> dict[str, float]:
    """Let all servers send in turn, so that other load on the computer affects them equally."""
    loaded = await ask(console, "load", slug="bench", nodes=4, roles=20)
    same = await ask(stock, "load", slug="bench", nodes=4, roles=20)
    cookie, cluster = (await ask(console, "session"))["cookie"], loaded["cluster"]
    text = "x" * 1024

    async def commit() -> float:
        return float((await ask(console, "commit", cluster=cluster, changes=1))["at"])

    rendering: list[float] = []

    async def group_send() -> float:
        answer = await ask(stock, "group_send", cluster=same["cluster"])
        rendering.append(answer["rendering_s"])
        return float(answer["at"])

    live, plain = Peer(commit), Peer(group_send)
    peers = {"websockets": Peer(lambda: asyncio.to_thread(broadcast, websockets, text)), "group_send": plain}
    address = page_address(PAGE, f"{cluster}:bench:{loaded['seq']}")
    await live.crowd.connect(SOCKETS, console.port, address, cookie)
    await plain.crowd.connect(SOCKETS, stock.port, Address("/plain/"))
    assert websockets.stdout is not None
    await peers["websockets"].crowd.connect(SOCKETS, json.loads(websockets.stdout.readline())["port"], Address("/"))
    if nchan is not None:
        peers["nchan"] = Peer(lambda: asyncio.to_thread(nchan.publish, text))
        await peers["nchan"].crowd.connect(SOCKETS, nchan.port, Address(SUBSCRIBE))
    await asyncio.sleep(2)
    await live.round(counts=False)
    text = "x" * int(median(live.crowd.sizes))
    before = (await ask(console, "counted"))["rendered"]
    for number in range(WARM_UP + ROUNDS):
        for peer in (live, *peers.values()):
            await peer.round(counts=number >= WARM_UP)
    counted = await ask(console, "counted")
    return {
        "deliveries a second": live.per_second,
        **{f"the same, {name}": peer.per_second for name, peer in peers.items()},
        **{f"compared with {name}": live.per_second / peer.per_second for name, peer in peers.items()},
        "first to last browser, ms": 1000 * median(live.sending),
        **{f"first to last, {name}, ms": 1000 * median(peer.sending) for name, peer in peers.items()},
        "commit to browser, median ms": 1000 * median(live.each),
        "commit to browser, p99 ms": 1000 * quantiles(live.each, n=100)[98],
        "rendering in group_send, ms": 1000 * median(rendering),
        "renderings for each change": (counted["rendered"] - before) / (WARM_UP + ROUNDS),
        "size of the message, bytes": len(text),
    }


def measure(checkout: Path) -> dict[str, float]:
    """Start each server in its own process. The clients are in this process."""
    with ExitStack() as servers:
        console = servers.enter_context(Console(root=checkout))
        stock = servers.enter_context(Console(stock=True, root=checkout))
        command = [sys.executable, "-m", "benchmarks.peers.broadcast"]
        websockets = subprocess.Popen(command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        servers.enter_context(websockets)
        servers.callback(websockets.terminate)
        nchan = Nchan() if is_installed() else None
        if nchan is None:
            print("Without nchan: the packages nginx and libnginx-mod-nchan are not installed.", file=sys.stderr)
        else:
            servers.callback(nchan.stop)
        return asyncio.run(compare(console, stock, websockets, nchan))


if __name__ == "__main__":
    report(f"one message to {SOCKETS} websockets", arguments(str(__doc__)).parse_args(), measure, TARGETS)
