"""A proxy answers because the console is unreachable: the page keeps its content and names the error."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, Route, expect

from tests.support.browser.choosing import choose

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
