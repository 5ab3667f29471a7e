"""Clicks, Back and Forward in the lasting frame, also when responses are late or fail."""

import re

import pytest
from playwright.sync_api import expect

from tests.fixtures.browser import NARROW
from tests.support.delayed_responses import DelayedResponse
from tests.support.interrupted_connection import Connection

pytestmark = pytest.mark.browser

CLUSTER = "/clusters/amsterdam/"
ROLES = f"{CLUSTER}roles/"
DISKS = f"{CLUSTER}disks/"
NETWORKS = f"{CLUSTER}networks/"
ROLE = f"{ROLES}APP-PROD-02"


def opened(page, address=ROLES):
    page.goto(address)
    expect_live(page)
    page.evaluate("window.isSameDocument = true")
    return page


@pytest.fixture
def page(sign_in):
    return opened(sign_in())


def link(page, path):
    return page.locator(f"#tree a[href='{path}']").last


def row(page, name):
    return page.locator(f'#rows [data-name="{name}"]')


def expect_live(page):
    expect(page.locator("[data-live-word]")).to_have_text("Live")


def expect_page(page, heading, *, is_same_document=True):
    expect(page.locator("#main h1")).to_contain_text(heading)
    expect_live(page)
    assert page.evaluate("Boolean(window.isSameDocument)") is is_same_document


def go_to(page, path, heading):
    link(page, path).click()
    expect_page(page, heading)


def requests_of(page, path):
    found = []
    page.on("request", lambda request: request.url.endswith(path) and found.append(request))
    return found


@pytest.mark.thorough
def test_a_pressed_link_is_requested_once_and_shown_when_it_is_released(page):
    requests = requests_of(page, DISKS)
    link(page, DISKS).hover()
    with page.expect_event("requestfinished", lambda request: request.url.endswith(DISKS)):
        page.mouse.down()
    assert page.url.endswith(ROLES)
    page.mouse.up()
    expect_page(page, "Disks")
    assert (len(requests), page.url.endswith(DISKS)) == (1, True)
    expect(page.locator("#announcements")).to_have_text(page.title())
    expect(link(page, DISKS)).to_have_attribute("aria-current", "page")


@pytest.mark.thorough
def test_the_focus_stays_in_the_tree_on_a_heading_and_on_a_tab(page):
    item = page.locator(f"#tree [role=treeitem]:has(a[href='{DISKS}'])").last
    item.press("Enter")
    expect_page(page, "Disks")
    expect(item).to_be_focused()
    page.locator(".header-row").get_by_role("link", name="Owner Node").press("Enter")
    expect(page.locator(".header-row [aria-sort] a")).to_have_text("Owner Node")
    expect(page.locator(".header-row [aria-sort] a")).to_be_focused()
    go_to(page, ROLES, "Roles")
    row(page, "APP-PROD-02").press("Enter")
    expect_page(page, "APP-PROD-02")
    expect(page.locator("#main")).to_be_focused()
    page.get_by_role("tab", name="History").press("Enter")
    expect(page.get_by_role("tab", name="History", selected=True)).to_be_focused()
    page.go_back()
    expect_page(page, "Roles")


@pytest.mark.thorough
def test_back_shows_the_page_as_it_was_left_without_a_request(page):
    page.locator("#rows > .row").last.click()
    name = page.locator("#rows > [aria-selected=true]").get_attribute("data-name")
    expect(page.locator("#details h2")).to_have_text(name)
    scrolled = page.evaluate("document.getElementById('list-body').scrollTop")
    go_to(page, DISKS, "Disks")
    requests = requests_of(page, f"sel={name}")
    page.go_back()
    expect_page(page, "Roles")
    expect(page.locator("#details h2")).to_have_text(name)
    assert page.evaluate("document.getElementById('list-body').scrollTop") == scrolled > 0
    assert not [request for request in requests if "/roles/" in request.url]
    page.go_forward()
    expect_page(page, "Disks")


def test_a_page_that_was_kept_is_not_live_before_it_is_connected(sign_in):
    page = sign_in()
    is_hanging = []
    page.route_web_socket("**/live/**", lambda socket: is_hanging or socket.connect_to_server())
    go_to(opened(page), DISKS, "Disks")
    is_hanging.append(True)
    page.go_back()
    expect(page.locator("#main h1")).to_have_text("Roles")
    word = page.locator("[data-live-word]")
    assert (word.text_content(), word.get_attribute("data-starting")) == ("Connecting", None)
    expect(page.locator("body")).to_have_class(re.compile("actions-off"))


