"""The update of one row has the browser compute the styles of that row, not those of the whole list."""

import json

import pytest
from playwright.sync_api import expect

from tests.fixtures.browser import IGNORE_UPDATES

pytestmark = pytest.mark.browser

CHANGE_ONE_ROW = """() => {
  const row = document.querySelector('#rows > .row').cloneNode(true);
  row.classList.toggle('is-calm');
  row.querySelector('.state').className = 'state tone-work';
  row.querySelector('.word').replaceWith(Object.assign(document.createElement('b'), { textContent: 'Moving' }));
  const more = document.getElementById('more').cloneNode(true);
  more.append(document.createElement('span'));
  window.applyMessage(row.outerHTML + more.outerHTML);
  return document.body.offsetHeight;
}"""


def test_a_changed_row_does_not_have_the_other_rows_computed_again(sign_in):
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/")
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    page.evaluate("void (window.applyMessage = window.clusterConsole.applyFrame)")
    page.evaluate(IGNORE_UPDATES)
    in_list = page.evaluate("document.body.offsetHeight && document.querySelectorAll('#rows *').length")
    browser = page.context.browser
    browser.start_tracing(page=page, categories=["devtools.timeline"])
    page.evaluate(CHANGE_ONE_ROW)
    events = json.loads(browser.stop_tracing())["traceEvents"]
    computed = [event["args"].get("elementCount", 0) for event in events if event["name"] == "UpdateLayoutTree"]
    assert 0 < max(computed) < in_list / 3
