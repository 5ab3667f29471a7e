"""A new screen is connected as an administrator does it for the first time, and disconnected again."""

from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.chromium import PATIENCE_MILLISECONDS
from tests.support.console_process import Console

pytestmark = pytest.mark.browser


@pytest.fixture
def screen(chromium: Browser, console: Console) -> Iterator[Page]:
    """The browser of a new screen, where nobody has signed in."""
    size = {"width": 1920, "height": 1080}
    context = chromium.new_context(base_url=console.address, viewport=size, screen=size)
    context.set_default_timeout(PATIENCE_MILLISECONDS)
    yield context.new_page()
    context.close()


def test_an_administrator_connects_and_disconnects_a_screen(screen: Page, sign_in: Callable[..., Page]) -> None:
    administrator = sign_in()
    screen.goto("/wall/")
    code = screen.locator(".code").inner_text().replace("\n", "")
    administrator.get_by_role("link", name="Show on a wall").click()
    administrator.goto("/walls/?new")  # without any wall, the page already shows this form
    administrator.get_by_label("Name", exact=True).fill("Front office")
    administrator.get_by_role("button", name="Save the wall").click()
    administrator.wait_for_load_state()  # otherwise, its scripts may miss the code

    administrator.get_by_label("Code on the display").press_sequentially(code)
    expect(administrator.locator("#found")).to_contain_text("Chrome on Linux, 1920 × 1080")
    administrator.locator("#approval select").select_option("Front office")
    administrator.get_by_label("Name of the display").fill("Front office, left")
    administrator.get_by_role("button", name="Approve the display").click()
    administrator.wait_for_load_state()
    expect(screen.locator("#wall-age")).to_contain_text("Live")
    expect(screen.locator(".wall-name")).to_have_text("Front office")

    administrator.get_by_role("button", name="Revoke the access of Front office, left").click()
    administrator.get_by_role("button", name="Revoke the access", exact=True).click()
    expect(screen.locator(".revoked")).to_have_text("This display was disconnected by an administrator.")
    expect(screen.locator(".code")).not_to_have_text(code)


def test_a_new_screen_shows_no_code_without_a_connection(screen: Page) -> None:
    screen.goto("/wall/")
    code = screen.locator(".code").inner_text().replace("\n", "")
    screen.context.set_offline(True)
    expect(screen.locator("#lost")).to_contain_text("NO CONNECTION since")
    expect(screen.locator(".code")).to_have_count(0)
    screen.context.set_offline(False)
    expect(screen.locator(".code")).to_have_text(code)
    expect(screen.locator("#lost")).to_be_hidden()


@pytest.mark.thorough
def test_the_preview_follows_screen_and_distance(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/walls/?new")
    for inches, metres, figures in (("43", "5", "67 pixels high"), ("75", "3", "23 pixels high")):
        page.get_by_label("Display size").select_option(inches)
        page.get_by_label("Distance").select_option(metres)
        expect(page.locator("#preview-text")).to_contain_text(figures)
