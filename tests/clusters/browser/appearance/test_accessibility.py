"""Pages, menus and dialogs are accessible (axe), and obey the content security policy."""

import re
from collections.abc import Callable, Iterator

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect

from tests.bulk.browser import pages as bulk
from tests.fixtures.browser import APPEARANCES, NARROW, WIDE
from tests.support.browser.choosing import choose
from tests.support.chromium import PATIENCE_MILLISECONDS
from tests.support.console_process import Console

pytestmark = pytest.mark.browser

PLACES = (
    "", "roles/", "roles/?q=nobody", "nodes/?view=list", "disks/", "networks/", "events/", "operations/", "break/",
    "roles/?sel=SQL-PROD-02", "roles/?sel=SQL-PROD-01&sel=SQL-PROD-02",
    *(f"roles/SQL-PROD-02?tab={tab}" for tab in ("summary", "resources", "where", "guests", "history")),
    "nodes/AMS-HV02", "nodes/AMS-HV02?tab=connections", "nodes/?sel=AMS-HV02", "disks/?sel=CSV-PROD-01",
    "disks/?sel=CSV-PROD-01&tab=access", "networks/?sel=Heartbeat&tab=connections", "break/?sel=AMS-HV02",
    "plan/pause-drain?kind=node&key=AMS-HV02", "roles/nobody", "events/?chip=information", "lost/AMS-HV02", "add-disk/",
    "roles/SQL-PROD-02?tab=history&cause=failover", "connection/", "connection/remove/",
    "roles/SQL-PROD-02/screen/", "roles/LAB-01/screen/", "events/?ids=none&node=AMS-HV01&log=system", "audit/",
    "validation/", "capacity/", "new-role/", "dependencies/FS-CLUSTER01", "dependencies/SQL-PROD-02",
    "roles/FS-CLUSTER01?tab=shares", "nodes/?view=board", "nodes/?view=board&sel=SQL-PROD-02", "configuration/",
    "recordings/", "settings/SQL-PROD-02", "incidents/1/",
)  # fmt: skip
PAGES = (
    "/", "/handover/", *(f"/clusters/amsterdam/{place}" for place in PLACES), "/clusters/utrecht/disks/?sel=Disk+DC01",
    "/find/?q=sql", "/find/?q=nobody-at-all", "/sessions/", "/health/details/", "/accounts/password_change/",
    "/nowhere", "/clusters/nowhere/", "/clusters/add/", "/help/actions/", "/admin/",
    "/admin/vms/virtualmachine/", "/walls/", "/walls/?new", "/wall/", "/tokens/new/", "/tokens/programs/new/",
    "/access/", "/access/people/1/?object=SQL-PROD-02", "/access/sign-in/", "/access/sign-in/groups/proxy/",
)  # fmt: skip
SWEEPS = [
    pytest.param(
        *appearance.values,
        PAGES[half::2],
        id=f"{appearance.id}-{half}",
        marks=() if half == place else pytest.mark.thorough,
    )
    for place, appearance in enumerate(APPEARANCES)
    for half in (0, 1)
]
"""CI checks each page in one of the first two appearances, `make full` in all."""
SIZES = [pytest.param(WIDE, id="wide", marks=pytest.mark.thorough), pytest.param(NARROW, id="narrow")]
ACTS = {"without a loss": "set-priority", "with an interruption": "save", "that destroys": "turn-off"}


