"""The forecast of a drain agrees with the result, and says when it is outdated."""

import re
from collections.abc import Callable, Iterator

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

from tests.support.browser.choosing import choose

pytestmark = pytest.mark.browser

CLUSTER = "/clusters/amsterdam"
NODE, OTHER = "AMS-HV04", "AMS-HV05"
PLAN = f"{CLUSTER}/plan/pause-drain?kind=node&key="


@pytest.fixture
def page(sign_in: Callable[..., Page], resumed: Callable[[str, str], None]) -> Iterator[Page]:
    """The page of an administrator. Its cluster has no random events, and drained nodes are resumed after the test."""
    page = sign_in()
    for node in (NODE, OTHER):
        resumed("amsterdam", node)
    _press(page, "Random events: on", "Random events: off")
    yield page
    page = sign_in()  # the other page may be in any state
    _press(page, "1×")
    _press(page, "Random events: off", "Random events: on")


@pytest.mark.thorough
def test_a_drain_agrees_with_its_forecast(page: Page) -> None:
    page.goto(f"{CLUSTER}/nodes/{NODE}")
    choose(page, "pause-drain")
    page.wait_for_url(f"**{PLAN}{NODE}")
    lines = page.locator(".forecast-panel tbody tr")
    expect(page.locator(".confirm-answer")).to_contain_text(re.compile(r"All \d+ roles can leave"))
    expect(page.locator(".forecast-panel")).to_contain_text("cluster (simulator)")
    assert not Axe().run(page).response["violations"]
    expected = {line.locator("th").inner_text(): line.locator("td").last.inner_text() for line in lines.all()}
    page.locator(".action-bar button.primary").click()
    page.wait_for_url(f"**{CLUSTER}/nodes/**")
    _press(page, "100×")
    page.goto(f"{CLUSTER}/nodes/?sel={NODE}")
    expect(page.locator(f'#rows [data-name="{NODE}"]')).to_contain_text("drained")
    for role, move in expected.items():
        page.goto(f"{CLUSTER}/roles/{role}")
        expect(page.locator("#main")).to_contain_text(move)


@pytest.mark.thorough
def test_a_forecast_shows_duration_and_reason_for_each_role(page: Page) -> None:
    page.goto(PLAN + "AMS-HV06")
    expect(page.locator(".forecast-panel thead")).to_contain_text("Takes")
    expect(page.locator(".margin-left")).to_contain_text("while this node reboots")
    page.locator(".forecast-panel .why summary").first.click()
    nodes = page.locator(".forecast-panel .placement-reasons li")
    expect(nodes.first).to_contain_text("free afterwards")
    assert nodes.count() == 5
    assert not Axe().run(page).response["violations"]


@pytest.mark.thorough
def test_a_forecast_says_that_the_cluster_has_changed(page: Page, sign_in: Callable[..., Page]) -> None:
    page.goto(PLAN + "AMS-HV06")
    expect(page.locator(".forecast-panel")).to_contain_text("cluster (simulator)")
    other = sign_in()
    other.goto(f"{CLUSTER}/nodes/{OTHER}")
    choose(other, "pause")
    other.locator("#ask button.primary").click()
    expect(page.locator(".forecast-panel")).to_contain_text("changed since then")
    impact = page.locator("#plan-impact > [name=impact]")
    impact.evaluate("field => { field.value = 'earlier' }")
    page.locator(".forecast-panel").get_by_role("button", name="Update forecast").click()
    expect(impact).to_have_value(re.compile("objects"))
    expect(page.locator(".forecast-panel")).not_to_contain_text("changed since then")
    expect(page.locator(".forecast-panel")).to_contain_text("cluster (simulator)")
    expect(page.locator(".forecast-panel tbody")).not_to_contain_text(OTHER)


@pytest.mark.thorough
def test_the_target_of_a_drain_changes_its_forecast(page: Page) -> None:
    page.goto(PLAN + "AMS-HV06")
    expect(page.locator(".forecast-panel")).to_contain_text("cluster (simulator)")
    page.get_by_label("To", exact=False).and_(page.locator("select")).select_option("AMS-HV01")
    targets = page.locator(".forecast-panel .why summary")
    expect(targets).to_have_text(["AMS-HV01"] * targets.count())


@pytest.mark.thorough
def test_choosing_another_target_updates_the_forecast(page: Page) -> None:
    page.goto(f"{CLUSTER}/roles/MON-01")
    choose(page, "quick-migrate")
    expect(page.locator("#dialog .kind-time")).to_be_visible()
    forecast = page.locator("#dialog [name=foretold]")
    first = forecast.input_value()
    page.locator("#dialog .node-choice:has(input:enabled)").last.click()
    expect(forecast).not_to_have_value(first)
    expect(page.locator("#dialog table")).to_have_count(0)


@pytest.mark.thorough
def test_choosing_a_node_for_several_machines_fills_in_their_lines(page: Page) -> None:
    address = f"{CLUSTER}/do/quick-migrate?kind=role&key=MON-01&key=PRINT-01"
    page.evaluate("address => htmx.ajax('GET', address, {target: '#dialog', swap: 'innerHTML'})", address)
    expect(page.get_by_role("columnheader", name="For about")).to_be_visible()
    choice = page.locator("#dialog .node-choice:has(input:enabled)").last
    choice.click()
    expect(page.locator("[data-route]")).to_contain_text([choice.locator(".choice-title").inner_text()] * 2)
    page.locator("#dialog [name=reason]").hover()
    page.mouse.down()
    page.mouse.move(5, 5)
    page.mouse.up()
    expect(page.locator("#dialog")).to_be_visible()


def _press(page: Page, name: str, after: str = "") -> None:
    """Press a button on the page that simulates failures, unless it is pressed. `after` is its name after that."""
    page.goto(f"{CLUSTER}/break/")
    button = page.locator("#speed").get_by_role("button", name=name, exact=True)
    done = page.locator("#speed").get_by_role("button", name=after or name, exact=True)
    done = done if after else done.and_(page.locator("[aria-pressed=true]"))
    if not done.count():
        button.click()
    expect(done).to_be_visible()
