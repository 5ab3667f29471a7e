"""The everyday tasks and the wall in Firefox and WebKit."""

from uuid import uuid4

import pytest

from tests.server.other_browsers import wall, webdriver
from tests.server.other_browsers.browser import wait_until
from tests.server.other_browsers.webdriver import ENTER, ESCAPE

pytestmark = pytest.mark.other_browsers

BROWSERS = {"firefox": webdriver.firefox, "webkit": webdriver.webkit}
CLUSTER = "/clusters/office"


@pytest.fixture(scope="module", params=BROWSERS)
def name(request):
    return request.param


@pytest.fixture(scope="module")
def browser(name, administrator, tmp_path_factory):
    with BROWSERS[name](tmp_path_factory.mktemp(name)) as started:
        yield started


@pytest.fixture
def sign_in(browser, console):
    """Open a page by way of the form for signing in."""

    def open_page(path):
        browser.open(f"{console.address}/accounts/login/?next={path}")
        assert not browser.text(".old-browser")
        browser.type("[name=username]", "admin")
        browser.type("[name=password]", console.password + ENTER)
        browser.wait_for("body:not(.gate)")
        assert not browser.text(".old-browser")

    yield open_page
    browser.delete_cookies()


def test_dragging_a_machine_moves_it_and_selects_no_text(browser, sign_in):
    sign_in(f"{CLUSTER}/nodes/?view=board")
    browser.wait_for("[data-live-word]", "Live")
    machine = ".machine[data-name=VM-0001]:not([data-vacant], .is-arriving)"
    target = browser.evaluate(f"document.querySelector('.node-card:not(:has({machine}))').dataset.name")
    card = f".node-card[data-name={target}]"
    browser.evaluate("void addEventListener('pointerup', () => (window.selected = String(getSelection())), true)")
    browser.drag(machine, card)
    browser.wait_for("#dialog .node-choice:has(:checked)", target)
    assert browser.evaluate("window.selected") == ""
    browser.type("#dialog .dialog-footer .primary", ENTER)
    browser.wait_for(f"{card} {machine}")


def test_a_list_shows_what_another_user_does(browser, sign_in, administrator):
    sign_in(f"{CLUSTER}/nodes/?view=list")
    browser.wait_for("[data-live-word]", "Live")
    browser.evaluate("window.isSamePage = true")
    administrator.post(f"{CLUSTER}/do/pause?kind=node", key="OFFICE-HV03", token=uuid4().hex)
    browser.wait_for("#rows", "Paused")
    administrator.post(f"{CLUSTER}/do/resume?kind=node", key="OFFICE-HV03", token=uuid4().hex)
    wait_until(lambda: "Paused" not in browser.text("#rows"), "the resumed node")
    assert browser.evaluate("window.isSamePage")


def test_the_everyday_pages_share_one_document(browser, sign_in):
    sign_in(f"{CLUSTER}/roles/")
    browser.wait_for("[data-live-word]", "Live")
    browser.evaluate("window.isSamePage = true")
    for path, shown in (("nodes/", ".node-card"), ("disks/", ".kind-disk"), ("", "#headline")):
        browser.click(f"#tree a[href='{CLUSTER}/{path}']")
        browser.wait_for(shown)
        browser.wait_for("[data-live-word]", "Live")
    browser.evaluate("history.go(-3)")
    browser.wait_for(".kind-role")
    browser.wait_for("[data-live-word]", "Live")
    assert browser.evaluate("window.isSamePage")


def test_escape_closes_the_settings_from_their_search_field(browser, sign_in):
    sign_in(f"{CLUSTER}/roles/VM-0002")
    browser.wait_for("[data-live-word]", "Live")
    browser.click("#act-properties")
    browser.type("#dialog[open] [data-find-setting]", ESCAPE)
    browser.wait_for("#dialog:not([open])")


def test_a_bulk_edit_adds_a_tag(browser, name, sign_in, administrator, tmp_path):
    sign_in("/admin/vms/virtualmachine/?q=VM-0003")
    browser.click("#action-toggle")
    browser.click("[name=action] [value=change-settings]")
    browser.click("button[name=index]")
    browser.click("#change-tags [value=add]")
    browser.type("[name=value-tags]", f"from-{name}")
    browser.save_picture(tmp_path / "form.png")
    browser.click("[name=preview]")
    browser.type("[name=ask-reason]", "A test")
    browser.click("[name=confirm]")
    browser.wait_for("#result:not([data-progress])", "Done")
    assert administrator.get("/admin/vms/virtualmachine/export/").count(f"from-{name}") == 5


def test_a_screen_is_paired_and_shows_an_outage_in_red(browser, name, console, administrator, tmp_path):
    browser.open(f"{console.address}/wall/")
    wall.pair(browser, administrator, name, tmp_path)
    wall.check_outage(browser, administrator, name, tmp_path)
