"""Measures whether the memory of the console levels off under steady use.

One client loads a dozen pages in turn, and requests a live migration after each round. Three pages stay open.
"""

import asyncio
import sys
import time
from argparse import Namespace
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from http import HTTPStatus
from itertools import count
from pathlib import Path
from statistics import median
from urllib.error import HTTPError

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor
from benchmarks.support.sockets import Crowd, live_address

NODES = 8
MACHINES = 100
CLUSTER = "/clusters/bench001/"
OPEN_PAGES = ("/", CLUSTER, f"{CLUSTER}roles/")
PARTS = ("nodes/?view=list", "disks/", "events/", "operations/", "compare/", "audit/")
PAGES = (*OPEN_PAGES, *(CLUSTER + part for part in PARTS), "/incidents/", "/handover/", "/find/?q=VM-0042")
ROUND_SECONDS = 1  # at least
GROWTH = "growth in the last third, %"


def rounds(server: Server, visitor: Visitor) -> Iterator[float]:
    """Use the console without end. After each round, yield its resident memory in MB."""
    for number in count():
        began = time.monotonic()
        for path in PAGES:
            visitor.get(path)
        machine = f"VM-{number % MACHINES + 1:04}"
        try:
            visitor.post(f"{CLUSTER}do/live-migrate-best?kind=role", key=machine, token=f"bench{number}")
        except HTTPError as error:
            error.close()
            if error.code != HTTPStatus.UNPROCESSABLE_ENTITY:  # its last migration may still be queued
                raise
        time.sleep(max(0, began + ROUND_SECONDS - time.monotonic()))
        yield server.process_status("VmRSS") / 1024


def each_minute(use: Iterator[float], minutes: int) -> Iterator[list[float]]:
    """Yield the readings of each minute, and print their median."""
    began = time.monotonic()
    for minute in range(1, minutes + 1):
        readings = [next(use)]
        while time.monotonic() < began + 60 * minute:
            readings.append(next(use))
        print(f"minute {minute}: {median(readings):.1f} MB, {len(readings)} rounds", file=sys.stderr, flush=True)
        yield readings


def measure(options: Namespace, checkout: Path) -> Figures:
    """Start a console, and use it. Each figure of memory is the median of a minute."""
    with Server(checkout, options.clusters, NODES, MACHINES) as server, closing(Crowd()) as crowd:
        visitor = Visitor(server)
        port = int(server.address.rpartition(":")[2])
        cookie = f"sessionid={visitor.cookie('sessionid')}"
        for page in OPEN_PAGES:
            asyncio.run(crowd.connect(1, port, live_address(port, page, cookie), cookie))
        minutes = list(each_minute(rounds(server, visitor), options.minutes))
        with closing(server.database()) as database:
            [(moved,)] = database.execute("SELECT count(*) FROM clusters_operation WHERE status = 'succeeded'")
    before = median(minutes[2 * len(minutes) // 3 - 1])
    last = median(minutes[-1])
    return {
        "pages": len(PAGES) * sum(map(len, minutes)),
        "live migrations": moved,
        "updates of open pages": len(crowd.arrivals),
        "first minute, MB": median(minutes[0]),
        "before the last third, MB": before,
        "last minute, MB": last,
        GROWTH: 100 * (last - before) / before,
    }


def main() -> None:
    """Read the options, and measure."""
    parser = arguments(str(__doc__))
    parser.add_argument("--minutes", type=int, default=30)
    parser.add_argument("--clusters", type=int, default=2, help=f"each has {MACHINES} virtual machines")
    options = parser.parse_args()
    if options.minutes < 2:
        parser.error("--minutes must be at least 2")
    report(f"memory in {options.minutes} minutes", options, partial(measure, options), {GROWTH: 5})


if __name__ == "__main__":
    main()
