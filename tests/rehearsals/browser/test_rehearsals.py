"""One click runs the ready-made rehearsals in their own process, and the report fits on one sheet of paper."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.clusters.browser.appearance.test_print import PAGES

pytestmark = pytest.mark.browser
RUN_MILLISECONDS = 300_000  # on a busy computer, the process gets little time


@pytest.mark.thorough
def test_one_click_gives_a_report_of_one_page_in_which_a_loss_can_be_accepted(sign_in):
    page = sign_in()
    page.goto("/clusters/amsterdam/rehearsals/")
    page.get_by_role("button", name="Run the rehearsals").click()
    finding = page.get_by_role("heading", name="All machines of DC-PROD are on CSV-PROD-01")
    expect(finding).to_be_visible(timeout=RUN_MILLISECONDS)
    assert len(PAGES.findall(page.pdf(format="A4"))) == 1
    assert not Axe().run(page).response["violations"]

    row = page.get_by_role("row", name="CSV-PROD-01")
    row.get_by_role("button", name="Accept…").click()
    page.get_by_label("Reason").fill("New storage is ordered")
    page.keyboard.press("Enter")
    expect(row).to_contain_text("Accepted by admin: New storage is ordered")
    expect(finding).to_be_hidden()
    row.get_by_role("button", name="Stop accepting").click()
    expect(finding).to_be_visible()
