"""The small picture of the selected machine in Chromium."""

import pytest
from playwright.sync_api import expect

from tests.support.console_process import Visitor
from tests.support.interrupted_connection import Connection

pytestmark = pytest.mark.browser
ROLES = "/clusters/amsterdam/roles/"
PICTURES = "**/screen/picture/"
IMAGE = "#picture :is(canvas, .simulated-screen)"
ADD_USER = """from django.contrib.auth.models import User
from clusters.models import Cluster, Grant
user = User.objects.create_user("picture-{tier}", password="only for pictures")
Grant.objects.create(user=user, cluster=Cluster.objects.get(slug="amsterdam"), tier=Grant.Tier.{tier})"""


def selected(page, name="DC-PROD-01"):
    """Open the list with this machine, and return the list of the requests for pictures, which keeps growing."""
    requests = []
    page.on("request", lambda request: request.url.endswith("/picture/") and requests.append(request))
    page.goto(f"{ROLES}?sel={name}")
    return requests


def row(page, name):
    return page.locator(f'#rows > .row[data-id="{name}"] .name')


@pytest.mark.thorough
def test_the_picture_stays_through_frames_and_leads_to_the_same_screen(sign_in):
    page = sign_in()
    requests = selected(page)
    expect(page.locator(IMAGE)).to_contain_text("DC-PROD-01")
    assert requests[0].headers["x-requested-with"] == "live", "it would keep the session alive"
    image = page.locator(IMAGE).element_handle()
    page.evaluate("html => clusterConsole.applyParts(html)", details_of(page, "DC-PROD-01"))
    assert image.evaluate("image => image.isConnected")
    text = image.text_content()
    page.click("#picture a")
    page.wait_for_url("**/screen/")
    expect(page.locator("#machine .simulated-screen")).to_have_text(text)


def details_of(page, name):
    """Return the details as a frame has them."""
    html = page.request.get(f"{ROLES}?sel={name}").text()
    return page.evaluate(
        "html => new DOMParser().parseFromString(html, 'text/html').getElementById('details').outerHTML", html
    )


@pytest.mark.thorough
def test_holding_an_arrow_key_through_the_list_reads_one_picture(sign_in):
    page = sign_in()
    page.clock.install()
    page.goto(f"{ROLES}?sort=name")
    rows = page.locator("#rows > .row")
    assert rows.count() >= 60
    last = rows.nth(59).get_attribute("data-id")
    requests = []
    page.on("request", lambda request: request.url.endswith("/picture/") and requests.append(request.url))
    page.clock.pause_at(page.evaluate("Date.now() / 1000 + 2"))
    rows.first.locator(".name").click()
    for _ in range(59):
        page.keyboard.down("ArrowDown")
        page.clock.run_for(30)
    page.keyboard.up("ArrowDown")
    page.clock.resume()
    expect(page.locator(IMAGE)).to_contain_text(last)
    assert len(requests) == 1


def test_a_picture_is_never_beside_another_machine(sign_in):
    page = sign_in()
    selected(page)
    expect(page.locator(IMAGE)).to_be_visible()
    held = []
    page.route(PICTURES, lambda route: held.append(route))
    click = "row => { row.click(); return Promise.resolve().then(() => document.querySelector('.simulated-screen')) }"
    with page.expect_request(PICTURES):
        assert row(page, "DC-PROD-02").evaluate(click) is None
    with page.expect_event("requestfailed", lambda request: "DC-PROD-02/screen" in request.url):
        row(page, "FS-PROD-01").click()
    page.unroute(PICTURES)
    row(page, "FS-PROD-02").click()
    expect(page.locator(IMAGE)).to_contain_text("FS-PROD-02")


@pytest.mark.thorough
def test_a_failed_request_removes_the_picture_until_the_next_one(sign_in):
    page = sign_in()
    page.clock.install()
    selected(page)
    expect(page.locator(IMAGE)).to_be_visible()
    page.route(PICTURES, lambda route: route.fulfill(status=502, body="Bad gateway"))
    next_round(page, lambda: "could not be loaded" in page.inner_text("#picture"))
    expect(page.locator(IMAGE)).to_have_count(0)
    page.unroute(PICTURES)
    next_round(page, page.locator(IMAGE).count)
    expect(page.locator("#picture")).not_to_contain_text("could not be loaded")


def next_round(page, condition):
    """Let time pass in steps, so that the page still gets its heartbeats."""
    for _ in range(200):
        if condition():
            return
        page.clock.run_for(500)
    raise AssertionError(page.inner_text("#picture"))


@pytest.mark.thorough
def test_a_page_that_is_not_connected_shows_no_picture(sign_in):
    page = sign_in()
    connection = Connection(page)
    selected(page)
    expect(page.locator(IMAGE)).to_be_visible()
    connection.interrupt()
    expect(page.locator("#picture")).to_contain_text("No picture while this page is not connected")
    expect(page.locator(IMAGE)).to_have_count(0)
    connection.restore()
    expect(page.locator(IMAGE)).to_be_visible()


@pytest.mark.thorough
def test_back_shows_no_old_picture(sign_in):
    page = sign_in()
    selected(page)
    expect(page.locator(IMAGE)).to_be_visible()
    page.evaluate("""document.addEventListener('page:shown', ({ detail }) => {
        window.shown = [detail.isKept, document.querySelectorAll('.simulated-screen').length] })""")
    page.click('#tree a[href="/clusters/amsterdam/nodes/"]')
    expect(page.locator("#picture")).to_have_count(0)
    page.go_back()
    expect(page.locator(IMAGE)).to_contain_text("DC-PROD-01")
    assert page.evaluate("window.shown") == [True, 0]


def test_a_reader_has_no_place_for_a_picture_and_requests_none(sign_in, console):
    console.manage("shell", "-c", ADD_USER.format(tier="READER"))
    page = sign_in()
    cookies = Visitor(console, "picture-READER", "only for pictures").cookies
    page.context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
    page.clock.install()
    requests = selected(page)
    expect(page.locator("#picture")).to_have_attribute("hidden", "")
    row(page, "DC-PROD-02").click()
    expect(page.locator("#details")).to_have_attribute("data-id", "DC-PROD-02")
    frame = "html => { clusterConsole.applyParts(html); return document.getElementById('picture').hidden }"
    assert page.evaluate(frame, details_of(page, "DC-PROD-02"))
    page.clock.run_for(2000)
    assert not requests


@pytest.mark.thorough
def test_view_as_requests_no_picture(sign_in, console):
    console.manage("shell", "-c", ADD_USER.format(tier="OPERATOR"))
    page = sign_in()
    token = next(cookie["value"] for cookie in page.context.cookies() if "csrf" in cookie["name"])
    page.request.post("/access/view-as/", form={"person": "picture-OPERATOR", "csrfmiddlewaretoken": token})
    page.clock.install()
    requests = selected(page)
    expect(page.locator("#view-as")).to_be_visible()
    expect(page.locator("#picture")).to_have_attribute("hidden", "")
    page.clock.run_for(2000)
    assert not requests
