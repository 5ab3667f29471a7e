"""Passkeys with Chromium's virtual authenticator, and codes, against a real console."""

from collections.abc import Callable, Iterator

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect

from tests.accounts.factors.steps import PASSWORD, code
from tests.fixtures.browser import APPEARANCES
from tests.support.chromium import CLICK_AT_ONCE, PATIENCE_MILLISECONDS
from tests.support.console_process import Console

pytestmark = pytest.mark.browser

DEVICE = {
    "protocol": "ctap2",
    "transport": "internal",
    "hasResidentKey": True,
    "hasUserVerification": True,
    "isUserVerified": True,
}
MAKE_OLD = """
from django.contrib.sessions.backends.db import SessionStore
session = SessionStore({key!r})
session["proved_at"] -= 3600
session.save()
"""


def run(console: Console, statements: str) -> None:
    console.manage("shell", "--command", statements)


@pytest.fixture
def open_page(chromium: Browser, console: Console) -> Iterator[Callable[..., Page]]:
    """Open a browser with an authenticator, for a superuser whom other tests do not use."""
    run(console, f"User.objects.create_superuser('erin', password={PASSWORD!r})")
    pages: list[Page] = []
    errors: list[str] = []

    def open_browser(size: tuple[int, int] = (1440, 900), scheme: str = "light", language: str = "en") -> Page:
        page = chromium.new_page(
            base_url=f"http://localhost:{console.port}",
            viewport={"width": size[0], "height": size[1]},
            color_scheme=scheme,
            locale=language,
        )
        pages.append(page)
        page.set_default_timeout(PATIENCE_MILLISECONDS)
        page.add_init_script(CLICK_AT_ONCE)
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.on("console", lambda message: errors.append(message.text) if "Policy" in message.text else None)
        protocol = page.context.new_cdp_session(page)
        protocol.send("WebAuthn.enable")
        protocol.send("WebAuthn.addVirtualAuthenticator", {"options": DEVICE})
        return page

    yield open_browser
    for page in pages:
        page.close()
    run(console, "User.objects.filter(username='erin').delete()")
    assert not errors


def enter_password(page: Page, wanted: str) -> None:
    page.context.clear_cookies()
    page.goto(wanted)
    page.fill("[name=username]", "erin")
    page.fill("[name=password]", PASSWORD)
    with page.expect_navigation():
        page.keyboard.press("Enter")


def make_old(console: Console, page: Page) -> None:
    key = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "sessionid")
    run(console, MAKE_OLD.format(key=key))


def check_page(page: Page) -> None:
    page.wait_for_load_state()
    assert not {fault["id"]: fault["nodes"][0]["html"] for fault in Axe().run(page).response["violations"]}, page.url
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), page.url


@pytest.mark.thorough
def test_a_passkey_is_a_second_factor_a_sign_in_and_a_confirmation(
    open_page: Callable[..., Page], console: Console
) -> None:
    page = open_page()
    enter_password(page, "/accounts/factors/")
    page.get_by_role("button", name="Add a passkey").click()
    page.get_by_role("link", name="I have saved the codes").click()
    page.get_by_role("button", name="Add a passkey").click()
    expect(page.get_by_text("This device already has a passkey")).to_be_visible()

    enter_password(page, "/sessions/")
    page.get_by_role("button", name="Use a passkey").click()
    expect(page.get_by_role("heading", name="My sessions")).to_be_visible()

    page.context.clear_cookies()
    page.goto("/tokens/")
    page.get_by_role("button", name="Use a passkey").click()
    page.wait_for_url(lambda url: url.endswith(f"{console.port}/tokens/"))

    make_old(console, page)
    page.goto("/tokens/new/")
    page.fill("main [name=name]", "script")
    page.get_by_role("button", name="Use a passkey").click()
    expect(page.get_by_text("Confirmed. You can continue.")).to_be_visible()
    page.press("main [name=name]", "Enter")
    expect(page.locator("main")).to_contain_text("ccon_")

    page.goto("/admin/auth/user/add/")
    page.fill("[name=username]", "not valid")
    make_old(console, page)
    page.click("[name=_save]")
    check_page(page)
    page.get_by_role("button", name="Use a passkey").click()
    expect(page.get_by_text("Confirmed. You can continue.")).to_be_visible()
    page.get_by_role("button", name="Continue").click()
    expect(page.locator("[name=username]")).to_have_value("not valid")

    page.goto(f"{console.address}/accounts/login/")
    expect(page.get_by_text("Passkeys do not work with an IP address")).to_be_visible()


@pytest.mark.thorough
def test_an_open_page_continues_when_its_session_gets_a_new_key(
    open_page: Callable[..., Page], console: Console
) -> None:
    page = open_page()
    with page.expect_websocket() as first:
        enter_password(page, "/clusters/amsterdam/")
    run(console, "User.objects.filter(username='erin').update(is_staff=False)")
    page.evaluate("fetch('/sessions/').then((answer) => answer.text())")
    with page.expect_websocket() as second:
        # Ends the old key early, and makes open pages check their sessions.
        page.evaluate(
            """fetch('/sessions/end/', { method: 'POST', body: new URLSearchParams({ others: 1 }),
                headers: JSON.parse(document.body.getAttribute('hx-headers')) }).then((answer) => answer.text())"""
        )
    second.value.wait_for_event("framereceived")
    assert first.value.is_closed()
    expect(page.locator('[data-band="refused"]')).to_be_hidden()


@pytest.mark.thorough
@pytest.mark.parametrize(("size", "scheme", "language"), APPEARANCES)
def test_the_pages_for_factors_are_accessible(
    open_page: Callable[..., Page], console: Console, size: tuple[int, int], scheme: str, language: str
) -> None:
    page = open_page(size, scheme, language)
    enter_password(page, "/accounts/factors/")
    check_page(page)
    page.click("form[action$='/app/'] button")
    secret = page.inner_text("#secret-key").replace(" ", "")
    check_page(page)
    page.fill("main [name=code]", code(secret=secret))
    page.keyboard.press("Enter")
    page.wait_for_selector("#recovery-codes")
    check_page(page)
    page.click("main a.primary")
    page.wait_for_load_state()
    with page.expect_navigation():
        page.click("[data-passkey] button")
    for address in ("/access/sign-in/second-factor/", "/access/sign-in/sessions/", "/accounts/login/"):
        page.goto(address)
        check_page(page)
    enter_password(page, "/sessions/")
    for kind in ("passkey", "recovery", "code"):
        page.goto(f"/accounts/factor/?with={kind}")
        check_page(page)
    page.fill("[name=code]", code(1, secret))
    with page.expect_navigation():
        page.keyboard.press("Enter")
    make_old(console, page)
    page.goto("/accounts/factors/")
    expect(page.locator("[name=confirmation_code]")).to_be_visible()
    check_page(page)
