"""Measures the same load on one console process and on three, both with PostgreSQL and Redis, in turns.

A change is a live migration with all that follows from it: its request, its commits, and the updates of all browsers.
Browsers and requests are spread evenly over the processes, as a proxy does.
"""

import asyncio
import signal
import sys
import time
from argparse import ArgumentParser, Namespace
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from itertools import count
from pathlib import Path
from zlib import crc32

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.installation import Installation
from benchmarks.report import ROOT, Figures, add_json, show
from benchmarks.server import ADD_CLUSTERS, Visitor
from benchmarks.sockets import Crowd, live_address

CLUSTERS, NODES, MACHINES = 50, 4, 40
BROWSERS = 1000
CHANGES_PER_SECOND = 1.0
ROUNDS, ROUND_SECONDS = 2, 12
SETTLE_SECONDS = 1.5
PROCESSES = {"one process": 1, "three processes": 3}
FOR_EACH = "console, µs for a change and a browser"
TARGET = 1.2

OBSERVED = "SELECT count(DISTINCT cluster_id) FROM clusters_role"
COMMITS = "SELECT sum(seq) FROM clusters_ledger"
DONE = "SELECT count(*) FROM clusters_operation WHERE status = 'succeeded'"


def slug(number: int) -> str:
    """Return the name of a cluster. The first has number 0."""
    return f"bench{number + 1:03}"


def many_pages(browser: int, clusters: int) -> str:
    """Return the page of a browser: of the 20 for each cluster, 12 show its roles, 6 its overview, 2 the start page."""
    cluster, place = slug(browser // 20 % clusters), browser % 20
    return f"/clusters/{cluster}/roles/" if place < 12 else f"/clusters/{cluster}/" if place < 18 else "/"


def one_page(browser: int, clusters: int) -> str:
    """Return the same page for all browsers."""
    return f"/clusters/{slug(0)}/roles/"


LOADS: dict[str, Callable[[int, int], str]] = {"many-pages": many_pages, "one-page": one_page}


class Load:
    """The browsers and the changes of one installation, and what they have cost so far."""

    def __init__(self, installation: Installation, options: Namespace) -> None:
        self._installation, self._options = installation, options
        installation.wait_until(lambda: installation.number(OBSERVED) == options.clusters)
        self._visitors = [Visitor(process) for process in installation.processes]
        self._numbers = count()
        self._crowd = Crowd()
        self._sums: dict[str, float] = {}

    def open_pages(self) -> None:
        """Connect the browsers, each to the next process or to that of its page."""
        processes, page_of = self._installation.processes, LOADS[self._options.load]
        cookie = f"sessionid={self._visitors[0].cookie('sessionid')}"
        places = Counter[tuple[str, int]]()
        for browser in range(self._options.browsers):
            page = page_of(browser, self._options.clusters)
            turn = crc32(page.encode()) if self._options.by_page else browser
            places[page, processes[turn % len(processes)].port] += 1
        addresses: dict[str, str] = {}
        for (page, port), number in places.items():
            addresses[page] = addresses.get(page) or live_address(port, page, cookie)
            asyncio.run(self._crowd.connect(number, port, addresses[page], cookie))

    def change(self, seconds: float) -> int:
        """Request live migrations at an even pace, and wait until all are done. Return their number."""
        began, done, pace = time.monotonic(), self._installation.number(DONE), self._options.pace
        changes = max(1, round(seconds * pace))
        for step in range(changes):
            time.sleep(max(0.0, began + step / pace - time.monotonic()))
            number = next(self._numbers)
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

    def figures(self) -> Figures:
        """Return the figures of all rounds. Raises RuntimeError if a browser has lost its connection."""
        if self._crowd.connected != self._options.browsers:
            raise RuntimeError(f"only {self._crowd.connected} browsers are still connected")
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


def measure(options: Namespace) -> dict[str, Figures]:
    """Start both installations, and let them take turns."""
    add_clusters = ADD_CLUSTERS.format(count=options.clusters, nodes=NODES, machines=MACHINES)
    installations = {name: Installation(options.checkout.resolve(), n, add_clusters) for name, n in PROCESSES.items()}

    def prepare(installation: Installation) -> Load:
        load = Load(stops.enter_context(installation), options)
        load.open_pages()
        load.change(3)  # the first update of a page is larger, and each process loads its templates
        return load

    with ExitStack() as stops:
        with ThreadPoolExecutor() as threads:
            loads = dict(zip(installations, threads.map(prepare, installations.values()), strict=True))
        for name, installation in installations.items():
            print(f"{name}:", *(process.pid for process in installation.processes), file=sys.stderr)  # for a profiler
        for _ in range(options.rounds):
            for load in loads.values():
                load.measure_round()
        return {name: load.figures() for name, load in loads.items()}


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--load", choices=LOADS, default="many-pages", help="which pages the browsers show")
    parser.add_argument("--by-page", action="store_true", help="connect all browsers of a page to the same process")
    parser.add_argument("--clusters", type=int, default=CLUSTERS)
    parser.add_argument("--browsers", type=int, default=BROWSERS)
    parser.add_argument("--pace", type=float, default=CHANGES_PER_SECOND, help="changes a second")
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    parser.add_argument("--seconds", type=float, default=ROUND_SECONDS, help="of each round")
    parser.add_argument("--checkout", type=Path, default=ROOT, metavar="FOLDER", help="measure this checkout")
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that all servers are stopped
    figures = measure(options)
    one, three = figures.values()
    figures["three to one"] = {name: three[name] / one[name] if one[name] else 0.0 for name in one}
    name = f"{options.clusters} clusters, {options.browsers:,} browsers, {options.load}"
    show(name, figures, {FOR_EACH: TARGET}, options.json)


if __name__ == "__main__":
    main()
