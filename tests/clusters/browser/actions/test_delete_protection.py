"""A second browser sees delete protection appear and end, in the details and in the actions."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

ROLE = "/clusters/amsterdam/roles/MON-02"


def test_the_protection_is_shown_live(sign_in):
    page, other = sign_in(), sign_in()
    for browser in (page, other):
        browser.goto(ROLE)
    page.locator("#act-remove").click()
    page.locator("#menu-item-protect").click()
    page.locator("#dialog [name=reason]").fill("monitoring")
    assert not Axe().run(page).response["violations"]
    page.get_by_role("button", name="Switch on protection").click()
    expect(other.locator("#details")).to_contain_text("Reason: monitoring")
    other.locator("#act-remove").click()
    expect(other.locator("#menu")).to_contain_text("admin has protected MON-02 from deletion.")
    other.locator("#menu-item-unprotect").click()
    other.get_by_role("button", name="Switch off protection").click()
    expect(page.locator("#details")).not_to_contain_text("Protected from deletion")
