"""With the system's forced colours, selected and disabled elements remain recognizable."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page

pytestmark = pytest.mark.browser

BACKGROUND = "element => getComputedStyle(element).backgroundColor"
TEXT_COLOUR = "element => getComputedStyle(element).color"
PAIRS = {
    "the selected row": ('#rows > .row[aria-selected="true"]', '#rows > .row[aria-selected="false"]'),
    "the open tab": ('.tabs [aria-selected="true"]', '.tabs [aria-selected="false"]'),
    "the page that is open in the tree": ('.tree-item[aria-current="page"]', ".tree-item:not([aria-current])"),
    "the pressed button": ('.segments [aria-pressed="true"]', '.segments [aria-pressed="false"]'),
}


@pytest.fixture
def page(sign_in: Callable[..., Page]) -> Page:
    """A list with a selected role, in forced colours."""
    page = sign_in()
    page.emulate_media(forced_colors="active")
    page.goto("/clusters/amsterdam/roles/?sel=SQL-PROD-02")
    page.locator('.tree-item[aria-current="page"]').wait_for()
    return page


@pytest.mark.thorough
def test_selected_elements_have_another_background(page: Page) -> None:
    indistinguishable = [
        name for name, pair in PAIRS.items() if len({_style(page, element, BACKGROUND) for element in pair}) == 1
    ]
    assert not indistinguishable


def test_selected_elements_are_readable(page: Page) -> None:
    for selected, _other in PAIRS.values():
        assert _style(page, selected, TEXT_COLOUR) != _style(page, selected, BACKGROUND)
    name = '#rows > .row[aria-selected="true"] .name'
    assert _style(page, name, TEXT_COLOUR) == _style(page, '#rows > .row[aria-selected="true"]', TEXT_COLOUR)


def test_a_disabled_action_looks_disabled(page: Page) -> None:
    page.goto("/clusters/amsterdam/nodes/AMS-HV02")  # not paused, so it cannot resume
    assert _style(page, '.action[aria-disabled="true"]', TEXT_COLOUR) != _style(
        page, ".action[data-act]:not([aria-disabled])", TEXT_COLOUR
    )


def _style(page: Page, selector: str, what: str) -> str:
    return str(page.locator(selector).first.evaluate(what))
