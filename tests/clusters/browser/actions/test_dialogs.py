import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.choosing import choose

pytestmark = pytest.mark.browser

LOW = (1366, 500)
SCROLLING = """() => [...document.querySelectorAll('#dialog, #dialog *')].filter((box) =>
  ['auto', 'scroll'].includes(getComputedStyle(box).overflowY) && box.scrollHeight > box.clientHeight)
  .map((box) => box.className)"""


def test_the_accessible_description_of_a_dialog_is_its_effect(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/MON-02")
    choose(page, "save")
    described = re.compile("The machine will be saved or paused, and stay unavailable Clients lose the connection")
    expect(page.locator("#dialog")).to_have_accessible_description(described)


def test_a_tall_dialog_has_one_scroll_bar(sign_in: Callable[..., Page]) -> None:
    page = sign_in(LOW)
    page.goto("/clusters/amsterdam/roles/MON-02")
    choose(page, "live-migrate")
    page.locator("#ask .node-choice").first.wait_for()
    assert page.evaluate(SCROLLING) == ["dialog-body"]


def test_a_poll_without_news_leaves_the_dialog_open(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/MON-02")
    choose(page, "save")
    page.locator("#dialog .confirm-answer").wait_for()
    page.route("**/no-news", lambda route: route.fulfill(status=204))
    page.evaluate("htmx.ajax('GET', '/no-news', {source: '#dialog-title', target: '#dialog-title'})")
    expect(page.locator("#dialog")).to_be_visible()
