"""Measures the board of 64 nodes and 8,000 virtual machines: first page, updates, and an open page without changes.

`cpu ms` is the processor time of the server, which other programs on the computer hardly change.
"""

import sys
import time
from pathlib import Path
from statistics import median, quantiles

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.bench_scale import TIMES, paced, page, timed
from benchmarks.console import Console
from benchmarks.support.browser import browser_seconds, chromium, open_page, page_delays
from benchmarks.support.report import Figures, arguments, report

NODES, MACHINES = 64, 8000
BOARD = "/clusters/big/nodes/?view=board"
ROUNDS = 8
CHANGES, CHANGE_PAUSE_SECONDS = 20, 1.5
SETTLE_SECONDS = 5
REST_SECONDS = 20  # two requests for the processor use
TARGETS = {
    "first page, ms": 150,
    "change to page, median ms": 300,
    "change to page, 99th percentile ms": 300,
    "open page without changes, % of a core": 2,
}


def measure(checkout: Path) -> Figures:
    """Measure one board in one console."""
    with Console(root=checkout) as server:
        cookie = server.ask("session")["cookie"]
        cluster = server.ask("load", slug="big", nodes=NODES, roles=MACHINES)["cluster"]
        first_page = timed(page(server, cookie, BOARD))
        first_page_cpu = server.ask("served", path=BOARD, times=TIMES)["ms"]
        server.ask("watch", address=BOARD, cluster=cluster)
        frames = [server.ask("frame", address=BOARD, cluster=cluster) for _ in paced(ROUNDS)][1:]
        address = f"http://127.0.0.1:{server.port}"
        with chromium(address, cookie.partition("=")[2]) as context:
            opened = open_page(context, address + BOARD)
            delays = page_delays(opened, cluster, [_change(server, cluster) for _ in range(CHANGES)])
            time.sleep(SETTLE_SECONDS)
            began, used = time.monotonic(), browser_seconds()
            time.sleep(REST_SECONDS)
            rest = 100 * (browser_seconds() - used) / (time.monotonic() - began)
    return {
        "first page, ms": first_page,
        "first page, cpu ms": first_page_cpu,
        "change to page, median ms": median(delays),
        "change to page, 99th percentile ms": quantiles(delays, n=100, method="inclusive")[-1],
        "update after one change, cpu ms": median(frame["cpu_ms"] for frame in frames),
        "size of this update, bytes": frames[-1]["bytes"],
        "open page without changes, % of a core": rest,
    }


def _change(server: Console, cluster: int) -> tuple[float, int]:
    """Change one role. Return the time at the end of the commit, and its sequence number."""
    time.sleep(CHANGE_PAUSE_SECONDS)
    commit = server.ask("commit", cluster=cluster, changes=1)
    return commit["at"], commit["seq"]


if __name__ == "__main__":
    report("board of 64 nodes, 8,000 machines", arguments(str(__doc__)).parse_args(), measure, TARGETS)
