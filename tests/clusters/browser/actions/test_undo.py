from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.fixtures.browser import NARROW
from tests.support.browser.choosing import choose
from tests.support.chromium import SHOW_OPERATIONS
from tests.support.delayed_responses import DelayedResponse

pytestmark = pytest.mark.browser

ROLE = "/clusters/amsterdam/roles/MON-02"
PRIORITY = "dt:text-is('Priority') + dd"


def change_priority(page: Page) -> None:
    """Give the shown role another priority than it has, because a change without effect cannot be undone."""
    choose(page, "set-priority")
    page.locator("#dialog .choice:has(input:not(:checked))").first.click()
    page.locator("#ask button.primary").click()


def test_a_changed_priority_can_be_undone(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.evaluate(SHOW_OPERATIONS)
    page.goto(ROLE)
    before = page.locator(PRIORITY).inner_text()
    change_priority(page)
    page.locator('[data-ops="done"]').click()
    undo = page.locator("#operations").get_by_role("button", name="Undo: Change properties, MON-02")
    expect(undo).to_be_visible()
    priority = page.locator(PRIORITY)
    expect(priority).not_to_have_text(before)
    undo.click()
    expect(page.locator("#operations")).to_be_focused()
    expect(page.locator("#announcements")).to_contain_text("Change properties of MON-02: Done.")
    expect(page.locator("#operations .requested-by[title^='Undo:']")).to_be_visible()
    expect(priority).to_have_text(before)


def test_the_list_of_operations_offers_undo_until_the_object_has_a_newer_operation(
    sign_in: Callable[..., Page],
) -> None:
    page = sign_in()
    page.evaluate(SHOW_OPERATIONS)
    page.goto("/clusters/amsterdam/roles/VDI-08")
    change_priority(page)
    page.locator('[data-ops="done"]').click()
    expect(page.locator("#operations").get_by_role("button", name="Undo: Change properties, VDI-08")).to_be_visible()
    page.goto("/clusters/amsterdam/operations/")
    page.locator("#rows > .row", has_text="VDI-08").first.click()
    undo = page.locator("#act-undo")
    undo.click()
    expect(undo).to_contain_text("This object has a newer operation.")
    expect(undo).to_be_disabled()


@pytest.mark.thorough
def test_the_focus_stays_in_the_operations_when_the_undo_button_disappears(sign_in: Callable[..., Page]) -> None:
    """An update removes the button before the response to its request arrives."""
    page = sign_in()
    page.evaluate(SHOW_OPERATIONS)
    page.goto("/clusters/amsterdam/roles/PRINT-01")
    change_priority(page)
    page.locator('[data-ops="done"]').click()
    response = DelayedResponse(page, "**/undo/**")
    button = page.get_by_role("button", name="Undo: Change properties, PRINT-01")
    # Not by its name: the new operation, which undoes this one, gets the same button.
    operation = page.locator("#operations .operation", has=button).get_attribute("id")
    undo = page.locator(f"#{operation} button")
    undo.click()
    response.wait_for_request()
    expect(undo).to_have_count(0)
    expect(page.locator("#operations")).to_be_focused()


@pytest.mark.thorough
def test_the_focus_stays_in_the_closed_pane_after_undo_by_keyboard(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/VDI-07")
    change_priority(page)
    expect(page.locator(".undo-last")).to_contain_text("VDI-07")
    page.locator(".undo-last").press("Enter")
    expect(page.locator("[data-tray]")).to_be_focused()


@pytest.mark.thorough
def test_a_phone_shows_what_the_button_undoes(sign_in: Callable[..., Page]) -> None:
    page = sign_in(language="nl")
    page.goto("/clusters/amsterdam/roles/WEB-PROD-03")
    change_priority(page)
    label = page.locator(".undo-last span")
    expect(label).to_contain_text("WEB-PROD-03")
    page.set_viewport_size({"width": NARROW[0], "height": NARROW[1]})
    expect(label).to_be_visible()
    assert label.evaluate("text => text.scrollWidth <= text.clientWidth && text.scrollHeight <= text.clientHeight")
