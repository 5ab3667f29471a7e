"""A status wall stays open for hours while clusters fail, the server restarts and the connection is lost."""

import os
import time
from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.soak.failing_cluster import SPEED, FailingCluster
from tests.soak.memory import Recorder, memory_of_page
from tests.soak.outages import Outages
from tests.support.console_process import Console, Visitor

MINUTES = float(os.environ.get("SOAK_MINUTES", "120"))
SEED = int(os.environ.get("SOAK_SEED", str(Random().randrange(10**6))))
REQUEST_SECONDS, RECORD_SECONDS, OUTAGE_SECONDS = 15, 60, 180
LOOK_MILLISECONDS = 500
COMPARE_SECONDS = 120
SCREEN = {"width": 1920, "height": 1080}
SHOWN = ("all_clusters", "shows_problems", "shows_roles", "shows_capacity", "shows_moves")
WALL = {
    "name": "Room",
    "language": "en",
    "time_zone": "UTC",
    "inches": "55",
    "metres": "5",
    **dict.fromkeys(SHOWN, "on"),
}
ADDRESS = "/wall/room/"
PICTURE = """[...document.querySelectorAll('#wall-answer .says, #wall-map, #wall-lines b, #wall-drawing .caption')]
  .map(part => part.matches('.says') ? part.textContent : part.outerHTML).join('\\n')"""
"""The order of the tiles on a node depends on how long the page has been open."""
# A page that has been open for long has optimized code and the last frames in its memory.
MAX_MORE_HEAP_KB, MAX_MORE_NODES, MAX_MORE_LISTENERS = 1500, 500, 5
MAX_SERVER_GROWTH = 1.1

pytestmark = [pytest.mark.soak, pytest.mark.timeout(60 * MINUTES + 1800)]


def test_a_wall_stays_correct_and_needs_no_more_memory(chromium: Browser, tmp_path: Path) -> None:
    print(f"SOAK_SEED={SEED}")
    chance = Random(SEED)
    with Console(tmp_path).prepare() as console:
        cluster = FailingCluster(console, chance)
        visitor = Visitor(console.serve(), "admin", console.password)
        page = chromium.new_context(base_url=console.address, viewport=SCREEN).new_page()
        outages = Outages(console, page, chance)
        connect_screen(page, visitor)
        page.evaluate("window.untouched = true")
        cluster.set_speed(visitor, SPEED)
        recorder, half = Recorder(page, console), time.monotonic() + 30 * MINUTES
        jobs = {
            REQUEST_SECONDS: lambda: cluster.change(visitor),
            RECORD_SECONDS: recorder.record,
            # In the second half the server keeps running, because it must not grow either.
            OUTAGE_SECONDS: lambda: outages.cause(may_stop_server=time.monotonic() < half),
        }
        run(page, jobs)
        cluster.fail(visitor)
        expect(page.locator("#wall-answer")).not_to_have_attribute("data-cause", "")
        cluster.set_speed(visitor, "0")
        check_page(page, console)
        assert recorder.server_growth() < MAX_SERVER_GROWTH


def connect_screen(page: Page, visitor: Visitor) -> None:
    """Open the wall on a new screen: it shows a code, which an administrator enters."""
    visitor.post("/walls/save/", **WALL)
    page.goto("/wall/")
    code = page.locator("#code .code").inner_text()
    visitor.post("/walls/approve/", code=code, wall="room", name="Door")
    page.wait_for_url(f"**{ADDRESS}")
    expect(page.locator("#wall-age")).to_contain_text("Live")


def run(page: Page, jobs: dict[int, Callable[[], None]]) -> None:
    """Do each job whenever its interval has passed."""
    began = time.monotonic()
    due = {interval: began + interval for interval in jobs}
    while time.monotonic() < began + 60 * MINUTES:
        page.wait_for_timeout(LOOK_MILLISECONDS)
        for interval, job in jobs.items():
            if time.monotonic() >= due[interval]:
                job()
                due[interval] = time.monotonic() + interval


def check_page(page: Page, console: Console) -> None:
    """Compare the page with the same wall in a new browser: its picture, and its memory."""
    assert page.evaluate("window.untouched"), "the page was loaded again"
    key = page.context.storage_state()
    new = page.context.browser.new_context(base_url=console.address, viewport=SCREEN, storage_state=key).new_page()
    new.goto(ADDRESS)
    expect(new.locator("#wall-age")).to_contain_text("Live")
    until = time.monotonic() + COMPARE_SECONDS
    while page.evaluate(PICTURE) != new.evaluate(PICTURE) and time.monotonic() < until:
        page.wait_for_timeout(LOOK_MILLISECONDS)
    assert page.evaluate(PICTURE) == new.evaluate(PICTURE)
    old_memory, new_memory = memory_of_page(page), memory_of_page(new)
    print(f"old page: {old_memory}\nnew page: {new_memory}")
    assert old_memory.heap_kb < new_memory.heap_kb + MAX_MORE_HEAP_KB
    assert old_memory.nodes < new_memory.nodes + MAX_MORE_NODES
    assert old_memory.listeners < new_memory.listeners + MAX_MORE_LISTENERS
