"""Each request of a user shows that it is under way, is sent once, and says if it fails or gets no response."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.choosing import choose
from tests.support.delayed_responses import DelayedResponse

pytestmark = pytest.mark.browser

ROLES = "/clusters/amsterdam/roles/?q=APP-PROD&sel=APP-PROD-02"
SELECTION = "**/selection/?*"
MENU = re.compile(r"/menu/")
ACTION = "**/do/**"
SILENT = "The console did not respond."
WAITING = "Still waiting for the console"
SHORT_LIMITS = """const timeout = AbortSignal.timeout.bind(AbortSignal);
AbortSignal.timeout = (limit) => timeout(limit === 15000 ? 1500 : limit);
document.addEventListener('htmx:configRequest', ({ detail }) => { if (window.limit) detail.timeout = window.limit; });
const later = window.setTimeout;
window.setTimeout = (run, pause, ...values) => later(run, pause === 10000 ? 800 : pause, ...values);
const log = console.error;
console.error = (text) => String(text).startsWith('htmx:timeout') || log(text);"""
FAILURES = [
    pytest.param(lambda route: route.fulfill(status=500, body="Error"), "returned an error (500)", id="error"),
    pytest.param(lambda route: route.abort(), SILENT, id="no-connection"),
    pytest.param(lambda route: None, SILENT, id="no-response"),
]


@pytest.fixture
def page(sign_in):
    page = sign_in()
    page.add_init_script(SHORT_LIMITS)
    page.goto(ROLES)
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    return page


def row(page, name):
    return page.locator(f'#rows [data-name="{name}"]')


def held(page, address, method="GET"):
    """Return the list of the requests to this address, which get no response."""
    routes = []
    page.route(address, lambda route: routes.append(route) if route.request.method == method else route.fallback())
    return routes


def priority_dialog(page):
    choose(page, "set-priority")
    button = page.locator("#ask .btn.primary")
    button.wait_for()
    return button


@pytest.mark.thorough
@pytest.mark.parametrize(("answer", "message"), FAILURES)
def test_a_failed_selection_hides_the_previous_machine_and_recovers(page, answer, message):
    page.route(SELECTION, answer)
    row(page, "APP-PROD-03").click()
    expect(page.locator("#band")).to_contain_text(message, use_inner_text=True)
    expect(page.locator("#details h2")).to_be_hidden()
    expect(page.locator("#actions .object-name ~ * .action:visible")).to_have_count(0)
    page.unroute_all(behavior="ignoreErrors")
    page.evaluate("document.dispatchEvent(new CustomEvent('live:frame'))")
    expect(page.locator("#details h2")).to_have_text("APP-PROD-03")
    expect(page.locator("#details h2")).to_be_visible()
    expect(page.locator("#band")).to_be_hidden()


def test_an_action_that_was_pressed_before_a_selection_failed_does_not_run_later(page):
    routes = held(page, SELECTION)
    row(page, "APP-PROD-03").click()
    expect(page.locator("#request-bar")).to_be_visible()
    expect(page.locator("#details h2")).to_be_hidden()
    page.locator('#actions .action[hx-get*="/properties/"]:visible').last.click()
    routes[0].fulfill(status=500)
    expect(page.locator("#band")).to_be_visible()
    page.unroute_all(behavior="ignoreErrors")
    page.evaluate("document.dispatchEvent(new CustomEvent('live:frame'))")
    expect(page.locator("#details h2")).to_be_visible()
    expect(page.locator("#dialog[open], [data-busy]")).to_have_count(0)


@pytest.mark.thorough
@pytest.mark.parametrize(("answer", "message"), FAILURES)
def test_a_menu_that_cannot_be_loaded_says_so(page, answer, message):
    page.route(MENU, answer)
    row(page, "APP-PROD-02").click(button="right")
    expect(page.locator("#band")).to_contain_text(message, use_inner_text=True)
    page.locator("#band").get_by_role("button", name="Close").click()
    expect(page.locator("#band")).to_be_hidden()


@pytest.mark.thorough
def test_a_branch_of_the_tree_that_cannot_be_loaded_says_so(page):
    closed = page.locator('.tree-box [data-branch][aria-expanded="false"]').first
    page.route(f"**{closed.get_attribute('data-branch')}", lambda route: route.fulfill(status=502))
    closed.press("ArrowRight")
    expect(page.locator("#band")).to_contain_text("502", use_inner_text=True)


def test_an_ended_session_leads_to_the_sign_in(page):
    page.context.clear_cookies()
    row(page, "APP-PROD-03").click()
    page.wait_for_url("**/accounts/login/**")


def test_a_double_click_on_a_submenu_sends_one_request_and_opens_it(page):
    response = DelayedResponse(page, MENU)
    requests = []
    page.on("request", lambda request: MENU.search(request.url) and requests.append(request))
    page.locator("#actions [data-acts]").last.dblclick()
    response.wait_for_request()
    response.deliver()
    expect(page.locator("#menu")).to_be_visible()
    assert len(requests) == 1


def test_a_menu_stays_open_until_its_dialog_arrives(page):
    row(page, "APP-PROD-02").click(button="right")
    entry = page.locator('#menu [hx-get*="/properties/"]').last
    response = DelayedResponse(page, f"**{entry.get_attribute('hx-get')}")
    entry.click()
    expect(entry).to_have_attribute("data-busy", "slow")
    expect(entry).to_be_visible()
    response.wait_for_request()
    response.deliver()
    expect(page.locator("#dialog")).to_be_visible()
    expect(page.locator("#menu")).to_be_hidden()
    page.keyboard.press("Escape")
    expect(row(page, "APP-PROD-02")).to_be_focused()


def test_escape_gives_up_a_dialog_that_is_loading(page):
    action = page.locator('#actions .action[hx-get*="/properties/"]:visible').last
    held(page, f"**{action.get_attribute('hx-get')}")
    action.click()
    expect(page.locator("#band")).to_contain_text(WAITING, use_inner_text=True)
    page.keyboard.press("Escape")
    expect(page.locator("#band:visible, #request-bar:visible, [data-busy]")).to_have_count(0)


def test_a_sent_dialog_waits_and_a_late_refusal_does_not_reopen_it(page):
    button = priority_dialog(page)
    size, routes = button.bounding_box(), held(page, ACTION, "POST")
    button.dblclick()
    expect(button).to_have_attribute("aria-busy", "true")
    expect(page.locator("#ask .dialog-footer")).to_contain_text(WAITING)
    assert (button.bounding_box()["width"], len(routes)) == (size["width"], 1)
    page.locator("#ask .dialog-footer").get_by_role("button", name="Close").click()
    routes[0].fulfill(status=409, content_type="text/html", body="<form id='ask'>No</form>")
    expect(page.locator("#band")).to_contain_text("APP-PROD-02: The request was not accepted.", use_inner_text=True)
    expect(page.locator("#dialog")).to_be_hidden()


def test_a_dialog_without_a_response_says_that_the_request_may_have_arrived(page):
    button = priority_dialog(page)
    held(page, ACTION, "POST")
    page.evaluate("window.limit = 1200")
    button.click()
    expect(page.locator("#ask [role=alert]")).to_contain_text("It may still have received the request.")
    expect(page.locator("#ask .dialog-footer [data-close]")).to_have_text("Cancel")
    expect(button).not_to_have_attribute("aria-busy", "true")


def test_a_form_that_was_sent_is_not_replaced_by_its_poll(page):
    button = priority_dialog(page)
    page.route("**/poll", lambda route: route.fulfill(content_type="text/html", body="<form id='ask'>Old</form>"))
    routes = held(page, ACTION, "POST")
    button.click()
    page.evaluate("htmx.ajax('GET', '/poll', {source: '#ask .dialog-header', target: '#dialog', swap: 'innerHTML'})")
    expect(button).to_be_visible()
    routes[0].fulfill(status=204)
    expect(page.locator("#dialog")).to_be_hidden()


@pytest.mark.thorough
def test_a_page_that_is_loading_shows_the_bar(page):
    page.evaluate("""() => new MutationObserver(() => console.log('bar'))
      .observe(document.getElementById('request-bar'), {attributes: true})""")
    routes = held(page, "**/events/")
    with page.expect_console_message(lambda message: message.text == "bar"):
        page.locator('.tree-box a[href$="/amsterdam/events/"]').click(no_wait_after=True)
    routes[0].continue_()
    page.wait_for_url("**/events/")
    expect(page.locator("#request-bar")).to_be_hidden()