def test_a_page_that_has_missed_something_is_live_only_after_the_frame(sign_in):
    page = sign_in()
    sockets = []
    page.route_web_socket("**/live/**", lambda socket: sockets.append(socket))
    page.goto(ROLES)
    while not sockets:
        page.wait_for_timeout(20)
    position = page.locator("#at").evaluate("(element) => element.outerHTML")
    sockets[0].send(position.replace("<i ", "<i data-behind "))
    page.locator("#at[data-behind]").wait_for(state="attached")
    assert page.locator("[data-live-word]").text_content().strip() == "Connecting"
    sockets[0].send(position)
    expect_live(page)


def test_back_does_not_show_the_details_of_the_previous_selection(page):
    row(page, "APP-PROD-01").click()
    expect(page.locator("#details h2")).to_have_text("APP-PROD-01")
    page.route("**/selection/?*", lambda route: None)
    row(page, "APP-PROD-02").click()
    go_to(page, DISKS, "Disks")
    expect(page.locator("#request-bar")).to_be_hidden()
    page.go_back()
    expect_page(page, "Roles")
    assert page.locator("#details h2").text_content() == "APP-PROD-02"


def test_the_last_click_wins(page):
    late = DelayedResponse(page, f"**{DISKS}")
    link(page, DISKS).click()
    late.wait_for_request()
    expect(link(page, DISKS)).to_have_attribute("aria-busy", "true")
    expect(page.locator("#request-bar")).to_be_visible()
    with page.expect_event("requestfailed", lambda request: request.url.endswith(DISKS)):
        go_to(page, NETWORKS, "Networks")
    expect(page.locator("#request-bar")).to_be_hidden()
    expect(page.locator("#band")).to_be_hidden()


def test_a_late_page_does_not_replace_a_dialog(sign_in):
    page = opened(sign_in(), ROLE)
    late = DelayedResponse(page, f"**{DISKS}")
    link(page, DISKS).click()
    late.wait_for_request()
    page.locator("#act-properties").click()
    page.locator("#dialog[open]").wait_for()
    late.deliver()
    expect(page.locator("#request-bar")).to_be_hidden()
    assert (page.url.endswith(ROLE), page.locator("#dialog").is_visible()) == (True, True)


@pytest.mark.thorough
def test_a_late_page_does_not_close_the_search(page):
    late = DelayedResponse(page, f"**{DISKS}")
    link(page, DISKS).click()
    late.wait_for_request()
    page.keyboard.press("Control+k")
    late.deliver()
    expect(link(page, DISKS)).not_to_have_attribute("aria-busy", "true")
    page.locator("#find input").fill("APP-PROD-02")
    page.locator(f"#find .hit[href='{ROLE}']").first.click()
    expect_page(page, "APP-PROD-02")
    expect(page.locator("#find")).to_be_hidden()


def test_a_late_dialog_does_not_open_on_the_next_page(sign_in):
    page = opened(sign_in(), ROLE)
    page.route("**/properties/?*", lambda route: None)
    page.locator("#act-properties").click()
    with page.expect_event("requestfailed", lambda request: "/properties/" in request.url):
        go_to(page, DISKS, "Disks")
    expect(page.locator("#request-bar")).to_be_hidden()


def test_back_asks_before_it_drops_changed_properties(page):
    row(page, "APP-PROD-02").dblclick()
    expect_page(page, "APP-PROD-02")
    page.locator("#act-properties").click()
    page.locator("#dialog [name=anti_affinity]").fill("changed")
    page.locator("#dialog .setting-value.changed").wait_for()
    page.evaluate("history.back()")
    expect(page.locator("#dialog .discard-question")).to_be_visible()
    assert page.evaluate("location.pathname") == ROLE


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("answer", "message"),
    [
        (lambda route: route.abort(), "The console did not respond."),
        (lambda route: route.fulfill(status=502, body="Bad gateway"), "returned an error (502)"),
    ],
    ids=["no-network", "error"],
)
def test_a_failed_click_stays_on_the_page_and_says_so(page, answer, message):
    page.route(f"**{DISKS}", answer)
    link(page, DISKS).click()
    expect(page.locator("#band")).to_contain_text(message, use_inner_text=True)
    assert page.url.endswith(ROLES)
    strip = page.locator("#strip").bounding_box()
    assert page.locator("#band").bounding_box()["y"] >= strip["y"] + strip["height"]
    go_to(page, NETWORKS, "Networks")
    expect(page.locator("#band")).to_be_hidden()


