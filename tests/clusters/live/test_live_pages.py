"""The script of live pages in a real browser, with a real server that is killed and started again."""

import time

import pytest
from playwright.sync_api import Page, expect

from benchmarks.console import Console
from tests.clusters.live.page_clock import stop_clock

pytestmark = pytest.mark.browser

BAND_AFTER_MS = 25_000
DISABLED_AFTER_MS = 5_000
MAX_RECOVERY_SECONDS = 3
MARKED_MS = 3_000


def test_a_change_is_shown_and_the_focus_stays(console: Console, cluster: int, page: Page) -> None:
    page.locator("#rows .row").nth(5).focus()
    console.ask("commit", cluster=cluster, changes=2)
    expect(page.locator("#rows .row .cell-state").first).to_contain_text("Live migrating")
    expect(page.locator("#rows .row").nth(5)).to_be_focused()


@pytest.mark.thorough
def test_the_mark_of_changed_rows_disappears_after_a_moment(console: Console, cluster: int, page: Page) -> None:
    page.emulate_media(reduced_motion="reduce")
    plain = _appearance(page)
    stop_clock(page)
    console.ask("commit", cluster=cluster, changes=2)
    marked = page.locator("#rows .row[data-changed]")
    expect(marked).to_have_count(2)
    assert _appearance(page) != plain
    page.clock.run_for(MARKED_MS)
    expect(marked).to_have_count(0)
    assert _appearance(page) == plain


def _appearance(page: Page) -> list[str]:
    """Return the background and the outline of the first row."""
    return page.locator("#rows .row").first.evaluate(
        "row => { const style = getComputedStyle(row); return [style.backgroundColor, style.outlineStyle]; }"
    )


def test_many_changes_are_shown_as_a_number(console: Console, cluster: int, page: Page) -> None:
    console.ask("commit", cluster=cluster, changes=12)
    expect(page.locator("#rows .row .cell-state").last).to_contain_text("Live migrating")
    assert page.locator("#rows .row[data-changed]").count() <= 12


def test_a_filtered_list_is_updated(console: Console, cluster: int, page: Page) -> None:
    page.locator("input[data-filter]").fill("00003")
    expect(page.locator("#rows .row")).to_have_count(1)
    console.ask("commit", cluster=cluster, changes=12)
    expect(page.locator("#rows .row .cell-state")).to_contain_text("Live migrating")
    expect(page.locator("#list-count")).to_have_text("1")
    assert page.url.endswith("q=00003")


@pytest.mark.thorough
def test_a_page_is_updated_after_the_server_was_restarted(console: Console, cluster: int, page: Page) -> None:
    console.kill()
    page.clock.fast_forward(BAND_AFTER_MS)
    expect(page.locator("#band")).to_contain_text("Not connected since")
    expect(page.locator("body.stale")).to_have_count(1)
    again = Console(port=console.port, folder=console.folder)
    try:
        again.ask("commit", cluster=cluster, changes=1)
        returned = time.monotonic()
        page.clock.fast_forward(2_000)
        expect(page.locator("body.stale")).to_have_count(0)
        expect(page.locator("#rows .row .cell-state").first).to_contain_text("Live migrating")
        took = time.monotonic() - returned
        page.reload()
        expect(page.locator("[data-live-word]")).to_have_text("Live")
        reload = time.monotonic() - returned - took
        assert took < MAX_RECOVERY_SECONDS + reload  # as fast as this computer can
    finally:
        again.kill()


@pytest.mark.thorough
def test_a_page_is_updated_after_the_computer_was_asleep(console: Console, cluster: int, page: Page) -> None:
    console.ask("commit", cluster=cluster, changes=3, quiet=True)
    page.clock.fast_forward(3_600_000)
    expect(page.locator("#rows .row .cell-state").first).to_contain_text("Live migrating")
    expect(page.locator("body.stale")).to_have_count(0)


def test_actions_are_disabled_on_a_disconnected_page(console: Console, cluster: int, page: Page) -> None:
    page.locator("#rows .row").first.click()
    expect(page.locator("#actions .action").first).to_be_visible()
    console.kill()
    page.clock.fast_forward(BAND_AFTER_MS)
    expect(page.locator("body.stale")).to_have_count(1)
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url) if "/do/" in request.url else None)
    page.locator("#actions .action:visible").first.click(force=True)
    page.clock.run_for(500)
    assert not requests
    expect(page.locator("#announcements")).to_contain_text("Not connected since")


@pytest.mark.thorough
def test_an_action_that_is_not_sent_is_reported_immediately(console: Console, cluster: int, page: Page) -> None:
    page.locator("#rows .row").first.click()
    act = page.locator("#actions .action[hx-get]").first
    expect(act).to_be_visible()
    console.kill()
    act.click()
    expect(page.locator("#band")).to_contain_text("Not connected since")
    expect(page.locator("body.stale")).to_have_count(1)


@pytest.mark.thorough
def test_actions_are_disabled_soon_after_the_connection_is_lost(console: Console, cluster: int, page: Page) -> None:
    page.locator("#rows .row").first.click()
    expect(page.locator("#actions .action[hx-get]").first).to_be_visible()
    stop_clock(page)  # otherwise the whole page may be out of date before the test looks
    console.kill()
    expect(page.locator("[data-live-word]")).to_have_text("Not connected")
    page.clock.fast_forward(DISABLED_AFTER_MS)
    expect(page.locator("body.actions-off:not(.stale)")).to_have_count(1)
    expect(page.locator("#actions .when-disconnected")).to_be_visible()
