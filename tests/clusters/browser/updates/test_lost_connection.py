"""Statements about the cluster become unknown when the connection of the page is lost."""

import re
import time
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.fixtures.browser import IGNORE_UPDATES
from tests.support.interrupted_connection import Connection

pytestmark = pytest.mark.browser

NODE = "AMS-HV03"
PATIENCE_SECONDS = 120  # only a failing test waits so long


@pytest.fixture
def fast_clock(sign_in: Callable[..., Page], resumed: Callable[[str, str], None]) -> Iterator[None]:
    """Set the clock of the cluster to a hundred times the normal speed, so that a drain ends soon."""
    page = sign_in()
    page.goto("/clusters/amsterdam/break/")
    page.get_by_role("button", name="100×").click()
    expect(page.get_by_role("button", name="100×")).to_have_attribute("aria-pressed", "true")
    resumed("amsterdam", NODE)
    yield
    page.get_by_role("button", name="1×", exact=True).click()
    expect(page.get_by_role("button", name="1×", exact=True)).to_have_attribute("aria-pressed", "true")


@pytest.mark.thorough
@pytest.mark.usefixtures("fast_clock")
def test_whether_a_node_is_safe_to_reboot_is_unknown_without_a_connection(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    connection = Connection(page)
    page.goto(f"/clusters/amsterdam/plan/pause-drain?kind=node&key={NODE}")
    page.locator(".action-bar .btn.primary").click()
    safe, banner = page.get_by_text("SAFE TO REBOOT", exact=True), page.locator(".banner")
    expect(safe).to_be_visible()
    good = _colour(page, ".banner .large-word")
    connection.interrupt()
    expect(safe).to_be_hidden()
    expect(banner).to_contain_text(re.compile(r"Unknown – was safe to reboot at \d\d:\d\d:\d\d"))
    assert _colour(page, ".banner .large-word") not in (good, _colour(page, ".banner .btn.primary"))
    assert _colour(page, ".strip .tone-good") == _colour(page, ".strip li")
    connection.restore()
    expect(safe).to_be_visible()


@pytest.mark.thorough
@pytest.mark.parametrize("path", [f"plan/pause-drain?kind=node&key={NODE}", f"lost/{NODE}"])
def test_a_forecast_disappears_when_the_connection_is_lost(sign_in: Callable[..., Page], path: str) -> None:
    page = sign_in()
    connection = Connection(page)
    page.goto(f"/clusters/amsterdam/{path}")
    answer = page.locator(".forecast-panel .confirm-answer:not(.uncertain)")
    expect(answer).to_be_visible()
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    assert "Unknown" not in answer.inner_text()
    connection.interrupt()
    expect(answer.locator(".expired")).to_be_visible()
    expect(answer).to_contain_text(re.compile(r"Unknown since \d\d:\d\d:\d\d"))


def test_a_page_is_old_but_keeps_its_connection_while_the_console_waits(sign_in):
    page, sockets = sign_in(), []
    page.clock.install()
    page.route_web_socket("**/live/**", lambda socket: sockets.append(socket))
    page.goto("/clusters/amsterdam/")
    _wait_for_sockets(page, sockets, 1)
    heartbeat = page.evaluate("document.getElementById('at').outerHTML")

    def send(text):
        sockets[0].send(text)
        page.evaluate("0")  # messages reach the page in order with this

    send(heartbeat)
    for _ in range(8):
        page.clock.run_for(5_000)
        send("waiting")
    expect(page.locator("#band")).to_contain_text("Not connected since")
    send(heartbeat)
    expect(page.locator("body")).not_to_have_class(re.compile("stale"))
    assert len(sockets) == 1
    page.clock.run_for(25_000)
    _wait_for_sockets(page, sockets, 2)  # without any message, it connects again


def _wait_for_sockets(page: Page, sockets: list, count: int) -> None:
    end = time.monotonic() + PATIENCE_SECONDS
    while len(sockets) < count:
        assert time.monotonic() < end, f"the page has opened {len(sockets)} of {count} websockets"
        page.wait_for_timeout(50)


def _colour(page: Page, selector: str) -> str:
    return str(page.locator(selector).first.evaluate("element => getComputedStyle(element).color"))


def test_the_age_of_the_data_is_never_overstated(sign_in: Callable[..., Page]) -> None:
    """The cluster is observed every second, but the page receives the time of an observation only every ten."""
    page = sign_in()
    page.goto("/clusters/amsterdam/")
    age = page.locator("#strip time[data-seen-of]")
    expect(age).to_have_text("< 20 s")
    page.evaluate(IGNORE_UPDATES)
    page.evaluate("""() => {
      const age = document.querySelector('#strip time[data-seen-of]');
      age.setAttribute('datetime', new Date(Date.now() - 90000).toISOString());
      window.clusterConsole.writeTimes(age.parentNode);
    }""")
    expect(age).to_have_text("1 min")
