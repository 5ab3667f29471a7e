"""Measures the page Housekeeping beside the roles page, with 8,000 virtual machines and a week of readings."""

import sys
import time
from argparse import Namespace
from functools import partial
from pathlib import Path
from statistics import mean, median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import ADD_CLUSTERS, Server, Visitor

NODES, MACHINES = 64, 8000
TIMES = 25
SETTLE_SECONDS = 5
PAGES = {"roles": "/clusters/bench001/roles/", "housekeeping": "/housekeeping/"}
TARGETS = {"housekeeping / roles, time": 3, "housekeeping / roles, processor": 3}
ADD_WEEK = """
from django.utils import timezone
from clusters.models import Cluster
from tests.housekeeping.stored_week import store_week
uses = {{f"VM-{{n + 1:04}}": (30, 6000) if n % 100 >= {percent} else (n % 4, 9 + n % 3000) for n in range({machines})}}
store_week(Cluster.objects.get().pk, uses, timezone.now())
"""


def measure(options: Namespace, checkout: Path) -> Figures:
    """Request the pages in turn, with a running controller."""
    setup = (ADD_CLUSTERS + ADD_WEEK).format(count=1, nodes=NODES, machines=MACHINES, percent=options.percent)
    with Server(checkout, 1, NODES, MACHINES, add_clusters=setup) as server:
        time.sleep(SETTLE_SECONDS)
        visitor = Visitor(server)
        first, *rounds = ({name: _timed(server, visitor, path) for name, path in PAGES.items()} for _ in range(TIMES))
        figures: dict[str, float] = {"findings": visitor.get("/housekeeping/findings.csv").count(",VM-")}
    for name in PAGES:
        figures[f"{name}, first request, ms"], figures[f"{name}, first request, processor ms"] = first[name]
        figures[f"{name}, ms"] = median(one[name][0] for one in rounds)
        figures[f"{name}, processor ms"] = mean(one[name][1] for one in rounds)  # Linux counts in steps of 10 ms
    for target, unit in zip(TARGETS, ("ms", "processor ms"), strict=True):
        figures[target] = figures[f"housekeeping, {unit}"] / figures[f"roles, {unit}"]
    return figures


def _timed(server: Server, visitor: Visitor, path: str) -> tuple[float, float]:
    began, before = time.monotonic(), server.processor_seconds()
    visitor.get(path)
    return 1000 * (time.monotonic() - began), 1000 * (server.processor_seconds() - before)


def main() -> None:
    """Read the options, and measure."""
    parser = arguments(str(__doc__))
    parser.add_argument("--percent", type=int, default=50, help="of the machines that are idle or oversized")
    options = parser.parse_args()
    report(f"{NODES} nodes, {MACHINES:,} machines", options, partial(measure, options), TARGETS)


if __name__ == "__main__":
    main()
