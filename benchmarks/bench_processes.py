"""Measures the same load on one console process and on three, both with PostgreSQL and Redis, in turns.

A change is a live migration with all that follows from it: its request, its commits, and the updates of all browsers.

in-turn: the browsers show many pages, and connect to one process after the other, as a proxy does by default.
by-cluster: the same pages, but those of a cluster connect to the same process, as with the documented proxy.
one-page: all browsers show the same page, and connect in turn.
"""

import asyncio
import signal
import sys
import time
from argparse import ArgumentParser, Namespace
from collections import Counter
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from zlib import crc32

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.installation import Installation
from benchmarks.support.report import ROOT, Figures, add_json, show
from benchmarks.support.server import ADD_CLUSTERS, Visitor
from benchmarks.support.sockets import Address, Crowd, live_address

CLUSTERS, NODES, MACHINES = 50, 4, 40
BROWSERS = 1000
CHANGES_PER_SECOND = 1.0
ROUNDS, ROUND_SECONDS = 8, 12  # single rounds differ by a quarter
SETTLE_SECONDS = 1.5
LAYOUTS = ("by-cluster", "in-turn", "one-page")
PROCESSES = {"1 process": 1, "3 processes": 3}
FOR_EACH = "console, µs for a change and a browser"
TARGET = 1.2

OBSERVED = "SELECT count(DISTINCT cluster_id) FROM clusters_role"
COMMITS = "SELECT sum(seq) FROM clusters_ledger"
DONE = "SELECT count(*) FROM clusters_operation WHERE status = 'succeeded'"


def slug(number: int) -> str:
    """Return the name of a cluster. The first has number 0."""
    return f"bench{number + 1:03}"


def place_of(browser: int, layout: str, clusters: int, processes: int) -> tuple[str, int]:
    """Return the page of a browser, and the number of its process.

    Of the 20 browsers for each cluster, 12 show its roles, 6 its overview, and 2 the start page.
    """
    cluster, place = (0, 0) if layout == "one-page" else divmod(browser, 20)
    overview = f"/clusters/{slug(cluster % clusters)}/"
    page = f"{overview}roles/" if place < 12 else overview if place < 18 else "/"
    group = "/".join(page.split("/")[:3])  # as in static/clusters/js/live/live.js
    return page, (crc32(group.encode()) if layout == "by-cluster" else browser) % processes


class Load:
    """The browsers and the changes of one installation, and what they have cost so far."""

    def __init__(self, installation: Installation, options: Namespace) -> None:
        self._installation, self._options = installation, options
        installation.wait_until(lambda: installation.number(OBSERVED) == options.clusters)
        self._visitors = [Visitor(process) for process in installation.processes]
        self._crowd = Crowd()
        self._sums: dict[str, float] = {}

    def open_pages(self, layout: str) -> None:
        """Connect the browsers, and make the first changes."""
        processes, options = self._installation.processes, self._options
        cookie = f"sessionid={self._visitors[0].cookie('sessionid')}"
        places = Counter(place_of(n, layout, options.clusters, len(processes)) for n in range(options.browsers))
        addresses: dict[str, Address] = {}
        for (page, process), number in places.items():
            port = processes[process].port
            addresses[page] = addresses.get(page) or live_address(port, page, cookie)
            asyncio.run(self._crowd.connect(number, port, addresses[page], cookie))
        self.change(3)  # the first update of a page is larger, and each process loads its templates

    def change(self, seconds: float) -> int:
        """Request live migrations at an even pace, and wait until all are done. Return their number."""
        began, done, pace = time.monotonic(), self._installation.number(DONE), self._options.pace
        changes: int = max(1, round(seconds * pace))
        for step in range(changes):
            time.sleep(max(0.0, began + step / pace - time.monotonic()))
            number = done + step
            machine, cluster = divmod(number, self._options.clusters)
            path = f"/clusters/{slug(cluster)}/do/live-migrate-best?kind=role"
            visitor = self._visitors[number % len(self._visitors)]
            visitor.post(path, key=f"VM-{machine % MACHINES + 1:04}", token=f"bench{number}")
        self._installation.wait_until(lambda: self._installation.number(DONE) >= done + changes)
        time.sleep(SETTLE_SECONDS)
        return changes

    def measure_round(self) -> None:
        """Make the changes of one round, and add what they have cost."""
        before = self._counters()
        changes = self.change(self._options.seconds)
        used = {name: value - before[name] for name, value in self._counters().items()} | {"changes": changes}
        self._sums = {name: self._sums.get(name, 0) + value for name, value in used.items()}

    def finish(self) -> Figures:
        """Close the pages, and return the figures. Raises RuntimeError if a browser has lost its connection."""
        if self._crowd.connected != self._options.browsers:
            raise RuntimeError(f"only {self._crowd.connected} browsers are still connected")
        self._crowd.close()
        sums, pairs = self._sums, self._sums["changes"] * self._options.browsers
        servers = ("console", "PostgreSQL", "Redis")
        return {
            **{f"{name}, µs for a change and a browser": 1e6 * sums[name] / pairs for name in servers},
            "all three, µs for a change and a browser": 1e6 * sum(sums[name] for name in servers) / pairs,
            "console, % of a core": 100 * sums["console"] / sums["seconds"],
            "commits for a change": sums["commits"] / sums["changes"],
            "messages for a change and a browser": sums["messages"] / pairs,
            "console, µs for a message": 1e6 * sums["console"] / sums["messages"],
        }

    def _counters(self) -> dict[str, float]:
        counted = {"commits": self._installation.number(COMMITS), "messages": len(self._crowd.arrivals)}
        return {**counted, **self._installation.processor_seconds(), "seconds": time.monotonic()}


def measure(installations: Mapping[str, Installation], layout: str, options: Namespace) -> dict[str, Figures]:
    """Open the pages in both installations, and let them take turns."""
    loads = {name: Load(installation, options) for name, installation in installations.items()}
    with ThreadPoolExecutor() as threads:
        list(threads.map(lambda load: load.open_pages(layout), loads.values()))
    for _ in range(options.rounds):
        for load in loads.values():
            load.measure_round()
    one, three = (load.finish() for load in loads.values())
    times = {name: three[name] / one[name] if one[name] else 0.0 for name in one}
    return {**dict(zip(loads, (one, three), strict=True)), "times": times}


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=LAYOUTS, action="append", help="measure only this; may be repeated")
    parser.add_argument("--clusters", type=int, default=CLUSTERS)
    parser.add_argument("--browsers", type=int, default=BROWSERS)
    parser.add_argument("--pace", type=float, default=CHANGES_PER_SECOND, help="changes a second")
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    parser.add_argument("--seconds", type=float, default=ROUND_SECONDS, help="of each round")
    parser.add_argument("--checkout", type=Path, default=ROOT, metavar="FOLDER", help="measure this checkout")
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that all servers are stopped
    add_clusters = ADD_CLUSTERS.format(count=options.clusters, nodes=NODES, machines=MACHINES)
    installations = {name: Installation(options.checkout.resolve(), n, add_clusters) for name, n in PROCESSES.items()}
    with ExitStack() as stops:
        with ThreadPoolExecutor() as threads:
            list(threads.map(stops.enter_context, installations.values()))
        for name, installation in installations.items():
            print(f"{name}:", *(process.pid for process in installation.processes), file=sys.stderr)  # for a profiler
        for layout in options.only or LAYOUTS:
            title = f"{options.clusters} clusters, {options.browsers:,} browsers, {layout}"
            show(title, measure(installations, layout, options), {FOR_EACH: TARGET}, options.json)


if __name__ == "__main__":
    main()
