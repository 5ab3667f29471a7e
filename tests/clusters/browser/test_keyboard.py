"""Everything can be done with the keyboard, and the focus is where the next key is expected."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.choosing import choose

pytestmark = pytest.mark.browser

ROLES = "/clusters/amsterdam/roles/"
SMALL = (700, 800)
ZOOMED = (720, 450)
IS_IN_SIGHT = """() => {
  const row = document.activeElement, box = row.getBoundingClientRect();
  return [box.top + 2, box.bottom - 2].every((y) => row.contains(document.elementFromPoint(box.left + 20, y)));
}"""


def test_enter_confirms_the_chosen_target_node(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(f"{ROLES}?q=MON-01")
    row = page.locator("#rows > .row")
    row.click()
    row.press("Shift+F10")
    page.get_by_role("menuitem", name="Move", exact=True).press("ArrowRight")
    page.locator("#menu-item-live-migrate").press("Enter")
    target = page.locator("#dialog .node-choice input:checked")
    expect(target).to_be_attached()
    for _ in range(10):
        if not target.evaluate("field => field === document.activeElement"):
            page.keyboard.press("Shift+Tab")
    expect(target).to_be_focused()
    with page.expect_response("**/do/live-migrate?*") as answer:
        page.keyboard.press("Enter")
    assert answer.value.status == 204
    expect(page.locator("#dialog")).to_be_hidden()


def test_a_dialog_that_interrupts_service_has_the_focus_on_cancel(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(f"{ROLES}PRINT-02")
    choose(page, "save")
    expect(page.locator("#ask [data-close]")).to_be_focused()


def test_the_slash_key_moves_to_the_filter_or_the_search(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.keyboard.press("/")
    expect(page.locator("#find input")).to_be_focused()
    page.goto(ROLES)
    page.keyboard.press("/")
    expect(page.locator("#list input[data-filter]")).to_be_focused()


@pytest.mark.thorough
def test_the_search_offers_the_last_page_and_opens_a_new_tab(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/SQL-PROD-02")
    page.goto("/")
    page.keyboard.press("Control+k")
    expect(page.get_by_role("group", name="Recent").get_by_role("option").first).to_contain_text("SQL-PROD-02")
    page.keyboard.type("sql-prod-03")
    with page.context.expect_page() as opened:
        page.keyboard.press("Control+Enter")
    opened.value.wait_for_url("**/roles/SQL-PROD-03")


def test_f6_moves_from_the_tree_to_the_current_row(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(f"{ROLES}?sel=MON-01")
    page.locator('.tree-box [tabindex="0"]').focus()
    page.keyboard.press("F6")
    expect(page.locator('#rows > .row[aria-selected="true"]')).to_be_focused()


def test_the_tree_can_be_used_on_a_small_screen(sign_in: Callable[..., Page]) -> None:
    page = sign_in(SMALL)
    page.goto(ROLES)
    opener = page.locator("[data-open-tree]")
    opener.press("Enter")
    expect(opener).to_have_attribute("aria-expanded", "true")
    expect(page.locator('.tree-box [role="treeitem"]:focus')).to_contain_text("Roles")
    page.keyboard.press("Escape")
    expect(opener).to_be_focused()
    expect(opener).to_have_attribute("aria-expanded", "false")


def test_preferred_owners_can_be_ordered(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(f"{ROLES}MON-01")
    choose(page, "set-preferred-owners")
    nodes = page.locator(".order li")
    for name in ("AMS-HV05", "AMS-HV06"):
        nodes.filter(has_text=name).locator("input").press("Space")
    expect(nodes.nth(0)).to_contain_text("AMS-HV05")
    expect(nodes.nth(1).locator("input")).to_be_focused()
    nodes.nth(1).locator("[name=up]").press("Enter")
    expect(nodes.nth(0)).to_contain_text("AMS-HV06")
    expect(nodes.nth(0).locator("[name=up]")).to_be_focused()
    expect(nodes.nth(0).locator("[name=up]")).to_have_attribute("aria-disabled", "true")
    expect(page.locator("#dialog [role=status]").first).to_have_text("AMS-HV06, now 1 of 2")
    expect(page.locator("#dialog")).to_be_visible()


@pytest.mark.thorough
def test_the_operations_pane_never_hides_the_focused_row(sign_in: Callable[..., Page]) -> None:
    """At 200 % zoom, a window of 1440 × 900 has room for 720 × 450."""
    page = sign_in(ZOOMED)
    page.goto(ROLES)
    page.locator("#rows > .row").first.focus()
    for _ in range(14):
        page.keyboard.press("ArrowDown")
        assert page.evaluate(IS_IN_SIGHT), page.locator(":focus").inner_text()
