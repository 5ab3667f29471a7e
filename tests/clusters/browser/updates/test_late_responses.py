"""Late responses do not replace what the user has typed or selected in the meantime."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, Request, expect

from tests.fixtures.browser import LOAD_READINGS_ONCE
from tests.support.delayed_responses import DelayedResponse

pytestmark = pytest.mark.browser

ADD_FAULT = """const fault = '<b class="fault-button"><i class="fault-name">A link</i></b>';
document.querySelector('#faults-on').insertAdjacentHTML('beforeend', fault);
document.dispatchEvent(new CustomEvent('live:frame'))"""
"""Adds a simulated fault to the page, as an update from the server would."""
DELAY_READINGS = """const text = Response.prototype.text;
Response.prototype.text = function () {
  const delay = this.url.endsWith('/SQL-PROD-02?at=') ? new Promise((end) => { window.endDelay = end; }) : null;
  return Promise.all([text.call(this), delay]).then(([body]) => body);
};"""
IS_UNDO_HIDDEN = """() => {
  const undo = document.createElement('button');
  undo.dataset.until = new Date(Date.now() + 60000).toISOString();
  undo.hidden = true;
  document.getElementById('tray').append(undo);
  window.clusterConsole.writeTimes(document.getElementById('tray'));
  return undo.hidden;
}"""


def test_enter_searches_for_the_typed_text_and_not_an_earlier_one(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.keyboard.press("Control+k")
    page.keyboard.type("SQL-PROD-02")
    expect(page.locator("#find .hit").first).to_contain_text("SQL-PROD-02")
    page.locator("#find input").fill("AMS-HV03")
    page.keyboard.press("Enter")
    page.wait_for_url("**/nodes/AMS-HV03")


def test_search_results_belong_to_the_complete_text(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.keyboard.press("Control+k")
    response = DelayedResponse(page, "**/find/?q=SQL")
    page.locator("#find input").fill("SQL")
    response.wait_for_request()
    page.locator("#find input").fill("AMS-HV03")
    expect(page.locator("#find .hit").first).to_contain_text("AMS-HV03")


def test_a_selection_stays_while_the_break_panel_is_updated(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/break/?sel=AMS-HV05")
    response = DelayedResponse(page, "**/break/?*", is_reload)
    page.evaluate(ADD_FAULT)
    response.wait_for_request()
    other = page.locator("#target option:not([selected]):not([disabled])[value*=role]").first.get_attribute("value")
    with page.expect_response("**/faults/**"):
        page.locator("#target").select_option(other)
    with page.expect_response("**/break/?*"):
        response.deliver()
    expect(page.locator("#target")).to_have_value(str(other))


def test_late_readings_of_another_machine_are_ignored(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.add_init_script(LOAD_READINGS_ONCE)
    page.add_init_script(DELAY_READINGS)
    page.goto("/clusters/amsterdam/roles/?q=SQL-PROD&sel=SQL-PROD-02")
    page.wait_for_function("() => Boolean(window.endDelay)")
    page.locator('#rows [data-name="SQL-PROD-03"]').click()
    expect(page.locator('[data-readings$="/SQL-PROD-03"] .curves')).to_be_visible()
    page.evaluate("() => { window.kept = document.querySelector('.curves'); window.endDelay() }")
    assert page.evaluate("document.querySelector('.curves') === window.kept")


@pytest.mark.thorough
def test_selecting_the_same_machine_again_keeps_its_readings(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.add_init_script(LOAD_READINGS_ONCE)
    page.goto("/clusters/amsterdam/roles/?q=SQL-PROD&sel=SQL-PROD-02")
    page.locator(".curves").wait_for()
    page.evaluate("window.kept = document.querySelector('.curves')")
    with page.expect_event("requestfinished", lambda request: "/selection/" in request.url):
        page.locator('#rows [data-name="SQL-PROD-02"]').click()
    expect(page.locator("#details h2")).to_have_text("SQL-PROD-02")
    assert page.evaluate("document.querySelector('.curves') === window.kept")


@pytest.mark.thorough
def test_an_undo_button_is_shown_immediately_after_an_update(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/nodes/?view=list")
    assert not page.evaluate(IS_UNDO_HIDDEN)


def is_reload(request: Request) -> bool:
    return request.headers.get("x-requested-with") == "live"


def test_select_all_waits_for_the_filtered_list(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/")
    response = DelayedResponse(page, "**/roles/?q=SQL-PROD*")
    page.locator("#list input[data-filter]").fill("SQL-PROD")
    response.wait_for_request()
    page.locator("[data-select-all]").click()
    expect(page.locator('#rows > .row[aria-selected="true"]')).to_have_count(0)
    response.deliver()
    rows = page.locator("#rows > .row")
    expect(rows).to_have_count(4)
    expect(page.locator('#rows > .row[aria-selected="true"]')).to_have_count(4)
    expect(page.locator("#details")).to_contain_text("4 selected")


def test_a_form_that_is_filled_in_before_the_scripts_have_run_shows_the_effect(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    script = DelayedResponse(page, "**/console*.js")  # htmx begins after all scripts are loaded
    page.goto("/clusters/amsterdam/machines/new/", wait_until="commit")
    page.locator("[name=memory]").fill("128")
    script.wait_for_request()
    script.deliver()
    expect(page.locator("#summary")).to_contain_text("128 GB")
