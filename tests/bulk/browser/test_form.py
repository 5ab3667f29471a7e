"""The forms of a bulk edit keep what was entered."""

import pytest
from playwright.sync_api import expect

from tests.bulk.browser import pages

pytestmark = pytest.mark.browser


@pytest.mark.thorough
def test_a_typing_error_is_corrected_and_going_back_keeps_all_changes(sign_in):
    page = sign_in()
    pages.open_form(page, "APP-TEST-02")
    pages.enter(page, memory_mb=("set", "16384"), tags=("add", "ring-9"), priority="=3000")
    page.locator("[name=preview]").click()
    expect(page.locator("#error-memory_mb")).to_be_visible()
    memory = page.locator("[name=value-memory_mb]")
    expect(memory).to_be_focused()
    expect(memory).to_have_value("16384")

    memory.fill("9")
    page.locator("[name=preview]").click()
    expect(page.locator("#changed th[scope=row]")).to_have_count(3)
    changes = page.locator("#changed").inner_text()

    page.get_by_role("link", name="Back to the form").click()
    expect(memory).to_be_visible()
    page.locator("[name=preview]").click()
    expect(page.locator("#changed")).to_have_text(changes, use_inner_text=True)


def test_a_corrected_file_is_previewed_and_applied_with_all_columns(sign_in):
    page = sign_in()
    page.goto(f"{pages.MACHINES}import/")
    for priority, answer in (("P2", ".errornote"), ("No Auto Start", "#changed")):
        content = f"Name,Priority\nAPP-TEST-03,{priority}".encode()
        page.locator("[name=file]").set_input_files({"name": "a.csv", "mimeType": "text/csv", "buffer": content})
        page.get_by_role("button", name="Preview changes").click()
        expect(page.locator(answer)).to_be_visible()
    pages.confirm(page)
    pages.ends_with(page, "Done")
    pages.undo(page, "Done")


@pytest.mark.thorough
def test_the_back_button_of_the_browser_returns_to_what_was_entered(sign_in):
    page = sign_in()
    pages.open_form(page, "APP-TEST-02")
    for how, value in (("set", "6"), ("increase", "1")):
        pages.preview(page, memory_mb=(how, value))
        page.go_back()
        expect(page.locator("[name=how-memory_mb]")).to_have_value(how)
        expect(page.locator("[name=value-memory_mb]")).to_have_value(value)
        page.go_forward()
        page.get_by_role("link", name="Back to the form").click()


@pytest.mark.thorough
def test_the_console_still_follows_the_system_theme_after_a_visit_to_the_django_admin(sign_in):
    page = sign_in()
    page.goto("/admin/")
    page.goto("/")
    expect(page.locator("[data-theme-set=system]").first).to_have_attribute("aria-pressed", "true")
