"""The selected row of a list stays in sight."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.fixtures.browser import NARROW

pytestmark = pytest.mark.browser

LIST = "/clusters/amsterdam/roles/"
IS_IN_SIGHT = """row => {
  const box = row.getBoundingClientRect(),
    list = document.getElementById('list-body').getBoundingClientRect(),
    details = document.getElementById('details'),
    end = getComputedStyle(details).position === 'fixed' ? details.getBoundingClientRect().top : list.bottom;
  return box.top >= 0 && box.bottom <= end + 1;
}"""


@pytest.mark.thorough
def test_the_selected_row_stays_in_sight_when_the_details_become_higher(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(LIST)
    rows = page.locator("#rows > .row")
    last = page.evaluate(f"[...document.querySelectorAll('#rows > .row')].findLastIndex({IS_IN_SIGHT})")
    rows.nth(last).click()
    expect(page.locator("#details h2")).to_be_visible()
    page.locator('[data-split="det-h"]').focus()
    for _ in range(8):
        page.keyboard.press("ArrowUp")
    page.wait_for_function(f"({IS_IN_SIGHT})(document.querySelector('#rows > [aria-selected=true]'))")


def test_the_details_on_a_phone_do_not_cover_the_selected_row(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    page.goto("/clusters/amsterdam/disks/")
    page.locator("#rows > .row").last.click()
    expect(page.locator("#details h2")).to_be_visible()
    page.wait_for_function(f"({IS_IN_SIGHT})(document.querySelector('#rows > [aria-selected=true]'))")
