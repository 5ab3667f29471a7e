"""The first block of a summary fits a small screen, and its values keep their places."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

LAPTOP = (1366, 768)
PANELS = ("Failover", "Hardware")
MEASURE = """() => {
  const box = (selector) => document.querySelector(selector).getBoundingClientRect();
  const isInSight = (row) => {
    const { top, bottom } = row.getBoundingClientRect();
    return top >= box('.header-row').bottom - 1 && bottom <= box('#details').top + 1;
  };
  const rows = [...document.querySelectorAll('#rows > .row')].filter(isInSight).length;
  return [box('#tab').bottom - box('.glance').bottom, rows];
}"""


@pytest.mark.thorough_variants
@pytest.mark.parametrize("language", ["nl", "en"])
def test_the_first_block_needs_no_scrolling_below_twelve_rows(sign_in, language):
    page = sign_in(LAPTOP, language=language)
    page.goto("/clusters/amsterdam/roles/?sort=name&sel=APP-PROD-01")
    expect(page.locator(".curves b").first).to_be_visible()
    expect(page.locator("#picture")).to_be_visible()
    room, rows = page.evaluate(MEASURE)
    assert (room >= 0, rows) == (True, 12)
    page.set_viewport_size({"width": 1280, "height": 800})
    assert page.locator(".glance-remarks").evaluate("line => line.scrollWidth <= line.clientWidth")
    expect(page.locator(".glance-remarks li").nth(1)).to_be_in_viewport(ratio=1)
    page.set_viewport_size({"width": LAPTOP[0], "height": LAPTOP[1]})
    assert page.evaluate("document.getElementById('tab').scrollWidth === document.getElementById('tab').clientWidth")


@pytest.mark.thorough
def test_the_busiest_machines_of_a_node_come_first(sign_in):
    page = sign_in(LAPTOP)
    page.goto("/clusters/amsterdam/nodes/?view=list&sel=AMS-HV01")
    figures = page.locator("#busiest .num")
    expect(figures).to_have_count(6)
    shown = [int(text.rstrip(" %")) for text in figures.all_text_contents()]
    assert shown == sorted(shown, reverse=True)


@pytest.mark.thorough
def test_panels_beside_each_other_begin_at_the_same_height(sign_in):
    page = sign_in((1920, 1080))
    page.goto("/clusters/amsterdam/roles/APP-PROD-01")
    panels = (page.locator(".summary .panel", has=page.get_by_role("heading", name=name)) for name in PANELS)
    assert len({panel.bounding_box()["y"] for panel in panels}) == 1
