"""Details of an object are updated without reloading the page."""

import re
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.choosing import choose

pytestmark = pytest.mark.browser

MACHINE = "/clusters/amsterdam/roles/LAB-01"
BREAK = "/clusters/utrecht/break/?sel=UTR-HV02"


@pytest.fixture
def panel(sign_in: Callable[..., Page]) -> Iterator[Page]:
    """The page that simulates failures of a node. After the test, the node gets its power back and is up again."""
    page = sign_in()
    page.goto(BREAK)
    yield page
    page.goto("/clusters/utrecht/break/")
    node = page.locator("#topology [data-node='UTR-HV02']")
    _set_speed(page, "100×")  # otherwise, the node starts for more than a minute
    if (repair := page.locator("#faults-on button")).count():
        expect(node).to_contain_text("Down")
        repair.first.click()
    expect(page.locator("#faults-on button")).to_have_count(0)
    expect(node).to_contain_text("Up")
    _set_speed(page, "1×")


def _set_speed(page: Page, speed: str) -> None:
    """Set the clock of the cluster on the page that simulates failures."""
    button = page.locator("#speed").get_by_role("button", name=speed, exact=True)
    button.click()
    expect(button).to_have_attribute("aria-pressed", "true")


def run_action(page: Page, action: str) -> None:
    """Start an action of the object on the page, and confirm it."""
    choose(page, action)
    page.locator("#ask .primary").click()
    expect(page.locator("#dialog")).to_be_hidden()


@pytest.mark.thorough
def test_the_start_time_is_shown_while_the_machine_runs(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(MACHINE)
    start_time = page.locator(".glance-remarks li", has_text=re.compile("^Up for"))
    expect(start_time).to_have_count(0)
    run_action(page, "start-role")
    expect(start_time).to_have_count(1)
    run_action(page, "save")
    expect(start_time).to_have_count(0)


@pytest.mark.thorough
def test_the_forecast_of_a_power_failure_disappears_when_it_is_simulated(panel: Page) -> None:
    forecast = panel.locator("#forecast")
    expect(forecast).to_contain_text("If you cut the power of UTR-HV02 now")
    panel.locator("#faults-node").get_by_text("Cut the power").click()
    panel.locator("#ask .dialog-footer .btn").last.click()
    expect(forecast).to_be_hidden()
    panel.reload()
    expect(panel.locator("#faults-on button")).to_have_count(1)
    expect(forecast.locator("h2")).to_have_count(0)


def test_the_longest_dutch_words_fit_into_the_list_of_roles(sign_in: Callable[..., Page]) -> None:
    page = sign_in((1920, 1080), language="nl")  # narrower windows leave out the priority
    page.goto("/clusters/amsterdam/roles/?q=LAB")
    cells = page.locator("#rows > .row").first.get_by_role("gridcell")
    expect(cells.filter(has_text="Niet automatisch starten")).to_be_visible()
    cells.nth(1).locator(".word").evaluate("(word) => { word.textContent = 'Livemigratie in de wachtrij'; }")
    too_long = "(cells) => cells.filter((cell) => cell.scrollWidth > cell.clientWidth).map((cell) => cell.textContent)"
    assert cells.evaluate_all(too_long) == []
