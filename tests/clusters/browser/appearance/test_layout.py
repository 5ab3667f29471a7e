"""Alignment of elements, on every width."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.fixtures.browser import NARROW, WIDE

pytestmark = pytest.mark.browser

TOPS = "elements => elements.map(element => element.getBoundingClientRect().top)"
LEFTS = "elements => elements.map(element => element.getBoundingClientRect().left)"


@pytest.mark.thorough
@pytest.mark.parametrize("size", [WIDE, NARROW], ids=["wide", "narrow"])
def test_the_search_field_and_its_button_are_in_one_line(sign_in: Callable[..., Page], size: tuple[int, int]) -> None:
    page = sign_in(size)
    page.goto("/find/?q=prod")
    assert len({*page.locator(".find-form > *").evaluate_all(TOPS)}) == 1


@pytest.mark.thorough
def test_on_a_phone_the_actions_of_the_start_page_are_behind_one_button(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    expect(page.locator("#start-actions")).to_be_hidden()
    page.get_by_role("button", name="Actions").click()
    expect(page.get_by_role("link", name="Handover")).to_be_in_viewport()


@pytest.mark.thorough
def test_states_and_clusters_of_search_results_are_aligned(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/find/?q=a")
    for column in (".state", ".hit > :last-child"):
        assert len({*page.locator(f".found {column}").evaluate_all(LEFTS)}) == 1


def test_a_table_on_a_narrow_screen_keeps_its_aria_roles(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    page.goto("/clusters/amsterdam/roles/SQL-PROD-02?tab=where")
    table = page.get_by_role("table")
    heads, rows = table.get_by_role("columnheader").count(), table.get_by_role("row").count()
    assert heads > 1
    expect(table.get_by_role("cell")).to_have_count(heads * (rows - 1))


@pytest.mark.thorough
def test_a_page_without_a_tree_has_a_back_link_on_a_phone(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    page.goto("/clusters/amsterdam/roles/MON-01/screen/")
    expect(page.get_by_role("button", name="Open navigation")).to_be_hidden()
    page.get_by_role("link", name="Back to MON-01").click()
    page.wait_for_url("**/roles/MON-01")


def test_a_long_word_in_a_label_stays_whole_on_a_phone(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW, language="nl")
    page.goto("/clusters/amsterdam/")
    label = page.locator("dt", has_text="Recente clustergebeurtenissen")
    lines = """label => {
      const text = new Range();
      text.selectNodeContents(label);
      return new Set([...text.getClientRects()].map(part => part.top)).size;
    }"""
    assert label.evaluate(lines) == 2


def test_the_longest_state_of_a_cluster_stays_whole_on_a_phone(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW, language="nl")
    page.goto("/")
    lines = """word => {
      word.textContent = 'Waarschuwing';
      const text = new Range();
      text.selectNodeContents(word);
      const isInside = text.getBoundingClientRect().right <= word.closest('[role=cell]').getBoundingClientRect().right;
      return [text.getClientRects().length, isInside];
    }"""
    assert page.locator(".cluster-cells .state .word").first.evaluate(lines) == [1, True]
