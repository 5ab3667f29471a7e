"""Measures a console with 100 clusters of 100 virtual machines: pages, changes in open pages, and the idle server.

`--only` selects a part. `--hold` measures nothing, but keeps the console running, for a profiler or a browser.
"""

import signal
import sys
import time
from argparse import Namespace
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median, quantiles

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.browser import chromium, open_page, page_delays
from benchmarks.support.commits import Commits
from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor

CLUSTERS, NODES, MACHINES = 100, 8, 100
PAGES = {
    "start page": "/",
    "roles page": "/clusters/bench001/roles/",
    "cluster page": "/clusters/bench001/",
    "search": "/find/?q=VM-0042",
}
REQUESTS = 60
SETTLE_SECONDS = 6
START_SECONDS = 60  # after a start, every cluster is cleaned up and checked for incidents once
IDLE_SECONDS = 20
MIGRATIONS = 20
PAUSE_SECONDS = 1.5
TARGETS = {
    "start page, ms": 100,
    "roles page, ms": 80,
    "cluster page, ms": 80,
    "search, ms": 80,
    "idle server, % of a core": 5,
    "change to roles page, p99 ms": 300,
    "change to start page, p99 ms": 300,
}


def idle(server: Server) -> Figures:
    """Measure the processor time while no page is open."""
    time.sleep(START_SECONDS)
    return {"idle server, % of a core": server.processor_share(IDLE_SECONDS)}


def pages(server: Server) -> Figures:
    """Measure how long each page takes, and how much processor time of the server without that of the controllers."""
    visitor, figures = Visitor(server), dict[str, float]()
    idle_share = server.processor_share(IDLE_SECONDS / 2) / 100
    for name, path in PAGES.items():
        visitor.get(path)
        took, began, used = [], time.monotonic(), server.processor_seconds()
        for _ in range(REQUESTS):
            requested = time.monotonic()
            visitor.get(path)
            took.append(1000 * (time.monotonic() - requested))
        used_by_pages = server.processor_seconds() - used - idle_share * (time.monotonic() - began)
        figures[f"{name}, ms"] = median(took)
        figures[f"{name}, processor ms"] = 1000 * used_by_pages / REQUESTS
    return figures


def changes(server: Server) -> Figures:
    """Measure how long it takes until open pages show the live migrations of one cluster."""
    visitor, figures = Visitor(server), dict[str, float]()
    idle_share = server.processor_share(IDLE_SECONDS / 2) / 100
    with chromium(server.address, visitor.cookie("sessionid"), reduced_motion="reduce") as context:
        opened = {name: open_page(context, server.address + PAGES[name]) for name in ("roles page", "start page")}
        with Commits(server, "bench001") as commits:
            used, began = server.processor_seconds(), time.monotonic()
            for number in range(1, MIGRATIONS + 1):
                key = f"VM-{number:04}"
                visitor.post("/clusters/bench001/do/live-migrate-best?kind=role", key=key, token=f"bench{number}")
                next(iter(opened.values())).wait_for_timeout(1000 * PAUSE_SECONDS)
            used_by_changes = server.processor_seconds() - used - idle_share * (time.monotonic() - began)
        for name, page in opened.items():
            took = page_delays(page, commits.cluster, commits.found)
            figures[f"change to {name}, median ms"] = median(took)
            figures[f"change to {name}, p99 ms"] = quantiles(took, n=100, method="inclusive")[98]
    return {
        **figures,
        "change, processor ms": 1000 * used_by_changes / len(commits.found),
        "changes": len(commits.found),
    }


PARTS: dict[str, Callable[[Server], Figures]] = {"idle": idle, "pages": pages, "changes": changes}


def measure(options: Namespace, checkout: Path) -> Figures:
    """Start a console, wait until it has observed all clusters, and measure the selected parts."""
    began = time.monotonic()
    with Server(checkout, options.clusters, options.nodes, options.machines, options.data) as server:
        print(f"{server.address} process={server.pid} user=admin password={server.password}", file=sys.stderr)
        figures: dict[str, float] = {"until all clusters are observed, s": time.monotonic() - began}
        if options.hold:
            signal.pause()
        time.sleep(SETTLE_SECONDS)
        for name in options.only or PARTS:
            figures |= PARTS[name](server)
    return figures


def main() -> None:
    """Read the options, and measure."""
    parser = arguments(str(__doc__))
    parser.add_argument("--only", choices=PARTS, action="append", help="measure only this; may be repeated")
    parser.add_argument("--clusters", type=int, default=CLUSTERS)
    parser.add_argument("--nodes", type=int, default=NODES)
    parser.add_argument("--machines", type=int, default=MACHINES)
    parser.add_argument("--data", type=Path, metavar="FOLDER", help="use a copy of this data folder of a console")
    parser.add_argument("--hold", action="store_true", help="only run the console, until interrupted")
    options = parser.parse_args()
    report(f"{options.clusters} clusters of {options.machines} machines", options, partial(measure, options), TARGETS)


if __name__ == "__main__":
    main()
