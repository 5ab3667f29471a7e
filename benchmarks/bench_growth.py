"""Measures what ten times more clusters, browsers, events, incidents or users cost, one of them at a time.

A small and a large console run side by side and take turns. All figures are processor time of the server.
"""

import asyncio
import signal
import sys
import time
from argparse import ArgumentParser
from collections import Counter
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from functools import partial
from itertools import count, cycle, islice
from pathlib import Path
from secrets import token_hex

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import ROOT, Figures, add_json, show
from benchmarks.support.server import ADD_CLUSTERS, Server, Visitor
from benchmarks.support.sockets import Crowd, live_address

FACTOR = 10
SMALL = {"clusters": 10, "browsers": 100, "events": 20_000, "incidents": 500, "users": 500}
NODES, MACHINES = 4, 40
FILL = "from benchmarks.support.stored_records import fill; fill({events}, {incidents}, {users})"

PAGES = {
    "start page": "/",
    "roles page": "/clusters/bench001/roles/",
    "search": "/find/?q=VM-0012",
    "events": "/clusters/bench001/events/",
    "incidents": "/incidents/",
    "handover": "/handover/",
    "Access": "/access/",
    "wall": "/wall/wall/",
    "metrics": "/metrics",
    "API clusters": "/api/v1/clusters",
    "API inventory": "/api/v1/inventory",
    "API events": "/api/v1/clusters/bench001/events",
    "API incidents": "/api/v1/clusters/bench001/incidents",
}
OPEN_PAGES = ("start page", "roles page", "events", "incidents", "wall")
SETTLE_SECONDS, IDLE_SECONDS = 5, 10  # the second includes one heartbeat of the pages
ROUNDS, ROUND_SECONDS = 2, 0.15
CHANGES, CHANGE_PAUSE_SECONDS = 4, 1.0


class Subject:
    """A console with its browsers."""

    def __init__(self, server: Server, browsers: int) -> None:
        self.server, self.idle_share = server, 0.0
        self._visitor, self._crowd, self._browsers = Visitor(server), Crowd(), browsers
        self._machines = count(1)
        port, cookie = int(server.address.rpartition(":")[2]), f"sessionid={self._visitor.cookie('sessionid')}"
        for name, number in Counter(islice(cycle(OPEN_PAGES), browsers)).items():
            asyncio.run(self._crowd.connect(number, port, live_address(port, PAGES[name], cookie), cookie))

    def milliseconds(self, work: Callable[[Subject], int]) -> float:
        """Return the processor time for each of the things that `work` does, without that of the idle server."""
        began, used = time.monotonic(), self.server.processor_seconds()
        done = work(self)
        if self._crowd.connected != self._browsers:
            raise RuntimeError(f"only {self._crowd.connected} browsers are still connected")
        idle = self.idle_share * (time.monotonic() - began)
        return 1000 * (self.server.processor_seconds() - used - idle) / done

    def request(self, path: str, seconds: float = ROUND_SECONDS) -> int:
        """Request the address for so many seconds, at least once. Return how often."""
        token = self.server.variables["CLUSTERMGR_METRICS_TOKEN"] if path == "/metrics" else self.server.read("token")
        headers = {"Authorization": f"Bearer {token}"} if path.startswith(("/metrics", "/api/")) else {}
        until, done = time.monotonic() + seconds, 0
        while not done or time.monotonic() < until:
            self._visitor.get(path, headers)
            done += 1
        return done

    def change(self, changes: int = CHANGES) -> int:
        """Live migrate so many machines, and wait until they have arrived."""
        for machine in islice(self._machines, changes):
            path = "/clusters/bench001/do/live-migrate-best?kind=role"
            self._visitor.post(path, key=f"VM-{machine:04}", token=f"bench{machine}")
            time.sleep(CHANGE_PAUSE_SECONDS)
        self.server.wait_until(self._has_succeeded)
        time.sleep(CHANGE_PAUSE_SECONDS)
        return changes

    def close_pages(self) -> None:
        """End all websockets, so that the server can stop without waiting for them."""
        self._crowd.close()

    def _has_succeeded(self) -> bool:
        with closing(self.server.database()) as database:
            return not database.execute("SELECT 1 FROM clusters_operation WHERE status <> 'succeeded'").fetchall()


def server_of(size: Mapping[str, int]) -> Server:
    """Return a console of this size that has not started yet."""
    code = ADD_CLUSTERS.format(count=size["clusters"], nodes=NODES, machines=MACHINES) + FILL.format_map(size)
    server = Server(ROOT, size["clusters"], NODES, MACHINES, add_clusters=code)
    server.variables["CLUSTERMGR_METRICS_TOKEN"] = token_hex()
    return server


def measure(grown: str) -> tuple[Figures, Figures]:
    """Return the figures of the small console, and of one with ten times more of `grown`."""
    large = SMALL | {grown: FACTOR * SMALL[grown]}
    with ExitStack() as stops:
        with ThreadPoolExecutor() as threads:
            first, second = threads.map(stops.enter_context, (server_of(SMALL), server_of(large)))
        subjects = Subject(first, SMALL["browsers"]), Subject(second, large["browsers"])
        for subject in subjects:
            stops.callback(subject.close_pages)
            subject.change(1)  # the first update of a page is larger
            for path in PAGES.values():
                subject.request(path, 0)
        _measure_idle(subjects)
        figures = [{"idle server, ms a second": 1000 * subject.idle_share} for subject in subjects]
        for subject, found in zip(subjects, figures, strict=True):
            found["a change, ms"] = subject.milliseconds(Subject.change)
        for name, path in PAGES.items():
            work = partial(Subject.request, path=path)
            rounds = [[subject.milliseconds(work) for subject in subjects] for _ in range(ROUNDS)]
            for found, times in zip(figures, zip(*rounds, strict=True), strict=True):
                found[f"{name}, ms"] = min(times)  # a heartbeat or a clean-up only adds to a round
    return figures[0], figures[1]


def _measure_idle(subjects: tuple[Subject, ...]) -> None:
    time.sleep(SETTLE_SECONDS)
    began, before = time.monotonic(), [subject.server.processor_seconds() for subject in subjects]
    time.sleep(IDLE_SECONDS)
    for subject, used in zip(subjects, before, strict=True):
        subject.idle_share = (subject.server.processor_seconds() - used) / (time.monotonic() - began)


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=SMALL, action="append", help="let only this grow; may be repeated")
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that all servers are stopped
    for grown in options.only or SMALL:
        small, large = measure(grown)
        times = {name: large[name] / small[name] for name in small}
        figures = {f"{SMALL[grown]:,}": small, f"{FACTOR * SMALL[grown]:,}": large, "times": times}
        show(f"ten times more {grown}", figures, dict.fromkeys(small, FACTOR), options.json)


if __name__ == "__main__":
    main()
