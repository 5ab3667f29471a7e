"""The lines below a cluster are loaded when it is opened, and stay current from then on."""

import json
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

pytestmark = pytest.mark.browser

APPLY_FRAME = """async (item) => {
  const html = await (await fetch(item.dataset.branch)).text();
  window.clusterConsole.applyFrame(html.replaceAll('>Nodes<', '>Servers<'));
  return document.querySelector(`#${item.id}-nodes-link .tree-label`)?.textContent.trim();
}"""
"""Renames a line, as an update from the server would. Returns its text at once, because a real update would change it
back."""


def test_a_cluster_is_opened_with_the_keyboard_and_stays_open_outside_clusters(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/")
    other = page.locator('.tree-box [aria-level="1"][aria-expanded="false"]').first
    name = other.get_attribute("id")
    opened, below = page.locator(f"#{name}"), page.locator(f"#{name} [aria-level='2']")
    assert below.count() == 0
    opened.focus()
    page.keyboard.press("ArrowRight")
    expect(opened).to_have_attribute("aria-expanded", "true")
    expect(opened).to_be_focused()
    page.keyboard.press("ArrowDown")
    expect(below.first).to_be_focused()
    expect(page.locator("#tree-amsterdam")).to_have_attribute("aria-expanded", "false")
    page.goto("/tokens/")
    expect(opened).to_have_attribute("aria-expanded", "true")
    expect(below.first).to_be_visible()
    opened.locator("[data-twist]").first.click()
    expect(below.first).to_be_hidden()
    page.reload()
    expect(opened).to_have_attribute("aria-expanded", "false")


def test_updates_change_only_lines_that_were_loaded(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/")
    other = page.locator('.tree-box [aria-level="1"][aria-expanded="false"]').first
    name = other.get_attribute("id")
    opened, nodes = page.locator(f"#{name}"), page.locator(f"#{name}-nodes-link .tree-label")
    assert opened.evaluate(APPLY_FRAME) is None
    assert nodes.count() == 0
    opened.locator("[data-twist]").first.click()
    expect(nodes).to_have_text("Nodes")
    assert opened.evaluate(APPLY_FRAME) == "Servers"
    expect(opened).to_have_attribute("aria-expanded", "true")


@pytest.mark.thorough
def test_a_page_asks_for_the_lines_below_other_clusters_after_one_was_opened(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    sent = []
    page.on("websocket", lambda socket: socket.on("framesent", lambda text: sent.append(json.loads(text)["open"])))
    with page.expect_websocket(lambda socket: "roles" in socket.url):
        page.goto("/clusters/amsterdam/roles/")
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    own, other = (page.locator(f"#tree-{slug}").get_attribute("data-number") for slug in ("amsterdam", "utrecht"))
    with page.expect_websocket() as second:
        page.locator("#tree-utrecht [data-twist]").click()
    second.value.wait_for_event("framereceived")
    assert (own in sent, sent[-1]) == (True, f"{own}.{other}")
