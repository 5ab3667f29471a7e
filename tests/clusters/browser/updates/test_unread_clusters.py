"""Pages mark the clusters that a heartbeat calls unread, and remove the mark by themselves."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

OLD = re.compile(r"\bis-old\b")
MARK_UNREAD = """(pattern) => {
  window.plainApply ??= window.clusterConsole.applyFrame;
  const marked = (html) => html.replaceAll('=unread', '').replace(new RegExp(pattern, 'g'), '$&=unread');
  window.clusterConsole.applyFrame = (html) => window.plainApply(marked(html));
  const now = new Date().toISOString();
  const position = document.getElementById('at').cloneNode();
  position.dataset.seen = `1=${now} 2=${now}`;
  window.clusterConsole.applyFrame(position.outerHTML);
}"""


def mark_unread(page, ids):
    page.evaluate(MARK_UNREAD, rf"\b[{ids}]=\d{{4}}-[\dTZ:.+-]+")


def test_the_overview_shows_the_last_known_state_until_the_cluster_is_read_again(sign_in):
    page = sign_in()
    page.goto("/clusters/amsterdam/")
    mark_unread(page, "1")
    expect(page.locator("#unread")).to_contain_text(re.compile(r"has not read this cluster since \d\d:"))
    expect(page.get_by_role("link", name="Open Health")).to_have_attribute("href", "/health/details/")
    expect(page.locator("#answer .expired")).to_be_visible()
    expect(page.locator("[data-live-word]")).to_be_hidden()
    mark_unread(page, "2")
    expect(page.locator("#unread")).to_be_hidden()
    expect(page.locator("#answer .expired")).to_be_hidden()


def test_the_start_page_is_old_as_a_whole_only_if_no_cluster_is_read(sign_in):
    page = sign_in()
    mark_unread(page, "2")
    expect(page.locator("#unread")).to_contain_text("has not read 1 cluster since")
    expect(page.locator(".cluster-row.is-unread")).to_have_id("line-utrecht")
    expect(page.locator("#strip")).not_to_have_class(OLD)
    mark_unread(page, "0-9")
    expect(page.locator("#strip")).to_have_class(OLD)
