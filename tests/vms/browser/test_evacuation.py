"""The plan of an evacuation follows the chosen volume, and its button sends that volume."""

from urllib.parse import parse_qs

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser


def test_the_chosen_volume_is_planned_and_requested(sign_in):
    page = sign_in()
    page.goto("/clusters/amsterdam/evacuate/CSV-TEST-01")
    page.get_by_label("To", exact=True).focus()
    page.get_by_label("To", exact=True).select_option("CSV-SQL-01")
    expect(page.locator("#main table")).to_contain_text("CSV-SQL-01")
    expect(page.locator("#main table")).not_to_contain_text("CSV-PROD")
    expect(page.get_by_label("To", exact=True)).to_be_focused()
    assert page.url.endswith("?volume=CSV-SQL-01")
    page.route("**/do/evacuate-volume*", lambda route: route.fulfill(status=204))  # other tests use this console
    with page.expect_request("**/do/evacuate-volume*") as sent:
        page.get_by_role("button", name="Start the evacuation").click()
    assert parse_qs(sent.value.post_data)["volume"] == ["CSV-SQL-01"]
