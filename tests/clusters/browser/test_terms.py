"""Terms are explained where they first appear on a page."""

from collections.abc import Callable

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

pytestmark = pytest.mark.browser


@pytest.fixture
def page(sign_in: Callable[..., Page]) -> Page:
    page = sign_in()
    page.goto("/clusters/amsterdam/quorum/")
    page.locator("#main [data-term]").first.wait_for()
    return page


def test_pointing_at_a_term_explains_it_without_moving_anything(page: Page) -> None:
    label = page.locator("#main [data-term]").first
    before = label.bounding_box()
    label.hover()
    expect(page.locator("#explanation")).to_be_visible()
    assert label.bounding_box() == before
    page.keyboard.press("Escape")
    expect(page.locator("#explanation")).to_be_hidden()


@pytest.mark.thorough
def test_a_term_is_explained_although_the_page_is_updated_under_the_pointer(page: Page) -> None:
    page.locator("#main [data-term]").first.evaluate("""label => {
        label.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
        for (const name of ['data-term', 'aria-describedby']) label.removeAttribute(name);
    }""")
    expect(page.locator("#explanation")).to_be_visible()


@pytest.mark.thorough
def test_each_term_is_explained_only_once(page: Page) -> None:
    terms = page.locator("#main [data-term]").evaluate_all(
        "all => all.flatMap(({ dataset }) => dataset.term.split(' '))"
    )
    assert len(terms) == len(set(terms)) > 1


def test_the_keyboard_reaches_all_terms_with_one_tab_stop(page: Page) -> None:
    stops = page.locator("#main [data-term][tabindex='0']")
    expect(stops).to_have_count(1)
    stops.focus()
    page.keyboard.press("ArrowRight")
    expect(page.locator("#explanation")).to_be_visible()
    described = page.evaluate(
        "document.getElementById(document.activeElement.getAttribute('aria-describedby').split(' ')[0]).textContent"
    )
    assert described in page.locator("#explanation").text_content()
    expect(stops).to_have_count(1)
    assert not Axe().run(page).response["violations"]


@pytest.mark.thorough
def test_the_focus_stays_on_a_term_while_the_page_changes(page: Page) -> None:
    page.goto("/clusters/amsterdam/")
    stop = page.locator("#main [data-term][tabindex='0']")
    stop.focus()
    page.evaluate("document.dispatchEvent(new Event('live:frame'))")
    expect(stop).to_be_focused()


def test_a_document_opens_from_the_page_that_it_explains(page: Page) -> None:
    page.goto("/clusters/amsterdam/patching/")
    page.get_by_role("link", name="Documentation", exact=True).click()
    expect(page.get_by_role("heading", name="Patch several nodes")).to_be_in_viewport()
    assert not Axe().run(page).response["violations"]