@pytest.mark.thorough
def test_a_row_that_is_selected_while_back_is_late_does_not_change_the_other_url(sign_in):
    page = sign_in()
    opened(page, DISKS)
    go_to(page, ROLES, "Roles")
    page.reload()
    page.evaluate("window.isSameDocument = true")
    late = DelayedResponse(page, f"**{DISKS}")
    page.evaluate("history.back()")
    late.wait_for_request()
    row(page, "APP-PROD-02").click()
    expect(page.locator("#details h2")).to_have_text("APP-PROD-02")
    late.deliver()
    expect_page(page, "Disks")
    assert page.url.endswith(DISKS)


@pytest.mark.thorough
def test_a_page_without_a_connection_leads_to_one_that_has_it(sign_in):
    page = sign_in()
    connection = Connection(page)
    opened(page)
    connection.interrupt()
    page.locator("body.actions-off").wait_for()
    link(page, DISKS).click()
    expect(page.locator("#main h1")).to_have_text("Disks")
    expect(page.locator("[data-live-word]")).to_have_text("Not connected")
    connection.restore()
    expect_page(page, "Disks")


@pytest.mark.thorough
@pytest.mark.parametrize(
    "change",
    [("data-version=", 'data-version="other" data-was='), ('<html lang="en"', '<html lang="nl"'), ("lasting-", "")],
    ids=["version", "language", "other-page"],
)
def test_the_browser_loads_a_page_that_does_not_fit_the_frame(page, change):
    def answer(route):
        if route.request.is_navigation_request():
            route.fallback()
        else:
            route.fulfill(content_type="text/html", body=route.fetch().text().replace(*change, 1))

    page.route(f"**{DISKS}", answer)
    link(page, DISKS).click()
    expect_page(page, "Disks", is_same_document=False)


def test_an_ended_session_leads_to_the_sign_in_and_names_the_page(page):
    page.context.clear_cookies()
    link(page, DISKS).click()
    page.wait_for_url(f"**/accounts/login/?next={DISKS}")


@pytest.mark.thorough
def test_back_from_another_document_finds_each_page(page):
    go_to(page, DISKS, "Disks")
    page.locator(".tree-foot a").last.click()
    page.wait_for_url("**/help/**")
    page.evaluate("history.go(-2)")
    expect(page.locator("#main h1")).to_have_text("Roles")
    expect_live(page)
    page.go_forward()
    expect(page.locator("#main h1")).to_have_text("Disks")


@pytest.mark.thorough
def test_a_phone_closes_the_tree_and_begins_at_the_top(sign_in):
    page = opened(sign_in(NARROW))
    page.evaluate("scrollTo(0, 400)")
    page.locator("[data-open-tree]").dispatch_event("click")
    go_to(page, f"{CLUSTER}events/", "Cluster Events")
    expect(page.locator("#tree")).not_to_have_attribute("data-open", "")
    assert page.evaluate("scrollY") == 0


@pytest.mark.thorough
def test_a_page_that_never_comes_says_that_it_waits_and_then_that_it_failed(sign_in):
    page = sign_in()
    page.add_init_script("""const later = window.setTimeout;
        const SHORTER = { 10000: 300, 60000: 3000 };
        window.setTimeout = (run, pause, ...values) => later(run, SHORTER[pause] ?? pause, ...values);""")
    opened(page).route(f"**{DISKS}", lambda route: None)
    link(page, DISKS).click()
    for message in ("Still waiting for the console", "The console did not respond."):
        expect(page.locator("#band")).to_contain_text(message, use_inner_text=True)
    assert page.url.endswith(ROLES)
    expect(link(page, DISKS)).not_to_have_attribute("aria-busy", "true")
