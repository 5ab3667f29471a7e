"""A list keeps its sorting when the user returns to it by the tree. Sorting keeps filter and selection."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

CLUSTER = "/clusters/amsterdam/"
ROLES = f"{CLUSTER}roles/"


def sort_by(page, column):
    with page.expect_navigation():
        page.locator(".header-row").get_by_role("link", name=column).click()


def return_to(page, path):
    page.goto(CLUSTER)
    with page.expect_navigation():
        page.locator(f"#tree a[href^='{path}']").first.click()


def expect_sorted_by(page, column):
    expect(page.locator(".header-row [aria-sort]")).to_have_text(column)


@pytest.mark.thorough
def test_the_tree_leads_to_the_last_sorting_and_a_url_keeps_its_own(sign_in):
    page = sign_in()
    page.goto(ROLES)
    sort_by(page, "Memory")
    page.goto(f"{ROLES}?sort=name")
    expect_sorted_by(page, "Name")
    return_to(page, ROLES)
    assert page.url.endswith("?sort=memory")
    expect_sorted_by(page, "Memory")
    sort_by(page, "Status")
    return_to(page, ROLES)
    assert page.url.endswith(ROLES)


@pytest.mark.thorough
def test_the_keyboard_leads_to_the_last_sorting(sign_in):
    page = sign_in()
    page.goto(ROLES)
    sort_by(page, "Memory")
    page.goto(CLUSTER)
    page.locator(f"#tree [role=treeitem]:has(a[href='{ROLES}'])").last.press("Enter")
    expect_sorted_by(page, "Memory")


@pytest.mark.thorough
def test_a_sorting_of_the_nodes_does_not_replace_the_chosen_board(sign_in):
    page = sign_in()
    page.goto(f"{CLUSTER}nodes/?view=list")
    sort_by(page, "Name")
    page.locator(".view-switch").get_by_role("link", name="Board").click()
    expect(page.locator(".node-card").first).to_be_visible()
    return_to(page, f"{CLUSTER}nodes/")
    assert "view=board" in page.url


def test_sorting_keeps_a_filter_that_has_not_been_applied_yet(sign_in):
    page = sign_in()
    page.goto(ROLES)
    page.route("**/roles/?q=SQL-PROD", lambda route: None)
    page.locator("#list input[data-filter]").fill("SQL-PROD")
    sort_by(page, "Memory")
    expect_sorted_by(page, "Memory")
    expect(page.locator("#list input[data-filter]")).to_have_value("SQL-PROD")
    expect(page.locator("#rows > .row")).to_have_count(4)


def test_sorting_keeps_the_selection_and_a_filter_ends_that_of_hidden_rows(sign_in):
    page = sign_in()
    page.goto(ROLES)
    marked = page.locator('#rows > .row[aria-selected="true"]')
    page.locator('#rows [data-name="MON-01"] .cell-state').click()
    sort_by(page, "Memory")
    expect(marked).to_have_attribute("data-name", "MON-01")
    expect(page.locator("#details h2")).to_have_text("MON-01")

    page.locator("[data-select-all]").click()  # too many for the URL
    count = page.locator("#rows > .row").count()
    sort_by(page, "Name")
    expect_sorted_by(page, "Name")
    expect(marked).to_have_count(count)
    expect(page.locator("#details")).to_contain_text(f"{count} selected")

    page.locator("#list input[data-filter]").fill("SQL-PROD")
    expect(page.locator("#details")).to_contain_text("4 selected")
    assert page.url.count("sel=") == 4
