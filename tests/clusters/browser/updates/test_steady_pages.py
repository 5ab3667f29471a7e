"""Nothing moves under the mouse pointer: a click meets the object that was there."""

import random
import uuid
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.fixtures.browser import IGNORE_UPDATES
from tests.support.browser.choosing import choose
from tests.support.chromium import SHOW_OPERATIONS
from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.browser

ROLES = "/clusters/amsterdam/roles/"
MACHINES = ("WEB-PROD-01", "WEB-PROD-02", "WEB-PROD-03", "WEB-PROD-04", "WEB-PROD-05", "WEB-PROD-06")
CLICKS = 10
COUNT_FRAMES = (
    """void (window.frames_seen = 0, document.addEventListener('live:frame', () => (window.frames_seen += 1)))"""
)
ROW_AT = "([x, y]) => document.elementFromPoint(x, y).closest('#rows > .row')?.dataset.id"
PLACES = """() => [...document.querySelectorAll(
    '#rows > .row, .list-header :is(h1, a, input, button), #details [role="tab"], .tray-filter button,' +
    '.tree-box a, .top a')]
  .filter((each) => each.offsetParent)
  .map((each) => [each.dataset.id ?? each.textContent.replace(/[\\d\\s]+/g, ' ').trim(), each.getBoundingClientRect()])
  .map(([name, box]) => `${name} ${Math.round(box.left)} ${Math.round(box.top)}`)"""
MESSAGES = {
    "another sort order": """() => window.applyMessage(
        '<div class="sort-again" id="resort"><span>The order has changed.</span> <a href="">Sort again</a></div>')""",
    "a lost connection": "() => void (document.getElementById('band').hidden = false)",
    "a result": """() => void (document.getElementById('outcome').outerHTML =
        '<section class="partial-outcome" id="outcome"><svg class="shape"></svg><div>2 refused</div></section>')""",
    "a quick filter": """() => {
        const chips = document.getElementById('chips').cloneNode(true);
        chips.insertAdjacentHTML('afterbegin', '<a class="chip" data-place="new" href="">1 failed</a>');
        window.applyMessage(chips.outerHTML);
    }""",
    "operations": """() => {
        const tray = document.getElementById('tray').cloneNode(true);
        for (const number of [1, 2, 3, 4, 5, 6])
          tray.querySelector('#operations').insertAdjacentHTML(
            'beforeend', `<li class="operation" id="op-${number}">A</li>`);
        window.applyMessage(tray.outerHTML);
    }""",
}


@pytest.fixture
def clicks_at_once() -> bool:
    """Pages ignore clicks on elements that have just moved, as for users."""
    return False


@pytest.fixture
def operator(console: Console) -> Visitor:
    return Visitor(console, "admin", console.password)


def migrate(operator: Visitor, machine: str) -> None:
    """Request a live migration to the best possible node, as somebody else would do it."""
    operator.post("/clusters/amsterdam/do/live-migrate-best?kind=role", key=machine, token=uuid.uuid4().hex)


@pytest.mark.thorough
def test_clicks_meet_the_row_under_the_pointer_while_rows_change(
    sign_in: Callable[..., Page], operator: Visitor
) -> None:
    seed = random.randrange(10**6)
    print("seed", seed)
    chance = random.Random(seed)
    page = sign_in()
    page.goto(ROLES)  # sorted by status, so that each migration changes the order
    page.evaluate(COUNT_FRAMES)
    machines = list(MACHINES)
    for number in range(CLICKS):
        row = page.locator("#rows > .row").nth(chance.randrange(12))
        box = row.bounding_box()
        assert box
        point = (box["x"] + chance.uniform(20, 600), box["y"] + box["height"] / 2)
        page.mouse.move(*point)
        aimed, seen = page.evaluate(ROW_AT, point), page.evaluate("frames_seen")
        if machines and number % 2 == 0:
            migrate(operator, machines.pop())
            page.wait_for_function("seen => frames_seen > seen", arg=seen)
        if chance.random() < 0.5:
            page.mouse.click(*point, button="right")
            expect(page.locator("#menu-head")).to_contain_text(aimed)
            first = page.locator("#menu [hx-get*='key=']").first
            assert f"key={aimed}" in str(first.get_attribute("hx-get"))
            page.keyboard.press("Escape")
        else:
            page.mouse.click(*point)
        expect(page.locator('#rows > .row[aria-selected="true"]')).to_have_attribute("data-id", aimed)


@pytest.mark.thorough
@pytest.mark.parametrize("message", MESSAGES)
def test_a_message_moves_no_row_and_no_button(sign_in: Callable[..., Page], message: str) -> None:
    page = sign_in()
    page.evaluate(SHOW_OPERATIONS)
    page.goto(f"{ROLES}?sel=WEB-PROD-08")
    page.locator("#details [role='tab']").first.wait_for()
    page.evaluate("void (window.applyMessage = window.clusterConsole.applyFrame)")
    page.evaluate(IGNORE_UPDATES)  # migrations of other tests may still change the rows
    before = page.evaluate(PLACES)
    page.evaluate(MESSAGES[message])
    assert set(before) <= set(page.evaluate(PLACES))


def test_the_first_selection_moves_no_row(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLES)
    row = page.locator("#rows > .row").nth(2)
    place = row.bounding_box()
    row.click()
    page.locator("#details [role='tab']").first.wait_for()
    assert row.bounding_box() == place


def test_a_refused_part_of_an_action_stays_visible_until_it_is_tried_again(
    sign_in: Callable[..., Page], operator: Visitor
) -> None:
    page = sign_in()
    page.goto(f"{ROLES}?q=VDI-&sort=name")
    page.locator("#rows > .row").first.click()
    page.keyboard.press("Control+a")
    choose(page, "set-priority")
    page.locator('#ask [name="priority"][value="1000"]').check(force=True)
    migrate(operator, "VDI-02")
    page.locator("#ask .dialog-footer .btn").last.click()
    result = page.locator("section#outcome")
    expect(result).to_contain_text("1 refused")
    expect(result).to_contain_text("VDI-02 is busy")
    expect(page.locator("#dialog")).not_to_be_visible()
    result.get_by_role("button", name="Close").click()
    expect(result).to_have_count(0)
