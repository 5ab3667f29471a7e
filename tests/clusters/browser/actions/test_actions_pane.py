from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.browser

SHOW_NODE_DOWN = """document.getElementById('main').dataset.stamp = 'another';
document.dispatchEvent(new CustomEvent('live:frame'))"""
"""Shows a node as down, as an update from the server would."""


def test_the_actions_of_a_cluster_are_updated_when_its_nodes_change(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/utrecht/")
    with page.expect_request("**/clusters/utrecht/selection/**"):
        page.evaluate(SHOW_NODE_DOWN)


def test_the_actions_of_a_role_are_updated_when_the_other_node_is_paused(
    sign_in: Callable[..., Page], console: Console, resumed: Callable[[str, str], None]
) -> None:
    page = sign_in()
    page.goto("/clusters/utrecht/roles/")
    page.locator("#rows > .row", has_text="UTR-HV01").filter(has_text="Running").first.click()
    live_migrate = page.locator("#act-live-migrate")
    expect(live_migrate).to_be_enabled()
    resumed("utrecht", "UTR-HV02")
    visitor = Visitor(console, "admin", console.password)
    visitor.post("/clusters/utrecht/do/pause?kind=node", key="UTR-HV02", token="an-actions-pane")
    expect(live_migrate).to_be_disabled()


def test_escape_closes_the_search_and_clears_its_text(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/utrecht/")
    page.keyboard.press("Control+k")
    page.keyboard.type("hv01")
    expect(page.locator("#find .hit").first).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("#find")).to_be_hidden()
