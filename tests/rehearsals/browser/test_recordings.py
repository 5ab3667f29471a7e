"""A rehearsal is recorded in the break panel, saved, downloaded and repeated."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.support.chromium import PATIENCE_MILLISECONDS

pytestmark = pytest.mark.browser


def violations(page):
    return {fault["id"]: fault["nodes"][0]["html"] for fault in Axe().run(page).response["violations"]}


@pytest.mark.thorough
def test_a_rehearsal_is_recorded_saved_and_repeated(sign_in, console):
    page = sign_in()
    page.goto("/clusters/utrecht/recordings/")
    page.get_by_role("button", name="Start recording").click()
    page.get_by_text("No steps yet.").wait_for()
    page.goto("/clusters/utrecht/break/?sel=UTR-HV02")
    # A fault that changes nothing for the other tests of this console.
    page.locator("#faults-node").get_by_text("Make the patch command fail").click()
    page.locator("#ask button.primary").click()
    page.locator("#faults-on").get_by_text("make the patch command fail").click()
    expect(page.locator(".recorded-steps li")).to_have_count(2, timeout=PATIENCE_MILLISECONDS)
    assert not violations(page)
    page.get_by_role("button", name="Stop recording").click()
    page.get_by_label("Name", exact=True).fill("Patching fails")
    page.get_by_role("button", name="Save as a scenario").click()
    page.get_by_role("button", name="Repeat on a new copy").click()
    page.get_by_text("Every step would end in the same way.").wait_for()
    assert not violations(page)
    with page.expect_download() as download:
        page.get_by_role("link", name="Download scenario").click()
    assert "fail patch-fails UTR-HV02" in console.manage("scenario", str(download.value.path()))
