"""A printed list contains all rows, the name of the cluster and the time of the data."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

pytestmark = pytest.mark.browser

PAPER = (794, 1123)
PAGES = re.compile(rb"/Type /Page\b")


def test_a_list_is_printed_with_all_its_rows_and_without_buttons(sign_in: Callable[..., Page]) -> None:
    page = sign_in(PAPER)
    page.goto("/clusters/amsterdam/roles/")
    assert len(PAGES.findall(page.pdf())) == 2
    page.emulate_media(media="print")
    expect(page.locator("#printed")).to_contain_text(re.compile(r"AMS-CLUSTER01.*\d\d:\d\d:\d\d"))
    for pressed in ("#top", "#tree", "#actions", "#tray"):
        expect(page.locator(pressed)).to_be_hidden()
    last = page.locator("#rows > .row").last.bounding_box()
    assert last
    assert last["y"] > PAPER[1]
    assert page.evaluate("document.documentElement.scrollWidth") <= PAPER[0]
    assert page.locator(".header-row").evaluate("head => getComputedStyle(head).display") == "table-header-group"
