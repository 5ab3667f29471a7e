"""Measures a busy console: 8,000 virtual machines, 1,000 open pages, 200 changes a second in 10 groups.

A controller stores all changes of an observation together, so they come in groups.
"""

import asyncio
import sys
import time
from pathlib import Path
from statistics import median, quantiles
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.console import Console
from benchmarks.support.browser import chromium, open_page, page_delays
from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.sockets import Crowd, live_address

NODES, MACHINES = 64, 8000
SOCKETS = 1000
GROUPS_PER_SECOND, CHANGES = 10, 20
SECONDS = 20
PAGES = {"roles page": "/clusters/bench/roles/", "cluster page": "/clusters/bench/"}
TARGETS = {f"change to {name}, p99 ms": 150 for name in PAGES}


def measure(checkout: Path) -> Figures:
    """Open all pages, make the changes, and return when Chromium showed them."""
    with Console(root=checkout) as server:
        cluster = server.ask("load", slug="bench", nodes=NODES, roles=MACHINES)["cluster"]
        cookie = server.ask("session")["cookie"]
        live = live_address(server.port, PAGES["roles page"], cookie)
        asyncio.run(Crowd(offers_compression=True).connect(SOCKETS, server.port, live, cookie))
        address = f"http://127.0.0.1:{server.port}"
        with chromium(address, cookie.partition("=")[2], reduced_motion="reduce") as context:
            pages = {name: open_page(context, address + path) for name, path in PAGES.items()}
            used, began = server.processor_seconds(), time.monotonic()
            commits = _commits(server, cluster)
            took, used = time.monotonic() - began, server.processor_seconds() - used
            figures = {"changes a second": CHANGES * len(commits) / took, "server, % of a core": 100 * used / took}
            for name, page in pages.items():
                late = page_delays(page, cluster, commits)
                figures[f"change to {name}, median ms"] = median(late)
                figures[f"change to {name}, p99 ms"] = _p99(late)
                figures[f"{name} after the first second, p99 ms"] = _p99(late[GROUPS_PER_SECOND:])
    return figures


def _p99(values: list[float]) -> float:
    return quantiles(values, n=100, method="inclusive")[98]


def _commits(server: Console, cluster: int) -> list[tuple[float, int]]:
    """Make the changes at an even pace. Return the time and the sequence number of each group."""
    found, began = [], time.monotonic()
    for number in range(SECONDS * GROUPS_PER_SECOND):
        time.sleep(max(0.0, began + number / GROUPS_PER_SECOND - time.monotonic()))
        answer: dict[str, Any] = server.ask("commit", cluster=cluster, changes=CHANGES)
        found.append((float(answer["at"]), int(answer["seq"])))
    return found


if __name__ == "__main__":
    title = f"{MACHINES:,} machines, {SOCKETS:,} websockets"
    report(title, arguments(str(__doc__)).parse_args(), measure, TARGETS)
