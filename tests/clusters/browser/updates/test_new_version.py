"""An open page of another version takes no updates. It reloads as soon as that loses no input."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.choosing import choose

pytestmark = pytest.mark.browser

WATCH_SOCKETS = """window.WebSocket = class extends WebSocket {
  constructor(address) {
    super(window.isReplaced ? address.replace(/version=[^&]*/, 'version=old') : address);
    window.socket = this;
  }
}"""


def test_a_page_of_the_old_version_reloads_after_its_dialog_is_closed(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.add_init_script(WATCH_SOCKETS)
    page.goto("/clusters/amsterdam/roles/MON-02")
    page.wait_for_function("() => window.socket?.readyState === WebSocket.OPEN")
    choose(page, "live-migrate")
    field = page.locator("#ask .node-choice input:enabled").last
    field.check()
    page.evaluate("() => { window.isReplaced = true; document.body.dataset.old = ''; window.socket.close(); }")
    expect(page.locator("#band")).to_contain_text("The console has another version now.", use_inner_text=True)
    expect(field).to_be_checked()

    page.route("**/do/live-migrate*", lambda route: route.fulfill(status=204))  # other tests use the same cluster
    with page.expect_request(lambda request: request.method == "POST" and "/do/live-migrate" in request.url):
        page.locator("#dialog .btn.primary").click()
    page.keyboard.press("Escape")
    expect(page.locator("body[data-old]")).to_have_count(0)
    page.wait_for_function("() => window.socket?.readyState === WebSocket.OPEN")
    expect(page.locator("#band")).to_be_hidden()
