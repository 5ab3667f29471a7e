"""The lists in a browser: readings, the choice of columns, and the details that open with a selection."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

ROLES = "/clusters/amsterdam/roles/"
OVERFLOW = "box => box.scrollWidth - box.clientWidth"


@pytest.mark.thorough
def test_readings_arrive_and_a_double_click_opens_the_row_that_the_details_cover(sign_in):
    page = sign_in((1366, 768))
    page.goto(ROLES)
    expect(page.locator('#rows [data-name="APP-PROD-01"] [data-use]')).to_have_text(re.compile(r"\d+ %"))
    expect(page.locator("#details")).to_be_hidden()
    assert page.locator("#list-body").evaluate(OVERFLOW) == 0
    row = page.locator("#rows > .row").nth(17)
    box, href = row.bounding_box(), row.get_attribute("data-href")
    page.mouse.click(box["x"] + 300, box["y"] + 10)
    expect(page.locator("#details h2")).to_be_visible()
    expect(row).to_be_in_viewport()
    page.mouse.down(click_count=2)
    page.mouse.up(click_count=2)
    page.wait_for_url(f"**{href}")


@pytest.mark.thorough
def test_a_tick_means_visible_at_every_width(sign_in):
    page = sign_in((1366, 768))
    page.goto(ROLES)
    head, box = page.get_by_role("columnheader", name="Tags"), page.locator("#columns").get_by_label("Tags")
    page.get_by_role("button", name="Columns").click()
    expect(box).not_to_be_checked()
    with page.expect_response("**/columns/role/"):
        box.check()
    page.reload()
    expect(head).to_be_visible()
    page.get_by_role("button", name="Columns").click()
    with page.expect_response("**/columns/role/"):
        page.get_by_role("button", name="Use the defaults").click()
    expect(head).to_be_hidden()
    expect(box).not_to_be_checked()


@pytest.mark.thorough
def test_closing_the_details_clears_the_selection_and_a_curve_leads_to_its_week(sign_in):
    page = sign_in((1366, 768))
    page.goto(f"{ROLES}?sel=APP-PROD-01")
    page.locator("#details").get_by_role("button", name="Close").click()
    expect(page.locator("#details")).to_be_hidden()
    expect(page.locator('#rows [data-name="APP-PROD-01"]')).to_be_focused()
    page.keyboard.press("ArrowDown")
    page.locator(".curves > a").first.click()
    page.locator("#usage [data-span=week]").click()
    expect(page.locator("#usage [data-span=week]")).to_have_attribute("aria-pressed", "true")
    expect(page.locator("#usage .lane").nth(1)).to_be_in_viewport()


@pytest.mark.thorough_variants
@pytest.mark.parametrize("language", ["nl", "en"])
def test_information_has_room_on_a_laptop(sign_in, language):
    page = sign_in((1366, 768), language=language)
    page.goto(ROLES)
    assert page.locator(".header-row .info").bounding_box()["width"] > 200
    assert page.locator("#list-body").evaluate(OVERFLOW) == 0


@pytest.mark.thorough
def test_the_information_of_an_operation_is_shown_in_full(sign_in):
    page = sign_in((1366, 768))
    page.goto("/clusters/amsterdam/operations/")
    overflow = f"cell => {{ cell.textContent = 'The node does not respond. '.repeat(6); return ({OVERFLOW})(cell); }}"
    assert page.locator("#rows .cell.info").first.evaluate(overflow) == 0


@pytest.mark.thorough
def test_sort_again_covers_no_row_and_leaves_room_for_the_quick_filters(sign_in):
    page = sign_in(language="nl")
    page.goto(f"{ROLES}?sort=processor")
    for width in (1920, 1366, 1024):
        page.set_viewport_size({"width": width, "height": 768})
        link = page.get_by_role("link", name="Opnieuw sorteren").bounding_box()
        assert link["y"] + link["height"] <= page.locator("#list-body").bounding_box()["y"]
        assert link["width"] < page.locator("#chips").bounding_box()["width"]


@pytest.mark.thorough
def test_the_csv_file_has_the_visible_columns(sign_in):
    page = sign_in((1366, 768))
    page.goto(ROLES)
    page.get_by_role("button", name="Columns").click()
    page.locator("#columns").get_by_label("Disk Size").check()
    page.keyboard.press("Escape")
    with page.expect_download() as download:
        page.get_by_role("link", name="CSV", exact=True).click()
    headings = download.value.path().read_text().partition("\n")[0]
    assert re.findall(r"([\w ]+) \(read-only\)", headings) == ["Disk Size"]
    page.get_by_role("button", name="Columns").click()
    with page.expect_response("**/columns/role/"):
        page.get_by_role("button", name="Use the defaults").click()
