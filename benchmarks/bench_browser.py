"""Measures the processor time that a browser needs for an open page: without changes, and with regular changes."""

import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.console import Console
from benchmarks.support.browser import browser_seconds, chromium, open_page
from benchmarks.support.report import Figures, arguments, report

PAGE = "/clusters/bench/roles/"
SETTLE_SECONDS = 5
SECONDS = 10
PAUSE_SECONDS = 2
TARGETS = {"page without changes, % of a core": 2, "one change every two seconds, % of a core": 10}


def measure(checkout: Path) -> Figures:
    """Measure one page of 100 roles."""
    with Console(root=checkout) as server:
        cluster = server.ask("load", slug="bench", nodes=8, roles=100)["cluster"]
        session = server.ask("session")["cookie"].partition("=")[2]
        address = f"http://127.0.0.1:{server.port}"
        with chromium(address, session) as context:
            open_page(context, address + PAGE)
            time.sleep(SETTLE_SECONDS)
            commit = partial(server.ask, "commit", cluster=cluster, changes=1)
            return dict(zip(TARGETS, (_share(lambda: None), _share(commit)), strict=True))


def _share(change: Callable[[], object]) -> float:
    """Return the processor time of the browser while the change is repeated, in percent of a core."""
    began, used = time.monotonic(), browser_seconds()
    for _ in range(SECONDS // PAUSE_SECONDS):
        change()
        time.sleep(PAUSE_SECONDS)
    return 100 * (browser_seconds() - used) / (time.monotonic() - began)


if __name__ == "__main__":
    report("one open roles page, Chromium", arguments(str(__doc__)).parse_args(), measure, TARGETS)