def test_the_start_page_shows_the_clusters(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    assert _clusters(page)


@pytest.mark.thorough
@pytest.mark.timeout(1800)  # on a busy computer, each of the sixty pages takes up to ten seconds
@pytest.mark.parametrize(("size", "scheme", "language", "pages"), SWEEPS)
def test_pages_are_accessible_and_no_wider_than_the_screen(
    sign_in: Callable[..., Page], size: tuple[int, int], scheme: str, language: str, pages: tuple[str, ...]
) -> None:
    page = sign_in(size, scheme, language)
    violations: dict[str, str] = {}
    for path in pages:
        page.goto(path)
        violations |= {f"{path} {fault}": html for fault, html in _violations(page).items()}
        assert path.startswith("/admin/") or page.evaluate("document.documentElement.scrollWidth") <= size[0], path
    assert not violations


@pytest.mark.thorough
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_menus_and_dialogs_are_accessible(sign_in: Callable[..., Page], scheme: str) -> None:
    page = sign_in(WIDE, scheme)
    page.goto("/clusters/amsterdam/roles/?q=SQL-PROD-02")
    page.locator("[role=row]", has_text="SQL-PROD-02").first.click(button="right")
    page.locator("#menu [role=menuitem]").first.wait_for()
    assert not _violations(page)
    page.locator("#menu").get_by_text("Settings").click()
    page.locator("#dialog[open]").wait_for()
    assert not _violations(page)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("size", SIZES)
@pytest.mark.parametrize("action", ACTS.values(), ids=ACTS)
def test_dialogs_of_actions_are_accessible(sign_in: Callable[..., Page], action: str, size: tuple[int, int]) -> None:
    page = sign_in(size, "dark")
    page.goto("/clusters/amsterdam/roles/SQL-PROD-02")
    _open_dialog(page, action)
    assert not _violations(page)


def test_a_dialog_with_refused_objects_is_accessible(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/?sel=SQL-PROD-01&sel=SQL-PROD-02&sel=LAB-01")
    page.locator("#details").get_by_text("3 selected").wait_for()
    _open_dialog(page, "save")
    expect(page.locator("#dialog .confirm tbody tr")).to_have_count(3)
    expect(page.locator("#dialog .confirm tbody tr").last).to_contain_text("Left out")
    assert not _violations(page)


@pytest.mark.thorough
@pytest.mark.parametrize("size", SIZES)
def test_the_page_after_an_action_is_accessible(
    sign_in: Callable[..., Page], resumed: Callable[[str, str], None], size: tuple[int, int]
) -> None:
    resumed("amsterdam", "AMS-HV06")
    page = sign_in(size)
    page.goto("/clusters/amsterdam/nodes/AMS-HV06")
    _open_dialog(page, "pause")
    page.locator("#ask button.primary").click()
    page.locator("#details .state", has_text="Paused").wait_for()
    assert not _violations(page)
    _open_first(page, "operations")
    assert not _violations(page)


@pytest.mark.parametrize("size", SIZES)
def test_the_page_after_a_simulated_failure_is_accessible(sign_in: Callable[..., Page], size: tuple[int, int]) -> None:
    page = sign_in(size)
    page.goto("/clusters/amsterdam/break/?sel=AMS-HV05")
    page.locator("#target-faults").get_by_text("Crash the guest").click()
    page.locator("#ask button.primary").click()
    page.locator("#dialog").wait_for(state="hidden")
    _open_first(page, "events")
    assert not _violations(page)


@pytest.mark.thorough
def test_search_and_user_menu_are_accessible(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/")
    page.locator(".account-button").click()
    page.locator("#person:popover-open").wait_for()
    assert not _violations(page)
    page.keyboard.press("Escape")
    page.keyboard.press("Control+k")
    page.keyboard.type("sql")
    page.locator("#find .hit").first.wait_for()
    assert not _violations(page)


@pytest.fixture
def all_columns(sign_in: Callable[..., Page]) -> Iterator[None]:
    """Show all columns again after the test, because the console stores the columns of each user."""
    yield
    page = sign_in()
    page.goto("/clusters/amsterdam/networks/")
    page.get_by_role("button", name="Columns").click()
    if not page.get_by_label("Subnet").is_checked():
        with page.expect_response("**/columns/network/"):
            page.get_by_label("Subnet").check()


@pytest.mark.thorough
def test_the_choice_of_columns_is_accessible(sign_in: Callable[..., Page], all_columns: None) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/networks/")
    heads = page.locator("#grid [role=columnheader]:visible")
    page.get_by_role("button", name="Columns").click()
    assert not _violations(page)
    with page.expect_response("**/columns/network/"):
        page.get_by_label("Subnet").uncheck()
    left = ["Name", "Status", "Cluster Use", "Information", "Metric", "Live migration order"]
    expect(heads).to_have_text(left)
    page.reload()
    expect(heads).to_have_text(left)
    expect(page.locator("#rows > .row").first.locator("[role=gridcell]").nth(3)).to_be_hidden()
    page.get_by_role("button", name="Columns").click()
    with page.expect_response("**/columns/network/"):
        page.get_by_label("Subnet").check()
    expect(heads).to_have_count(7)


@pytest.mark.thorough
def test_the_pages_of_a_bulk_edit_are_accessible(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    bulk.open_form(page, "SQL-PROD")
    bulk.enter(page, notes=("add", "Checked"))
    assert not _violations(page)
    page.get_by_role("button", name="Preview changes").click()
    expect(page.locator("#changed")).to_contain_text("Add Checked")
    assert not _violations(page)
    bulk.confirm(page)
    bulk.ends_with(page, "Done")
    assert not _violations(page)
    bulk.undo(page, "Done")


@pytest.mark.thorough
@pytest.mark.parametrize("size", SIZES)
def test_a_validation_report_is_accessible_and_printed_on_a4(
    sign_in: Callable[..., Page], size: tuple[int, int]
) -> None:
    page = sign_in(size)
    page.goto("/clusters/amsterdam/validation/")
    page.get_by_role("button", name="Select none").click()
    page.get_by_label("All tests of Storage").check()
    expect(page.locator("form .primary")).to_have_text("Run 5 tests")
    page.locator("form .primary").click()
    page.get_by_role("heading", name="Validation report").wait_for()
    assert not _violations(page)
    assert page.evaluate("document.documentElement.scrollWidth") <= size[0]
    page.emulate_media(media="print")
    expect(page.locator(".tools")).to_be_hidden()


def test_the_sign_in_page_is_accessible(chromium: Browser, console: Console) -> None:
    with chromium.new_page(base_url=console.address) as page:
        page.set_default_timeout(PATIENCE_MILLISECONDS)
        page.goto("/accounts/login/")
        assert not _violations(page)


@pytest.mark.thorough
def test_no_page_is_wider_than_a_phone(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    for path in (path for path in PAGES[::2] if not path.startswith("/admin/")):  # the sweep has the other half
        page.goto(path)
        assert page.evaluate("document.documentElement.scrollWidth") <= NARROW[0], path


def _violations(page: Page) -> dict[str, str]:
    """Return the accessibility rules that the page violates, each with the first element."""
    return {fault["id"]: fault["nodes"][0]["html"] for fault in Axe().run(page).response["violations"]}


def _open_first(page: Page, place: str) -> None:
    """Open a list of the cluster, and show the details of its first row."""
    page.goto(f"/clusters/amsterdam/{place}/")
    page.locator("#rows > .row").first.click()
    page.locator("#details:not(.none)").wait_for()


def _open_dialog(page: Page, action: str) -> None:
    """Open the dialog of an action from the actions pane, or from the menu on a narrow page."""
    choose(page, action)
    page.locator("#dialog[open]").wait_for()


def _clusters(page: Page) -> list[str]:
    """Return the addresses of the clusters on the start page."""
    links = [link.get_attribute("href") or "" for link in page.query_selector_all("a[href^='/clusters/']")]
    return sorted({found[0] for link in links if (found := re.match(r"/clusters/[\w-]+/", link))})
