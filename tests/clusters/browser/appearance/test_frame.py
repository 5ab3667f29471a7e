"""Top bar, strip and tree have the same place on all pages, and are live on all of them."""

from collections.abc import Callable
from itertools import pairwise

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

pytestmark = pytest.mark.browser

OF_CLUSTER = ("", "roles/", "nodes/", "events/", "operations/", "patching/", "connection/")
OUTSIDE = ("/", "/incidents/", "/tokens/", "/sessions/", "/help/actions/", "/look-back/", "/clusters/missing/")
CORNERS = """() => ['#tree', '#strip', '.find-box', '.account-button'].map((selector) => {
  const box = document.querySelector(selector).getBoundingClientRect();
  return [selector, Math.round(box.x), Math.round(box.y)];
})"""


@pytest.mark.thorough
def test_the_frame_has_the_same_coordinates_on_all_pages(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    corners = {}
    for path in (*(f"/clusters/amsterdam/{name}" for name in OF_CLUSTER), *OUTSIDE):
        page.goto(path)
        assert page.locator("#strip").count() == 1, path
        expect(page.locator("[data-live-word]")).to_have_text("Live")
        corners[path] = page.evaluate(CORNERS)
    assert corners == dict.fromkeys(corners, corners["/"])


def test_a_page_of_settings_says_that_it_is_not_connected_and_stays_usable(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    is_reachable = False

    def connect(route: WebSocketRoute) -> None:
        if is_reachable:
            route.connect_to_server()
        else:
            route.on_message(lambda _message: route.close())

    page.route_web_socket("**/live/**", connect)
    page.goto("/tokens/")
    page.evaluate("document.querySelector('#main h1').textContent = 'Shown only once'")
    expect(page.locator("[data-live-word]")).to_have_text("Not connected")
    expect(page.locator("body.frame-stale:not(.stale, .actions-off)")).to_be_visible()
    page.evaluate("document.querySelector('#tree-utrecht .tree-label').textContent = 'Outdated'")
    is_reachable = True
    expect(page.locator("[data-live-word]")).to_have_text("Live", timeout=20_000)
    expect(page.locator("#tree")).not_to_contain_text("Outdated")
    expect(page.locator("#main h1")).to_have_text("Shown only once")


def test_a_new_page_says_connecting_only_after_a_second(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.route_web_socket("**/live/**", lambda _route: None)
    page.clock.install(time=0)
    page.clock.pause_at(60)
    page.goto("/")
    expect(page.locator("[data-live-word][data-starting]")).to_have_count(1)
    page.clock.run_for(1100)
    expect(page.locator("[data-live-word]:not([data-starting])")).to_have_text("Connecting")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("language", ["nl", "en"])
def test_no_description_or_quick_filter_of_events_is_cut(sign_in: Callable[..., Page], language: str) -> None:
    page = sign_in()
    page.set_viewport_size({"width": 1366, "height": 768})
    page.context.add_cookies([{"name": "django_language", "value": language, "url": page.url}])
    page.goto("/clusters/amsterdam/events/")
    descriptions = page.locator("#rows .cell.info")
    descriptions.first.evaluate("cell => cell.textContent = 'A long description. '.repeat(20)")
    assert descriptions.first.bounding_box()["width"] > 450
    is_cut = "all => all.some(each => each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight)"
    assert not page.locator("#rows .cell.info, #chips").evaluate_all(is_cut)


def test_a_time_before_midnight_shows_its_date(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/tokens/")
    texts = page.evaluate("""() => [0, -1000].map((offset) => {
      const time = document.createElement('time');
      const now = new Date(2030, 0, 4, 0, 30);
      window.clusterConsole.setTime(now.toISOString());
      time.dateTime = new Date(new Date(2030, 0, 4).getTime() + offset).toISOString();
      window.clusterConsole.writeTimes(time);
      return time.textContent;
    })""")
    assert texts == ["00:00:00", "3 Jan, 23:59:59"]


@pytest.mark.thorough
@pytest.mark.parametrize("width", [390, 1000, 1366, 1920])
def test_each_check_box_of_patching_has_its_own_line(sign_in: Callable[..., Page], width: int) -> None:
    page = sign_in()
    page.set_viewport_size({"width": width, "height": 900})
    page.goto("/clusters/amsterdam/patching/")
    page.evaluate("document.querySelectorAll('#main details').forEach(each => each.open = true)")
    boxes = [label.bounding_box() for label in page.locator(".run-settings .checkbox:visible").all()]
    assert len(boxes) > 1
    assert all(upper["y"] + upper["height"] <= lower["y"] + 0.5 for upper, lower in pairwise(boxes))
