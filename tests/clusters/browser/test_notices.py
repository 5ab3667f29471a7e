"""The notification counter shows new incidents until the user opens the notifications, or acknowledges them."""

import uuid
from collections.abc import Callable, Iterator

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

from tests.fixtures.browser import NARROW
from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.browser

MAX_LATE_INCIDENTS = 20
WITNESS = "#notices li:has-text('The witness does not respond')"


@pytest.fixture
def fail_witness(console: Console) -> Iterator[Callable[[], None]]:
    """Let the witness fail until the end of the test."""
    visitor = Visitor(console, "admin", console.password)

    def request(action: str) -> None:
        visitor.confirm(f"/clusters/amsterdam/do/{action}?kind=cluster", key="self", token=uuid.uuid4().hex)

    yield lambda: request("break-witness")
    request("heal-all")


@pytest.mark.thorough
def test_a_new_incident_is_counted_until_it_is_seen(
    sign_in: Callable[..., Page], fail_witness: Callable[[], None]
) -> None:
    page, other = sign_in(), sign_in(NARROW)
    page.goto("/clusters/amsterdam/nodes/")
    _read_notifications(page)
    fail_witness()
    notice = page.locator(WITNESS)
    expect(page.locator("[data-bell-count]")).to_be_visible()
    expect(page.locator("#announcements")).not_to_be_empty()
    page.locator("[data-bell]").click()
    expect(notice).to_have_class("new")
    assert not Axe().run(page).response["violations"]
    page.keyboard.press("Escape")
    expect(notice).not_to_have_class("new")
    page.reload()
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    expect(notice).not_to_have_class("new")
    expect(other.locator("[data-bell-count]")).to_be_visible()
    _follow_links_of_the_problem(page)
    page.locator("[data-bell]").click()
    notice.get_by_role("button").click()
    expect(notice).to_have_count(0)
    expect(other.locator(WITNESS)).to_have_count(0)


def _follow_links_of_the_problem(page: Page) -> None:
    """Follow its link on the start page, and that in the notifications."""
    page.goto("/")
    link = page.locator("#main .cluster-cause a").first
    with page.expect_navigation(url=f"**{link.get_attribute('href')}"):
        link.click()
    page.locator("[data-bell]").click()
    with page.expect_navigation(url="**/incidents/**"):
        page.locator(WITNESS).get_by_role("link").click()


def _read_notifications(page: Page) -> None:
    """Open the notifications and close them again. Repeat this if earlier tests cause another incident."""
    for _ in range(MAX_LATE_INCIDENTS):
        page.locator("[data-bell]").click()
        page.locator("#notices:popover-open").wait_for()
        page.keyboard.press("Escape")
        page.locator("#notices:popover-open").wait_for(state="detached")
        if page.locator("[data-bell-count]").is_hidden():
            return
    pytest.fail("the counter stays visible after the notifications were opened")


def test_a_notice_is_announced_as_it_is_when_its_turn_comes(sign_in):
    page = sign_in()
    page.evaluate("""() => {
        const list = document.createElement('section');
        list.id = 'notices-test';
        list.innerHTML = '<li data-notice="incident" data-number="9e15"><b>vm1 is not running</b></li>';
        document.getElementById('notices').append(list);
        clusterConsole.announce('An earlier sentence');
        list.dispatchEvent(new Event('htmx:oobAfterSwap', { bubbles: true }));
        list.querySelector('b').textContent = 'vm1 was restarted';
    }""")
    expect(page.locator("#announcements")).to_have_text("vm1 was restarted")
