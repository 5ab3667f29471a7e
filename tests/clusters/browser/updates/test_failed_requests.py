"""A proxy answers because the console is unreachable: the page keeps its content and names the error."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, Route, expect

from tests.support.browser.choosing import choose
from tests.support.interrupted_connection import Connection

pytestmark = pytest.mark.browser

ROLES = "/clusters/amsterdam/roles/"


def _bad_gateway(route: Route) -> None:
    route.fulfill(status=502, content_type="text/html", body="<html><body><h1>502 Bad Gateway</h1></body></html>")


def test_a_list_keeps_its_rows_and_can_be_filtered_again(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLES)
    rows, field, failed = (
        page.locator("#rows > .row"),
        page.locator("#list input[data-filter]"),
        re.compile(r"\?q=MON$"),
    )
    before = rows.count()
    page.route(failed, _bad_gateway)
    field.fill("MON")
    expect(page.locator("#band")).to_contain_text("502")
    assert rows.count() == before > 1
    field.fill("MON-01")
    expect(rows).to_have_count(1)
    expect(page.locator("#band")).to_be_hidden()


def test_a_dialog_names_the_error_and_keeps_the_entered_values(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(f"{ROLES}MON-01")
    choose(page, "set-priority")
    page.locator("#ask .btn.primary").wait_for()
    page.route("**/do/**", _bad_gateway)
    page.locator("#ask .btn.primary").click()
    expect(page.locator("#ask [role=alert]")).to_contain_text("502")
    expect(page.locator("#ask .choice input:checked")).to_have_count(1)


def test_a_filter_that_was_typed_without_a_connection_is_applied_afterwards(sign_in):
    page = sign_in()
    connection = Connection(page)
    page.goto(ROLES)
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    connection.interrupt()
    page.route("**/?q=*", lambda route: route.abort(), times=1)
    page.locator("#list input[data-filter]").fill("MON-01")
    expect(page.locator("#band")).to_be_visible()
    connection.restore()
    expect(page.locator("#rows > .row")).to_have_count(1)
    assert page.url.endswith("?q=MON-01")


def test_the_message_of_a_short_interruption_ends_with_it(sign_in):
    page = sign_in()
    connection = Connection(page)
    page.goto(ROLES)
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    connection.interrupt()
    page.route("**/menu/**", lambda route: route.abort())
    page.locator("#rows > .row").first.click(button="right")
    expect(page.locator("#band")).to_contain_text("The console did not respond.", use_inner_text=True)
    connection.restore()
    expect(page.locator("#band")).to_be_hidden()


@pytest.mark.thorough_variants
@pytest.mark.parametrize("failure", [_bad_gateway, lambda route: route.abort()], ids=["error", "no-connection"])
def test_a_failed_search_shows_no_earlier_results_and_can_be_repeated(sign_in, failure):
    page = sign_in()
    page.goto(ROLES)
    page.keyboard.press("Control+k")
    field, hits, message = page.locator("#find input[name=q]"), page.locator("#hits"), page.locator("#search-failed")
    field.fill("MON-01")
    expect(hits).to_contain_text("MON-01")
    page.route("**/find/?*", failure, times=1)
    field.fill("SQL-PROD-02")
    expect(message).to_be_visible()
    expect(hits).to_be_empty()
    field.press("Enter")
    expect(hits).to_contain_text("SQL-PROD-02")
    expect(message).to_be_hidden()
