"""The page that copies a cluster proposes a neutral name, and shows that it is working."""

import pytest
from playwright.sync_api import expect

pytestmark = [pytest.mark.browser, pytest.mark.thorough]


def test_replaced_names_get_a_neutral_name_and_the_button_shows_the_work(sign_in):
    page = sign_in()
    page.goto("/clusters/amsterdam/copy/")
    name = page.locator("#name")
    usual = name.input_value()
    page.check("#replace")
    expect(name).to_have_value("CLUSTER copy")
    page.get_by_label("Keep the names").check()
    expect(name).to_have_value(usual)
    name.fill("Course")
    page.check("#replace")
    expect(name).to_have_value("Course")

    # With the status 204, the browser stays on the page as it does while it waits.
    page.route("**/copy/", lambda route: route.fulfill(status=204))
    page.get_by_role("button", name="Create copy").click(no_wait_after=True)
    expect(page.get_by_role("button", name="Copying")).to_be_disabled()
    expect(page.locator("[data-copying]")).to_contain_text("roles…")
