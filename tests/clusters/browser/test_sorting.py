"""A list keeps its sorting when the user returns to it by the tree."""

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


def test_the_keyboard_leads_to_the_last_sorting(sign_in):
    page = sign_in()
    page.goto(ROLES)
    sort_by(page, "Memory")
    page.goto(CLUSTER)
    page.locator(f"#tree [role=treeitem]:has(a[href='{ROLES}'])").last.press("Enter")
    expect_sorted_by(page, "Memory")


def test_a_sorting_of_the_nodes_does_not_replace_the_chosen_board(sign_in):
    page = sign_in()
    page.goto(f"{CLUSTER}nodes/?view=list")
    sort_by(page, "Name")
    page.locator(".view-switch").get_by_role("link", name="Board").click()
    expect(page.locator(".node-card").first).to_be_visible()
    return_to(page, f"{CLUSTER}nodes/")
    assert "view=board" in page.url
