"""Measures what the screens of status walls cost: one, 100 of one wall, 100 of ten walls, and 50 users in addition.

The cluster changes at a steady pace. Times are from the end of the commit until a screen has received the change.
"""

import asyncio
import sys
import time
from collections.abc import Iterator, Mapping
from pathlib import Path
from statistics import median, quantiles

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.console import Console
from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.sockets import ARRIVE_WITHIN_SECONDS, Address, Crowd, live_address

NODES, MACHINES = 64, 8000
SCREENS, WALLS, USERS = 100, 10, 50
VIEWERS: Mapping[str, tuple[int, int, int]] = {
    "one screen": (1, 1, 0),
    f"{SCREENS} screens": (SCREENS, 1, 0),
    f"{SCREENS} screens of {WALLS} walls": (SCREENS, WALLS, 0),
    f"the same and {USERS} users": (SCREENS, WALLS, USERS),
}
"""The numbers of screens, walls and users."""
LISTS = ("roles/", "roles/?sort=owner", "roles/?q=00", "nodes/?view=list", "disks/")
CHANGES, COMMITS_PER_SECOND = 10, 2
COMMITS, WARM_UP = 40, 4
MIN_BYTES = 500  # of a change; messages that only repeat the position are smaller
PAUSE_SECONDS = 0.005
TARGETS = {f"{SCREENS} screens, compared with one": 1.25, f"{SCREENS} screens of {WALLS} walls, compared with one": 3}


def measure(checkout: Path) -> Figures:
    """Measure the same changes with more and more viewers."""
    figures = dict[str, float]()
    with Console(root=checkout) as server:
        cluster = server.ask("load", slug="bench", nodes=NODES, roles=MACHINES)["cluster"]
        commits = _commits(server, cluster)
        for name, (count, walls, users) in VIEWERS.items():
            screens, lists = Crowd(MIN_BYTES), Crowd()
            _connect(server, screens, server.ask("screens", count=count, walls=walls)["screens"])
            _connect(server, lists, [_user(server, number) for number in range(users)])
            found = _follow(server, screens, count, commits)
            screens.close()
            lists.close()
            figures |= {f"{name}, {figure}": value for figure, value in found.items()}
    return {**figures, **compared(figures)}


def compared(figures: Figures) -> Figures:
    """Return how many times as much processor time the server needs as for one screen."""
    one, *others = VIEWERS
    least = figures[f"{one}, processor ms"]
    return {f"{name}, compared with one": figures[f"{name}, processor ms"] / least for name in others}


def _user(server: Console, number: int) -> tuple[str, str]:
    """Return the address of a list and the cookie of a new user."""
    cookie = server.ask("session", user=f"user{number}")["cookie"]
    return f"/clusters/bench/{LISTS[number % len(LISTS)]}", cookie


def _connect(server: Console, crowd: Crowd, pages: list[tuple[str, str]]) -> None:
    """Open the websockets of these pages, each with its own cookie. The same page is loaded only once."""
    addresses = dict[str, Address]()
    for page, cookie in pages:
        if page not in addresses:
            addresses[page] = live_address(server.port, page, cookie)
        asyncio.run(crowd.connect(1, server.port, addresses[page], cookie))


def _commits(server: Console, cluster: int) -> Iterator[float]:
    """Commit changes of other roles each time, and return the times."""
    for number in range(MACHINES // CHANGES):
        # Half of these roles end a live migration, which the last commit began, and the others begin one.
        yield float(server.ask("commit", cluster=cluster, changes=CHANGES, first=number * CHANGES // 2)["at"])


def _follow(server: Console, screens: Crowd, count: int, commits: Iterator[float]) -> Figures:
    """Measure the changes on so many screens."""
    took, used, began = list[float](), 0.0, time.monotonic()
    for number in range(WARM_UP + COMMITS):
        time.sleep(max(0.0, began + number / COMMITS_PER_SECOND - time.monotonic()))
        if number == WARM_UP:
            took, used = [], server.processor_seconds()
        already, at = len(screens.arrivals), next(commits)
        _wait(screens, already + count)
        took += [1000 * (arrival - at) for arrival in screens.arrivals[already:]]
    return {
        "processor ms": 1000 * (server.processor_seconds() - used) / COMMITS,
        "median ms": median(took),
        "p99 ms": quantiles(took, n=100, method="inclusive")[98],
    }


def _wait(screens: Crowd, arrived: int) -> None:
    """Wait until so many changes have arrived. Raises TimeoutError."""
    until = time.monotonic() + ARRIVE_WITHIN_SECONDS
    while len(screens.arrivals) < arrived:
        if time.monotonic() > until:
            raise TimeoutError(f"{arrived - len(screens.arrivals)} screens did not receive the change")
        time.sleep(PAUSE_SECONDS)


if __name__ == "__main__":
    title = f"{MACHINES:,} machines, {COMMITS_PER_SECOND} commits a second"
    report(title, arguments(str(__doc__)).parse_args(), measure, TARGETS)
