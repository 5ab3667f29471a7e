"""The page of the API shows the schema from the console's own files, and sends a request with a token."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser


@pytest.mark.thorough
def test_a_request_can_be_tried(sign_in, console):
    token = console.manage("createtoken", "page", "--user", "admin", "--scope", "read").strip()
    page = sign_in()  # fails if the content policy refuses anything
    page.goto("/api/v1/docs")
    page.get_by_role("button", name="Authorize").click()
    page.locator(".auth-container input").fill(token)
    page.get_by_role("button", name="Apply credentials").click()
    page.get_by_role("button", name="Close", exact=True).last.click()
    page.locator("[data-tag=Account]").click()
    page.get_by_text("Show the account and the permissions of this token.").click()
    page.get_by_role("button", name="Try it out").click()
    page.get_by_role("button", name="Execute").click()
    expect(page.locator(".live-responses-table")).to_contain_text('"account": "admin"')
