"""The overview fits on a laptop, loads its readings, and keeps its lists still under the pointer."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

REVERSE_VOLUMES = """() => {
  const fresh = document.getElementById('rankings').cloneNode(true);
  const list = fresh.querySelector('#ranked-volumes');
  list.append(...[...list.children].reverse());
  for (const figure of list.querySelectorAll('.share .figure')) figure.textContent = '1 %';
  window.clusterConsole.applyParts(fresh.outerHTML);
}"""


def test_readings_arrive_and_the_period_can_be_chosen(sign_in):
    page = sign_in()
    page.set_viewport_size({"width": 1440, "height": 900})
    page.goto("/clusters/amsterdam/")
    expect(page.locator("#ranked-machines tr")).to_have_count(6, timeout=30_000)
    expect(page.locator("#meters")).to_contain_text("mean of")
    page.get_by_role("button", name="Week").click()
    expect(page.get_by_role("button", name="Week", pressed=True)).to_be_focused()
    expect(page.locator("#ranked-machines tr").first).to_be_in_viewport()


def test_a_list_gets_new_figures_under_the_pointer_and_its_new_order_afterwards(sign_in):
    page = sign_in()
    page.route_web_socket("**/*", lambda socket: None)  # a real frame would restore the order
    page.goto("/clusters/amsterdam/")
    names = page.locator("#ranked-volumes th")
    before = names.all_inner_texts()
    names.nth(2).hover()
    page.evaluate(REVERSE_VOLUMES)
    assert names.all_inner_texts() == before
    expect(page.locator("#ranked-volumes .share").first).to_have_text("1 %")
    page.mouse.move(0, 0)
    expect(names).to_have_text(before[::-1])
