"""A rehearsal on a copy changes neither a wall with the usual settings nor a page of the original."""

import pytest
from playwright.sync_api import expect

from tests.support.console_process import Console, Visitor
from tests.walls.browser.test_wall import ADD_WALL, SCREEN

pytestmark = pytest.mark.browser

NODE, COPY = "UTR-HV02", "/clusters/trial-ground/"
WATCH = """selectors => {
  const read = () => [...document.querySelectorAll(selectors.join())].map(one => one.className + one.id);
  const before = JSON.stringify(read());
  window.differences = [];
  new MutationObserver(() => {
    const now = JSON.stringify(read());
    if (now !== before || /trial.ground/i.test(document.body.innerHTML)) window.differences.push(now);
  }).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
}"""
"""Notes each moment in which these elements differ, or the page names the copy. A reload loses the list."""


@pytest.fixture
def console(tmp_path):
    """A new demo without incidents. In the shared one, other tests leave the machines of a guest cluster together."""
    with Console(tmp_path, DJANGO_SETTINGS_MODULE="tests.support.browser.settings").prepare().serve() as serving:
        yield serving


@pytest.mark.thorough
def test_a_rehearsal_changes_neither_the_wall_nor_the_original(console, sign_in):
    console.manage("shell", "-v0", "-c", ADD_WALL)
    wall, original, page = sign_in(SCREEN), sign_in(), sign_in()
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("Live")
    wall.evaluate(WATCH, ["#wall-answer h1", "#wall-lines li", "#wall-map li"])
    original.goto("/clusters/utrecht/nodes/?view=list")
    original.evaluate(WATCH, ["#treebox > div", "[data-notice]", "#strip", "#rows > *"])

    visitor = Visitor(console, "admin", console.password)
    visitor.post("/clusters/utrecht/copy/", name="Trial ground")
    page.goto(f"{COPY}nodes/?view=list")
    expect(page.locator("#main")).to_contain_text(NODE)
    visitor.confirm(f"{COPY}do/break-power?kind=node", key=NODE, token="rehearsal")
    expect(page.locator("[data-notice]").first).to_contain_text(NODE, timeout=90_000)

    page.keyboard.press("Control+k")
    page.keyboard.type("drain utr-hv01")
    expect(page.locator(f"#hits a[href^='{COPY}']").first).to_contain_text("UTR-HV01")
    expect(page.locator("#hits [href*='/utrecht/'], #notices [hx-post*='/utrecht/']")).to_have_count(0)
    page.keyboard.press("Escape")

    dutch = sign_in(language="nl")
    dutch.goto(COPY)
    assert dutch.locator(".copy-band p").evaluate("text => text.scrollHeight < text.parentElement.clientHeight")
    dutch.close()

    page.get_by_role("link", name="Delete copy").click()
    page.get_by_role("button", name="Delete copy").click()
    expect(page.get_by_role("heading", name="All clusters", exact=True)).to_be_visible()
    expect(wall.locator("#wall-age")).to_contain_text("Live")
    expect(original.locator("[data-bell-count]")).to_be_hidden()
    assert (wall.evaluate("window.differences"), original.evaluate("window.differences")) == ([], [])
