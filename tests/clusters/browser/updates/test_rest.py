"""A page on which nothing changes uses almost no processor time."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.fixtures.browser import IGNORE_UPDATES
from tests.support.interrupted_connection import Connection

pytestmark = pytest.mark.browser

PATHS = ("/", "/clusters/amsterdam/", "/clusters/amsterdam/roles/", "/clusters/amsterdam/break/?sel=AMS-HV02",
         "/clusters/amsterdam/nodes/?view=board")  # fmt: skip
DOT = "#live .heartbeat"
APPEARANCE = "dot => { const style = getComputedStyle(dot); return [style.backgroundColor, style.boxShadow]; }"
HIDE = """hidden => {
  Object.defineProperty(document, 'hidden', { get: () => hidden, configurable: true });
  document.dispatchEvent(new Event('visibilitychange'));
}"""
SHOWN_AGES = """ages => ages.map(seconds => {
  const place = document.createElement('p');
  const now = window.clusterConsole.now();
  const moment = new Date(now - 1000 * seconds - 500).toISOString();
  place.innerHTML = `<time data-show="wall-age" datetime="${moment}"></time>`;
  window.clusterConsole.writeTimes(place);
  return place.textContent;
})"""
MAKE_OLDER = "age => age.setAttribute('datetime', new Date(Date.now() - 90000).toISOString())"


@pytest.mark.thorough
def test_an_unchanged_page_has_no_animations(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    for path in PATHS:
        page.goto(path)
        expect(page.locator("[data-live-word]")).to_have_text("Live")
        assert page.evaluate("document.getAnimations().map(each => each.effect.target.outerHTML)") == []


@pytest.mark.thorough
def test_the_dot_changes_with_a_message_and_shows_a_lost_connection(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    connection = Connection(page)
    page.clock.install()
    page.goto("/clusters/amsterdam/")
    dot = page.locator(DOT)
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    page.clock.pause_at(page.evaluate("Date.now() / 1000 + 5"))  # the clock must not have passed this moment yet
    expect(dot).to_have_class("heartbeat received")  # with the next message
    page.clock.resume()
    expect(dot).to_have_class("heartbeat")
    connected = dot.evaluate(APPEARANCE)
    connection.interrupt()
    page.clock.fast_forward(25_000)
    expect(page.locator("#band")).to_contain_text("Not connected since")
    filled, ring = dot.evaluate(APPEARANCE)
    assert filled == "rgba(0, 0, 0, 0)"  # the shape differs too, not only the colour
    assert ring != connected[1]


@pytest.mark.thorough
def test_ages_below_a_minute_grow_in_steps(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/")
    assert page.evaluate(SHOWN_AGES, [0, 9, 10, 39, 59, 61]) == ["< 10 s", "< 10 s", "10 s", "30 s", "50 s", "1 min"]


@pytest.mark.thorough
def test_ages_are_not_updated_on_a_hidden_page(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.clock.install()
    page.goto("/clusters/amsterdam/")
    age = page.locator("#strip time[data-seen-of]")
    expect(age).to_have_text("< 20 s")
    page.evaluate(IGNORE_UPDATES)
    page.evaluate(HIDE, True)
    age.evaluate(MAKE_OLDER)
    page.clock.run_for(2_000)
    assert age.inner_text() == "< 20 s"
    page.evaluate(HIDE, False)
    assert age.inner_text() == "1 min"
