"""The board of nodes: moving a role with the mouse and the keyboard, and tiles that keep their places."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.fixtures.browser import NARROW

pytestmark = pytest.mark.browser

BOARD = "/clusters/amsterdam/nodes/?view=board"
PLACES = """() => Object.fromEntries([...document.querySelectorAll('.machine:not([data-vacant])')].map((tile) => {
  const box = tile.getBoundingClientRect();
  return [tile.id, `${Math.round(box.left)} ${Math.round(box.top)}`];
}))"""
UPDATE_CARD = """([id, change]) => {
  const card = document.getElementById(id).closest('.node-card').cloneNode(true);
  const tile = card.querySelector(`#${id}`);
  card.querySelector('[data-processors]')?.replaceChildren(); /* the server sends this place empty */
  if (change === 'fails') {
    tile.className = 'machine tone-crit';
    tile.dataset.room = 'wide';
    tile.parentElement.prepend(tile);
  } else tile.remove();
  window.clusterConsole.applyFrame(card.outerHTML + document.getElementById('at').outerHTML);
}"""


@pytest.fixture
def board(sign_in: Callable[..., Page]) -> Page:
    page = sign_in()
    page.goto(BOARD)
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    return page


def tile(page: Page, name: str) -> Locator:
    return page.locator(f'.machine[data-name="{name}"]').first


def selected_node(page: Page) -> str:
    """Return the node that is selected in the dialog."""
    return page.locator("#dialog .node-choice:has(:checked) .choice-title").inner_text()


def test_dragging_a_role_to_a_node_opens_the_live_migration(board: Page) -> None:
    machine = tile(board, "DC-PROD-02")
    machine.hover()
    board.mouse.down()
    box = machine.bounding_box()
    assert box
    board.mouse.move(box["x"] + 30, box["y"] + 30, steps=4)
    answer = board.locator("button.node-answer").first
    answer.hover()
    name = board.locator(".node-card.is-over").get_attribute("data-name")
    board.mouse.up()
    expect(board.locator("#dialog")).to_contain_text("DC-PROD-02")
    assert selected_node(board) == name
    board.keyboard.press("Escape")
    expect(machine).to_be_focused()


def test_a_role_can_be_moved_with_the_keyboard(board: Page) -> None:
    tile(board, "DC-PROD-02").click()
    board.keyboard.press("m")
    expect(board.locator("#carrying")).to_contain_text("DC-PROD-02")
    answer = board.locator("button.node-answer").last
    expect(answer).to_be_visible()
    name = board.locator(".node-card", has=answer).last.get_attribute("data-name")
    board.keyboard.press(answer.locator("kbd").inner_text())
    expect(board.locator("#dialog")).to_contain_text("DC-PROD-02")
    assert selected_node(board) == name


@pytest.mark.thorough
def test_escape_ends_the_move(board: Page) -> None:
    tile(board, "DC-PROD-02").click()
    board.keyboard.press("m")
    expect(board.locator("button.node-answer.is-best")).to_be_focused()
    board.keyboard.press("Escape")
    expect(board.locator(".node-answer")).to_have_count(0)
    expect(tile(board, "DC-PROD-02")).to_be_focused()


@pytest.mark.thorough
def test_arrow_keys_go_to_the_next_tile_and_the_actions_follow(board: Page) -> None:
    first = board.locator(".machine").first
    first.click()
    board.keyboard.press("ArrowDown")
    focused = board.locator(".machine:focus")
    expect(focused).to_have_attribute("aria-selected", "true")
    name = focused.get_attribute("data-name") or ""
    assert name != first.get_attribute("data-name")
    expect(board.locator("#actions")).to_contain_text(name)
    assert board.locator('.machine[tabindex="0"]').count() == 1


@pytest.mark.thorough_variants
@pytest.mark.parametrize("change", ["fails", "leaves"])
def test_no_tile_moves_when_another_one_changes(board: Page, change: str) -> None:
    changed = board.locator(".node-card").first.locator(".machine").nth(3)
    identity = changed.get_attribute("id")
    # In one call, so that no update from the server comes between.
    before, _, after = board.evaluate(
        f"what => [({PLACES})(), ({UPDATE_CARD})(what), ({PLACES})()]", [identity, change]
    )
    assert (identity in after) is (change == "fails")
    assert {place: before[place] for place in after} == after


@pytest.mark.thorough
def test_the_choice_of_the_list_is_remembered(board: Page) -> None:
    board.get_by_role("link", name="List").click()
    expect(board.locator("#grid")).to_be_visible()
    board.get_by_role("link", name="Board").click()
    board.wait_for_url(re.compile("view=board"))
    board.goto("/clusters/amsterdam/nodes/")
    expect(board.locator(".node-card").first).to_be_visible()
    board.get_by_role("link", name="List").click()
    expect(board.locator("#grid")).to_be_visible()


@pytest.mark.thorough
def test_the_processor_use_stays_when_a_card_is_updated(board: Page) -> None:
    use = board.locator(".node-card [data-processors]").first
    expect(use).to_contain_text(re.compile(r"\d+ %|unknown"))
    board.evaluate(UPDATE_CARD, [board.locator(".machine").first.get_attribute("id"), "fails"])
    expect(use).to_contain_text(re.compile(r"\d+ %|unknown"))


@pytest.mark.thorough
def test_the_board_fits_on_a_phone(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    page.goto(BOARD)
    expect(page.locator(".node-card").first).to_be_visible()
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def test_a_right_click_on_a_card_opens_the_menu_of_its_node(board: Page) -> None:
    board.locator(".node-card .gauges").first.click(button="right")
    expect(board.get_by_role("menuitem", name="Pause").first).to_be_visible()
