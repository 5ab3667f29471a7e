"""Two users with two browsers see each other's changes, also after a restart of the server."""

import time
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.support.browser.choosing import choose
from tests.support.console_process import Console

pytestmark = pytest.mark.browser

NODES = "/clusters/utrecht/nodes/?view=list"
NODE = "UTR-HV02"
OUTAGE_SECONDS = 20
MAX_RECOVERY_SECONDS = 3


@pytest.fixture
def port(console: Console) -> Iterator[int]:
    """The port of the console. After the test, the console is started again there, because other tests use it."""
    port = console.port
    yield port
    if console.server is None:
        console.serve(port)


@pytest.fixture
def pages(sign_in: Callable[..., Page], resumed: Callable[[str, str], None]) -> tuple[Page, Page]:
    """Two browsers with the same list of nodes. The node is resumed after the test."""
    first, second = sign_in(), sign_in(scheme="dark")
    for page in (first, second):
        page.goto(NODES)
        expect(page.locator("[data-live-word]")).to_have_text("Live")
    resumed("utrecht", NODE)
    return first, second


def test_an_action_in_one_browser_is_shown_in_the_other(pages: tuple[Page, Page]) -> None:
    first, second = pages
    second.evaluate("window.untouched = true")
    _run_action(first, "pause")
    for page in pages:
        expect(_row(page)).to_contain_text("Paused")
    assert second.evaluate("window.untouched")


@pytest.mark.thorough
def test_both_browsers_are_updated_after_a_restart_of_the_server(
    pages: tuple[Page, Page], console: Console, port: int
) -> None:
    first, second = pages
    _run_action(first, "pause")
    expect(_row(second)).to_contain_text("Paused")
    console.kill()
    left = time.monotonic()
    for page in pages:
        expect(page.locator("#band")).to_contain_text("Not connected since")
    second.wait_for_timeout(max(0.0, left + OUTAGE_SECONDS - time.monotonic()) * 1000)
    console.serve(port)
    returned = time.monotonic()
    first_load = _load_seconds(first)  # a server that has just started answers late
    for page in pages:
        expect(page.locator("[data-live-word]")).to_have_text("Live")
    took = time.monotonic() - returned
    # Each page is loaded again, which takes as long as on this computer now.
    assert took < MAX_RECOVERY_SECONDS + first_load + len(pages) * _load_seconds(first)
    for page in pages:
        expect(_row(page)).to_contain_text("Paused")


def _load_seconds(page: Page) -> float:
    """Return how long the server needs for a page."""
    began = time.monotonic()
    page.request.get(NODES)
    return time.monotonic() - began


def _row(page: Page) -> Locator:
    return page.locator(f'#rows [data-name="{NODE}"]')


def _run_action(page: Page, action: str) -> None:
    """Select the node, start an action, and confirm it."""
    _row(page).click()
    choose(page, action)
    page.locator("#ask button.primary").click()
