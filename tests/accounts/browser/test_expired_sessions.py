"""Users whose session has ended are told so in the page, and return to it after signing in."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.choosing import choose
from tests.support.console_process import Console

pytestmark = pytest.mark.browser

ROLE = "/clusters/amsterdam/roles/MON-02"


def sign_out(page: Page) -> None:
    """As the end of a session looks from the browser, on a page that is connected. Otherwise, its websocket would be
    refused, and the page would disable its actions."""
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    page.context.clear_cookies(name="sessionid")


@pytest.mark.thorough
def test_a_dialog_of_an_expired_session_leads_to_the_sign_in_page_and_back(
    sign_in: Callable[..., Page], console: Console
) -> None:
    page = sign_in()
    page.goto(ROLE)
    sign_out(page)
    choose(page, "set-priority")
    expect(page.locator("#dialog")).to_contain_text("You were signed out")
    page.locator("#dialog").get_by_role("link", name="Sign in").click()
    page.fill("input[name=username]", "admin")
    page.fill("input[name=password]", console.password)
    page.press("input[name=password]", "Enter")
    page.wait_for_url(f"**{ROLE}")


def test_filtering_a_list_in_an_expired_session_leads_to_the_sign_in_page(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/")
    sign_out(page)
    page.locator("input[data-filter]").press_sequentially("mon")
    page.wait_for_url("**/accounts/login/?next=/clusters/amsterdam/roles/**")


@pytest.mark.thorough
def test_too_many_wrong_passwords_show_the_waiting_time(console: Console, sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.locator("[popovertarget=person]").click()
    page.get_by_role("button", name="Sign out").click()
    for _ in range(6):
        page.fill("input[name=username]", "mallory")
        page.fill("input[name=password]", "a guess")
        with page.expect_navigation():  # the page that is left is loaded, too
            page.press("input[name=password]", "Enter")
    expect(page.get_by_role("alert")).to_contain_text("Too many wrong passwords. Try again in")
