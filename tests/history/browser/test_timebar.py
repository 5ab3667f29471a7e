"""The time bar in a browser: steps, keys, dragging and playing change the page in place, and its address with it."""

import re
import uuid
from collections.abc import Iterator
from datetime import datetime
from urllib.parse import parse_qs, urlsplit
from zoneinfo import ZoneInfo

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.browser

CLUSTER, NODE = "/clusters/amsterdam/", "AMS-HV06"
BROWSER_ZONE = "Asia/Kolkata"
SHOWS_LONG_TEXT = """caption => {
  caption.lastElementChild.textContent = 'A long cause of this change. '.repeat(6);
  return caption.scrollWidth <= caption.clientWidth && caption.scrollHeight <= caption.clientHeight + 1;
}"""


@pytest.fixture
def console(tmp_path) -> Iterator[Console]:
    """A console of its own, because a failed node loses the roles that other tests expect there."""
    with Console(tmp_path).prepare().serve() as serving:
        yield serving


def shown(page: Page) -> str:
    """Return the moment of the page, which its address must contain."""
    address, moment = page.evaluate("[location.href, document.body.dataset.moment]")
    assert parse_qs(urlsplit(address).query)["at"] == [moment.replace("+00:00", "Z")]
    return moment


def press(page: Page, key: str) -> str:
    """Press a key that leads to another moment, and return that moment."""
    before = shown(page)
    page.keyboard.press(key)
    expect(page.locator("body")).not_to_have_attribute("data-moment", before)
    return shown(page)


@pytest.mark.thorough
def test_an_incident_is_opened_stepped_through_dragged_and_played(console, sign_in):
    page = sign_in()
    page.context.new_cdp_session(page).send("Emulation.setTimezoneOverride", {"timezoneId": BROWSER_ZONE})
    visitor = Visitor(console, "admin", console.password)
    visitor.confirm(f"{CLUSTER}do/break-power?kind=node", key=NODE, token=uuid.uuid4().hex)
    page.goto("/incidents/")
    page.locator(".incident-row", has_text=NODE).locator("a.to-moment").click()
    expect(page.locator("#time-seek")).to_be_visible()
    page.goto(page.url.replace("view=board", "view=list"))
    row = page.locator(f'#rows > [data-id="{NODE}"]')
    expect(row).to_contain_text("Down")
    page.evaluate("window.isSamePage = true")
    failed, slider = shown(page), page.locator("#time-seek")

    slider.focus()
    assert press(page, "ArrowLeft") < failed
    expect(row).not_to_contain_text("Down")
    own_time = datetime.fromisoformat(shown(page)).astimezone(ZoneInfo(BROWSER_ZONE))
    expect(page.locator("#past-band b")).to_contain_text(f"{own_time:%H:%M:%S}")
    expect(page.locator("#browser-time")).to_be_hidden()
    assert press(page, "PageDown") == failed
    expect(slider).to_have_attribute("aria-valuetext", re.compile(f"{NODE} is down"))
    page.keyboard.press("+")
    expect(page.locator("#timebar [aria-current]")).to_have_text("1 min")
    assert not Axe().run(page).response["violations"]
    caption = page.locator("#time-caption")
    assert caption.evaluate(SHOWS_LONG_TEXT)

    box = slider.bounding_box()
    page.mouse.click(box["x"] + 12, box["y"] + 50)
    expect(row).not_to_contain_text("Down")
    assert shown(page) < failed

    page.select_option("#time-speed", "100")
    page.click("#time-play")
    expect(page.locator("#time-said")).to_have_text(f"{NODE} is down")
    expect(page.locator("#time-play")).to_have_text("Play", use_inner_text=True)
    assert shown(page) == failed
    assert page.evaluate("window.isSamePage")

    slider.focus()
    page.keyboard.press("End")
    expect(page.locator("#timebar")).to_have_count(0)
