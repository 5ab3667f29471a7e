"""The query of the page Events in a browser: its address, its times, and saved queries."""

from collections.abc import Callable
from urllib.parse import parse_qs, urlsplit

import pytest
from playwright.sync_api import Page, expect

pytestmark = pytest.mark.browser

EVENTS = "/clusters/amsterdam/events/"


def test_the_address_follows_the_query(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(EVENTS)
    page.get_by_label("Event IDs").fill("-1201")
    expect(page.get_by_role("link", name="Clear filter").first).to_be_visible()
    page.locator("[name=last]").select_option("between")
    page.get_by_label("Beginning of the period").fill("2026-01-02T03:04")
    page.get_by_label("Beginning of the period").blur()
    in_utc = page.evaluate("new Date('2026-01-02T03:04').toISOString().slice(0, 16) + 'Z'")
    page.wait_for_url("**from=*")
    assert parse_qs(urlsplit(page.url).query) == {"ids": ["-1201"], "last": ["between"], "from": [in_utc]}
    page.reload()
    expect(page.get_by_label("Beginning of the period")).to_have_value("2026-01-02T03:04")
    page.locator("[name=last]").select_option("week")
    page.wait_for_url("**last=week")
    assert parse_qs(urlsplit(page.url).query) == {"ids": ["-1201"], "last": ["week"]}


@pytest.mark.thorough
def test_a_saved_query_opens_with_one_click(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(f"{EVENTS}?chip=information")
    page.get_by_text("Logs", exact=True).click()
    page.get_by_label("Operational").check()
    page.wait_for_url("**log=operational")
    page.get_by_role("button", name="Saved queries").click()
    page.get_by_label("Save the current query as").fill("Starts and moves")
    with page.expect_navigation():
        page.get_by_role("button", name="Save", exact=True).click()
    page.goto(EVENTS)
    page.get_by_role("button", name="Saved queries").click()
    page.get_by_role("link", name="Starts and moves").click()
    page.wait_for_url("**?chip=information&log=operational")
    page.get_by_role("button", name="Saved queries").click()
    page.get_by_role("button", name="Delete the query Starts and moves").click()
    expect(page.get_by_role("link", name="Starts and moves")).to_have_count(0)
