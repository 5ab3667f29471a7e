"""Responses, updates and clicks in any order leave a page correct, and clicks apply to the selected object."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, Request, Route, WebSocketRoute, expect

from benchmarks.console import Console
from tests.clusters.live.page_clock import stop_clock
from tests.support.browser.choosing import choose
from tests.support.delayed_responses import DelayedResponse

pytestmark = pytest.mark.browser

SELECTION = "**/selection/**"
PAUSE_MS = 1_000
RELOAD = "<i data-resync hidden></i>"
SEND_UPDATE = "document.dispatchEvent(new CustomEvent('live:frame'))"
SHOW_CANCEL = """() => {
  document.querySelector('[data-tray][aria-expanded="false"]')?.click();
  const button = '<button hx-post="/cancel/" hx-target="#dialog" hx-swap="innerHTML">Cancel</button>';
  document.querySelector('#operations').innerHTML = `<li>${button}</li>`;
  window.htmx.process(document.querySelector('#operations'));
}"""
CHANGE_ROW = "row => { row.append('!'); document.dispatchEvent(new CustomEvent('live:frame')) }"
"""Changes a row as an update from the server would."""


def row(page: Page, place: int) -> Locator:
    return page.locator("#rows > .row").nth(place)


def name(page: Page, place: int) -> str:
    return row(page, place).get_attribute("data-name") or ""


def check_shown(page: Page, name: str) -> None:
    """Check that details and actions are those of that role."""
    expect(page.locator("#details h2")).to_have_text(name)
    expect(page.locator("#actions h2.object-name")).to_have_text(name)


def select(page: Page, place: int) -> None:
    row(page, place).click()
    check_shown(page, name(page, place))


def select_with_delay(page: Page, place: int, words: str) -> DelayedResponse:
    """Select a role, and delay the response with its details. The server has rendered them already."""
    response = DelayedResponse(page, SELECTION)
    row(page, place).click()
    response.wait_for_request()
    assert words in (row(page, place).text_content() or "")
    return response


def migrate_all(console: Console, cluster: int, page: Page) -> None:
    console.ask("commit", cluster=cluster, changes=12)
    expect(page.locator("#rows > .row .cell-state").last).to_contain_text("Live migrating")


@pytest.mark.thorough
def test_late_details_are_updated(console: Console, cluster: int, page: Page) -> None:
    response = select_with_delay(page, 3, "Running")
    migrate_all(console, cluster, page)
    response.deliver()
    check_shown(page, name(page, 3))
    expect(page.locator(".glance-headline")).to_contain_text("Live migrating")


@pytest.mark.thorough
def test_late_rows_are_updated(console: Console, cluster: int, page: Page) -> None:
    response = DelayedResponse(page, "**/roles/?q=00003")
    page.locator("input[data-filter]").fill("00003")
    response.wait_for_request()
    migrate_all(console, cluster, page)
    response.deliver()
    expect(page.locator("#rows > .row")).to_have_count(1)
    expect(page.locator("#rows > .row .cell-state")).to_contain_text("Live migrating")


def test_the_selected_role_is_updated_after_filtering(console: Console, cluster: int, page: Page) -> None:
    select(page, 3)
    page.locator("input[data-filter]").fill(name(page, 3))
    expect(page.locator("#rows > .row")).to_have_count(1)
    migrate_all(console, cluster, page)
    expect(page.locator(".glance-headline")).to_contain_text("Live migrating")
    assert "sel=" in page.url


def test_an_update_after_a_click_keeps_the_details(page: Page) -> None:
    row(page, 3).evaluate(f"row => {{ row.click(); {SEND_UPDATE} }}")
    check_shown(page, name(page, 3))


def test_updates_wait_for_a_slow_response(page: Page) -> None:
    response = select_with_delay(page, 3, "")
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url) if "/selection/" in request.url else None)
    row(page, 3).evaluate(CHANGE_ROW)
    page.clock.run_for(PAUSE_MS)
    assert not requests
    response.deliver()
    check_shown(page, name(page, 3))


@pytest.mark.thorough
def test_a_tab_pressed_before_the_response_shows_the_selected_role(page: Page) -> None:
    select(page, 2)
    select_with_delay(page, 3, "")
    page.locator("#tabs [data-tab]").nth(1).click()
    check_shown(page, name(page, 3))


def test_an_action_pressed_before_the_response_applies_to_the_selected_role(page: Page) -> None:
    select(page, 2)
    response = select_with_delay(page, 3, "")
    page.keyboard.press("m")
    response.deliver()
    expect(page.locator("#dialog")).to_contain_text(name(page, 3))


def test_a_failed_selection_is_requested_again(page: Page) -> None:
    select(page, 2)
    page.route(SELECTION, lambda route: route.abort(), times=1)
    with page.expect_event("requestfailed"):
        row(page, 3).click()
    page.evaluate(SEND_UPDATE)
    check_shown(page, name(page, 3))


def test_the_last_requested_dialog_opens(page: Page) -> None:
    select(page, 3)
    response = DelayedResponse(page, "**/do/live-migrate?*")
    choose(page, "live-migrate")
    response.wait_for_request()
    page.locator("#act-power").click()
    page.locator("#menu-item-turn-off").click()
    expect(page.locator("#dialog-title")).to_contain_text("Turn off")
    response.deliver()
    expect(page.locator("#dialog-title")).to_contain_text("Turn off")


def test_a_closed_dialog_does_not_open_again(page: Page) -> None:
    select(page, 3)
    choose(page, "live-migrate")
    page.locator("#dialog [data-close]").click()
    expect(page.locator("#dialog > *")).to_have_count(0)


@pytest.mark.thorough
def test_an_update_before_a_dialog_does_not_block_its_buttons(page: Page) -> None:
    select(page, 3)
    page.clock.set_fixed_time(page.evaluate("Date.now() / 1000"))
    page.evaluate("window.clusterConsole.rememberLayout()")
    page.keyboard.press("m")
    page.locator("#dialog [data-close]").click()
    expect(page.locator("#dialog")).to_be_hidden()


def test_a_button_pressed_twice_sends_one_request(page: Page) -> None:
    select(page, 3)
    choose(page, "live-migrate")
    accepted = accept_requests(page, "**/do/live-migrate?*")
    page.locator("#ask button.primary").evaluate("button => { button.click(); button.click() }")
    expect(page.locator("#dialog")).to_be_hidden()
    with page.expect_response("**/find/?q=later"):
        page.evaluate("fetch('/find/?q=later')")
    assert len(accepted) == 1


def test_a_finished_operation_does_not_close_an_open_dialog(page: Page) -> None:
    select(page, 3)
    delayed = press_cancel(page)
    choose(page, "live-migrate")
    expect(page.locator("#dialog")).to_be_visible()
    with page.expect_event("requestfinished"):
        delayed().fulfill(status=204)
    expect(page.locator("#dialog")).to_be_visible()


def test_a_refusal_is_shown_after_the_open_dialog_is_closed(page: Page) -> None:
    select(page, 3)
    delayed = press_cancel(page)
    choose(page, "live-migrate")
    expect(page.locator("#dialog-title")).to_contain_text("Live migrate")
    with page.expect_event("requestfinished"):
        refused = '<form id="refused"><h1 id="dialog-title">The action was not carried out</h1></form>'
        delayed().fulfill(status=409, content_type="text/html", body=refused)
    expect(page.locator("#dialog-title")).to_contain_text("Live migrate")
    page.locator("#dialog [data-close]").click()
    expect(page.locator("#dialog-title")).to_have_text("The action was not carried out")


def accept_requests(page: Page, address: str) -> list[str]:
    """Answer each request to that address as successful, and collect the requests."""
    accepted: list[str] = []

    def accept(route: Route) -> None:
        accepted.append(route.request.url)
        route.fulfill(status=204)

    page.route(address, accept)
    return accepted


def press_cancel(page: Page) -> Callable[[], Route]:
    """Press a button of the operations pane; return its delayed response."""
    routes: list[Route] = []
    page.route("**/cancel/", lambda route: routes.append(route))
    page.evaluate(SHOW_CANCEL)
    page.locator("#operations button").click()
    return lambda: routes[0]


def test_the_menu_belongs_to_the_row_that_was_clicked_last(page: Page) -> None:
    first, last = name(page, 2), name(page, 3)
    response = DelayedResponse(page, "**/menu/**")
    row(page, 2).click(button="right")
    response.wait_for_request()
    row(page, 3).click(button="right")
    expect(page.locator("#menu-head")).to_contain_text(last)
    response.deliver()
    expect(page.locator("#menu-head")).not_to_contain_text(first)


@pytest.mark.thorough
def test_a_late_menu_does_not_open_after_another_click(page: Page) -> None:
    response = DelayedResponse(page, "**/menu/**")
    row(page, 2).click(button="right")
    response.wait_for_request()
    row(page, 3).click()
    response.deliver()
    check_shown(page, name(page, 3))
    expect(page.locator("#menu")).to_be_hidden()


@pytest.fixture
def send_message(page: Page) -> Callable[[str], None]:
    """Send a message of the server to the page."""
    sockets: list[WebSocketRoute] = []

    def connect(socket: WebSocketRoute) -> None:
        socket.connect_to_server()
        sockets.append(socket)

    page.route_web_socket("**/live/**", connect)
    page.reload()
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    return lambda message: sockets[-1].send(message)


def test_a_reloaded_page_keeps_the_latest_selection(page: Page, send_message: Callable[[str], None]) -> None:
    select(page, 2)
    response = DelayedResponse(page, "**/roles/**", is_reload)
    send_message(RELOAD)
    response.wait_for_request()
    select(page, 3)
    with page.expect_websocket():
        response.deliver()
    check_shown(page, name(page, 3))


def is_reload(request: Request) -> bool:
    return request.headers.get("x-requested-with") == "live"


CHANGE_TO_UNDO = """button => {
  button.setAttribute('hx-post', '/undo/');
  window.htmx.process(button);
  document.dispatchEvent(new CustomEvent('live:frame'));
}"""


def test_a_button_that_has_just_changed_is_not_pressed(page: Page) -> None:
    page.evaluate(SHOW_CANCEL)
    button = page.locator("#operations button")
    page.mouse.move(1, 1)
    button.hover()
    stop_clock(page)  # the next click counts as early, however long it takes
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url) if request.method == "POST" else None)
    button.evaluate(CHANGE_TO_UNDO)
    page.mouse.down()
    page.mouse.up()
    page.clock.run_for(PAUSE_MS)
    with page.expect_request("**/undo/"):
        page.mouse.down()
        page.mouse.up()
    assert len(requests) == 1
