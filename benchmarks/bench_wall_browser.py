"""Measures the processor time that a browser needs for a status wall: while it is calm, and during a failover.

The clusters are simulated, and the screen has 1920 × 1080 pixels. Chromium draws without a graphics card.
"""

import sys
import time
from pathlib import Path
from uuid import uuid4

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.browser import WAIT_MILLISECONDS, browser_seconds, chromium
from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor

SIZES = ((6, 60), (64, 8000))
"""The numbers of nodes and machines."""
SHOWN = ("all_clusters", "shows_problems", "shows_roles", "shows_capacity", "shows_moves")
WALL = {"name": "Room", "language": "en", "time_zone": "UTC", "inches": "55", "metres": "5"}
NODE = "BENCH001-HV02"
SETTLE_SECONDS = 15
SECONDS = 60  # from the power cut until the machines run again
TARGETS = {f"{machines:,} machines, calm, % of a core": 2 for _, machines in SIZES}


def measure(checkout: Path) -> Figures:
    """Measure each size."""
    return {
        f"{machines:,} machines, {name}, % of a core": share
        for nodes, machines in SIZES
        for name, share in _of_size(checkout, nodes, machines).items()
    }


def _of_size(checkout: Path, nodes: int, machines: int) -> Figures:
    with Server(checkout, 1, nodes, machines) as server:
        visitor = Visitor(server)
        visitor.post("/walls/save/", **WALL, **dict.fromkeys(SHOWN, "on"))
        with chromium(server.address, visitor.cookie("sessionid"), viewport={"width": 1920, "height": 1080}) as context:
            page = context.new_page()
            page.goto(f"{server.address}/wall/room/", timeout=WAIT_MILLISECONDS)
            time.sleep(SETTLE_SECONDS)
            calm = _share()
            visitor.confirm("/clusters/bench001/do/break-power?kind=node", key=NODE, token=uuid4().hex)
            failover = _share()
            page.wait_for_function("node => document.body.innerText.includes(node)", arg=NODE)
            return {"calm": calm, "failover": failover}


def _share() -> float:
    """Return the processor time of the browser in the next minute, in percent of a core."""
    began, used = time.monotonic(), browser_seconds()
    time.sleep(SECONDS)
    return 100 * (browser_seconds() - used) / (time.monotonic() - began)


if __name__ == "__main__":
    report("one status wall, Chromium", arguments(str(__doc__)).parse_args(), measure, TARGETS)
