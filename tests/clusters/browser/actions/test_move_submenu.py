"""The submenu of moves: with the mouse, the keyboard and on a touch screen."""

from collections.abc import Callable

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

from tests.fixtures.browser import NARROW

pytestmark = pytest.mark.browser

ROLES = "/clusters/amsterdam/roles/?q=DC-PROD-02"


def test_the_submenu_can_be_used_with_arrow_keys(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLES)
    page.locator("#rows > .row").first.click()
    page.keyboard.press("Shift+F10")
    expect(page.locator("#menu [role=menuitem]").first).to_be_focused()
    for _ in range(30):
        if page.evaluate("document.activeElement.id") == "menu-item-moves":
            break
        page.keyboard.press("ArrowDown")
    page.keyboard.press("ArrowRight")
    expect(page.locator("#menu-item-live-migrate")).to_be_focused()
    assert not Axe().run(page).response["violations"]
    page.keyboard.press("ArrowLeft")
    expect(page.locator("#menu-item-moves")).to_be_focused()
    expect(page.locator("#submenu")).to_be_hidden()
    page.keyboard.press("Enter")
    expect(page.locator("#menu-item-live-migrate")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.locator("#dialog [name=kind-of-move]:checked")).to_have_value("live-migrate")
    expect(page.locator("#menu")).to_be_hidden()


@pytest.mark.thorough
def test_the_submenu_can_be_used_on_a_touch_screen(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    page.goto("/clusters/amsterdam/roles/DC-PROD-02")
    page.locator("#main [data-acts]").first.click()
    page.locator("#menu-item-moves").click()
    expect(page.locator("#menu-item-live-migrate")).to_be_visible()
    assert not Axe().run(page).response["violations"]
    page.locator("#submenu [data-back]").click()
    page.locator("#menu-item-moves").click()
    page.locator("#menu-item-live-migrate").click()
    expect(page.locator("#dialog .node-choice:has(:checked)")).to_be_visible()


@pytest.mark.thorough
def test_closing_a_dialog_from_the_menu_returns_the_focus_to_the_row(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLES)
    row = page.locator("#rows > .row").first
    row.click(button="right")
    page.locator("#menu-item-power").click()
    page.locator("#menu-item-shut-down").click()
    expect(page.locator("#dialog")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("#dialog")).to_be_hidden()
    expect(row).to_be_focused()
