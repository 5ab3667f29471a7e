"""Copies a cluster of 64 nodes and 8,000 virtual machines in a running console, from the click to the first state."""

import sys
import time
from argparse import Namespace
from contextlib import closing
from functools import partial
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor

NODES, MACHINES = 64, 8000
SETTLE_SECONDS = 5
PAGE = "/clusters/bench001/copy/"
TARGETS = {"copy, keep names, processor s": 5, "copy, replace names, processor s": 5}


def measure(options: Namespace, checkout: Path) -> Figures:
    """Measure the whole server, which also controls the original and the earlier copies."""
    figures: dict[str, float] = {}
    with Server(checkout, 1, NODES, options.machines) as server:
        visitor = Visitor(server)
        for names in ("keep", "replace"):
            took, used = _copy(server, visitor, names, names)
            figures |= {f"copy, {names} names, s": took, f"copy, {names} names, processor s": used}
    return figures


def _copy(server: Server, visitor: Visitor, name: str, names: str) -> tuple[float, float]:
    """Return the time and the processor time until the first state of the copy is stored."""
    time.sleep(SETTLE_SECONDS)
    query = "SELECT at FROM clusters_ledger l JOIN clusters_cluster c ON c.id = l.cluster_id WHERE slug = ?"
    began, before = time.monotonic(), server.processor_seconds()
    visitor.post(PAGE, name=name, names=names)
    with closing(server.database()) as database:
        server.wait_until(lambda: database.execute(query, (name,)).fetchone()[0] is not None, pause_seconds=0.02)
    return time.monotonic() - began, server.processor_seconds() - before


def main() -> None:
    """Read the options, and measure."""
    parser = arguments(str(__doc__))
    parser.add_argument("--machines", type=int, default=MACHINES)
    options = parser.parse_args()
    report(f"{NODES} nodes, {options.machines:,} machines", options, partial(measure, options), TARGETS)


if __name__ == "__main__":
    main()
