"""What decides is in view of the button."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

CLUSTER = "/clusters/amsterdam"
DIALOGS = (
    "shut-down?kind=role&key=MON-02",
    "restart-machine?kind=role&key=MON-02",
    "take-disk-offline?kind=disk&key=CSV-SQL-01",
    "take-disk-offline?kind=disk&key=CSV-PROD-01&key=CSV-TEST-01",
)
PAGES = ("plan/pause-drain?kind=node&key=AMS-HV06", "patching/")
SCROLLING = """(root) => [document.documentElement, ...document.querySelectorAll(`${root}, ${root} *`)]
  .filter((box) => box === document.documentElement || ['auto', 'scroll'].includes(getComputedStyle(box).overflowY))
  .filter((box) => box.scrollHeight > box.clientHeight + 1).map((box) => box.className)"""


def assert_in_view(page, root, button):
    expect(page.locator(f"{root} .confirm-answer:not(.uncertain)")).to_be_in_viewport(ratio=1)
    expect(page.locator(button).first).to_be_in_viewport(ratio=1)
    assert set(page.evaluate(SCROLLING, root)) <= {"movers-box", "run-form", "aftermath"}


@pytest.mark.thorough
def test_only_the_table_and_the_patching_form_scroll(sign_in):
    page = sign_in((1366, 650))
    for path in PAGES:
        page.goto(f"{CLUSTER}/{path}")
        assert_in_view(page, "#main", ".action-bar .primary")
    page.goto(f"{CLUSTER}/roles/")
    for path in DIALOGS:
        page.evaluate("url => htmx.ajax('GET', url, {target: '#dialog', swap: 'innerHTML'})", f"{CLUSTER}/do/{path}")
        assert_in_view(page, "#dialog", ".dialog-footer .primary")
        page.keyboard.press("Escape")
        expect(page.locator("#ask")).to_have_count(0)


@pytest.mark.thorough
def test_the_top_edge_stays_and_a_critical_answer_makes_the_button_red(sign_in):
    page = sign_in()
    page.goto(f"{CLUSTER}/roles/")
    held = []
    page.route("**/forecast/**", lambda route: held.append(route))
    url = f"{CLUSTER}/do/shut-down-forced?kind=role&key=MON-02"
    page.evaluate("url => htmx.ajax('GET', url, {target: '#dialog', swap: 'innerHTML'})", url)
    expect(page.locator("#dialog .confirm-answer.crit.uncertain")).to_be_visible()
    top = page.locator("#dialog").bounding_box()["y"]
    page.unroute("**/forecast/**")
    expect(page.locator("#dialog")).to_contain_text("Forecast of")
    assert page.locator("#dialog").bounding_box()["y"] == top
    colour = page.locator(".dialog-footer .primary").evaluate("button => getComputedStyle(button).backgroundColor")
    red, green, _blue = map(int, colour.removeprefix("rgb(").removesuffix(")").split(","))
    assert red > 2 * green
    assert not Axe().run(page).response["violations"]
