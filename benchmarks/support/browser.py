"""Opens pages in headless Chromium, and records when they show which state of their clusters."""

import os
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from playwright.sync_api import BrowserContext, Page, sync_playwright

from benchmarks.support.server import processor_seconds

RECORD_POSITIONS = """
window.positions = [];
new MutationObserver(() => {
  const position = document.getElementById('at')?.dataset.position;
  if (position && position !== positions.at(-1)?.[1]) positions.push([Date.now() / 1000, position]);
}).observe(document, { subtree: true, childList: true, attributes: true, attributeFilter: ['data-position'] });
"""
"""`#at` is the last element of each message from the server, so the rest of the page is current when it changes."""
HAS_REACHED = """([cluster, seq]) =>
  document.getElementById('at').dataset.position.split(' ').map((mark) => mark.split(':'))
    .some((mark) => mark[0] == cluster && mark[2] >= seq)"""
WAIT_MILLISECONDS = 600_000


@contextmanager
def chromium(address: str, session: str, **options: Any) -> Iterator[BrowserContext]:
    """Start the browser, signed in to the console at this address with the key of a session."""
    program = shutil.which("chromium")
    if program is None:
        raise SystemExit("Chromium is missing. .ci/packages installs it.")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=program,
            args=["--no-sandbox", "--disable-dev-shm-usage"],
            ignore_default_args=["--disable-back-forward-cache"],
        )
        try:
            context = browser.new_context(**options)
            context.add_cookies([{"name": "sessionid", "value": session, "url": address}])
            context.add_init_script(RECORD_POSITIONS)
            yield context
        finally:
            browser.close()


def open_page(context: BrowserContext, address: str) -> Page:
    """Open a page, and wait until it is connected."""
    page = context.new_page()
    page.goto(address, timeout=WAIT_MILLISECONDS)
    page.wait_for_selector('[data-live-word]:text("Live")', timeout=WAIT_MILLISECONDS)
    return page


def page_delays(page: Page, cluster: int, commits: Sequence[tuple[float, int]]) -> list[float]:
    """Wait until the page shows all commits, given as (time, sequence number). Return the delays in milliseconds."""
    page.wait_for_function(HAS_REACHED, arg=[cluster, commits[-1][1]], timeout=WAIT_MILLISECONDS)
    recorded: list[tuple[float, str]] = page.evaluate("window.positions")
    return delays(commits, [(at, _position(text, cluster)) for at, text in recorded])


def delays(commits: Sequence[tuple[float, int]], shown: Sequence[tuple[float, int]]) -> list[float]:
    """Return how many milliseconds after each commit the page showed it or a later one."""
    return [1000 * max(0.0, next(moment for moment, reached in shown if reached >= seq) - at) for at, seq in commits]


def _position(text: str, cluster: int) -> int:
    """Return the sequence number of the cluster in the position of a page, such as "7:a9f3:1042 8:…"."""
    return next(int(mark.split(":")[2]) for mark in text.split() if mark.startswith(f"{cluster}:"))


def browser_seconds() -> float:
    """Return the processor time of all processes of the browser that this program started."""
    parents, names = dict[int, int](), dict[int, str]()
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(FileNotFoundError, ProcessLookupError):
            head, _, rest = file.read_text(encoding="utf-8", errors="replace").rpartition(")")
            pid = int(file.parent.name)
            parents[pid], names[pid] = int(rest.split()[1]), head.partition("(")[2]
    return sum(
        processor_seconds(pid) for pid, name in names.items() if name.startswith("chrom") and _is_ours(pid, parents)
    )


def _is_ours(pid: int, parents: Mapping[int, int]) -> bool:
    while pid in parents and pid != os.getpid():
        pid = parents[pid]
    return pid == os.getpid()
