"""On every width and in both languages, texts are side by side and inside the window. The header keeps its place."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.fixtures.browser import IGNORE_UPDATES
from tests.support.chromium import SHOW_OPERATIONS

pytestmark = pytest.mark.browser

WIDTHS = (320, 390, 721, 900, 1100, 1181, 1280, 1440, 1680, 1920)
MIN_WIDTH_WITH_SEARCH_FIELD = 900
TALL = 2000  # shows the whole page, so that nothing is covered by bars that stay in place while the page scrolls
CLUSTER_PAGES = (
    "", "roles/?sel=SQL-PROD-02", "roles/SQL-PROD-02", "nodes/?view=board", "nodes/?view=list&sel=AMS-HV02",
    "nodes/AMS-HV02", "disks/?sel=CSV-PROD-01", "networks/", "events/", "operations/", "break/", "patching/",
    "plan/pause-drain?kind=node&key=AMS-HV02", "validation/", "placement/", "quorum/", "network-settings/", "capacity/",
    "machines/new/", "audit/", "connection/",
)  # fmt: skip
PAGES = (
    "/", *(f"/clusters/amsterdam/{page}" for page in CLUSTER_PAGES),
    "/incidents/", "/handover/", "/alerts/", "/walls/", "/sessions/", "/find/?q=sql", "/clusters/add/",
    "/help/actions/", "/tokens/new/",
)  # fmt: skip
OVERLAPS = """() => {
  const styles = new Map();
  const style = (box) => styles.get(box) ?? styles.set(box, getComputedStyle(box)).get(box);
  const clipped = (text, parent) => {
    const margin = text.height / 5; /* the space above and below the letters */
    let [left, top, right, bottom] = [text.left, text.top + margin, text.right, text.bottom - margin];
    let isOutside = false; /* boxes between an absolutely positioned one and its container do not clip it */
    for (let box = parent; box && box !== document.body; box = box.parentElement) {
      const { position, overflowX, overflowY, display } = style(box);
      if (isOutside && position === 'static') continue;
      isOutside = position === 'absolute';
      if (display !== 'inline' && (overflowX !== 'visible' || overflowY !== 'visible')) {
        const edge = box.getBoundingClientRect();
        [left, top] = [Math.max(left, edge.left), Math.max(top, edge.top)];
        [right, bottom] = [Math.min(right, edge.right), Math.min(bottom, edge.bottom)];
      }
      if (position === 'fixed') break;
    }
    return { left, top, right, bottom };
  };
  const isOpaque = (box) => !/^rgba\\(.*, 0(\\.\\d+)?\\)$|transparent/.test(style(box).backgroundColor);
  const isCovered = (one, other, x, y) => {
    let upper = null;
    for (const box of document.elementsFromPoint(x, y)) {
      if (box === one.parent || box === other.parent) {
        if (upper) return false;
        upper = box;
      }
      if (upper && isOpaque(box)) return true;
    }
    return false;
  };
  const texts = [], range = document.createRange();
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode, parent = node.parentElement;
    if (!node.data.trim() || !parent.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    range.selectNodeContents(node);
    for (const line of range.getClientRects()) {
      const place = clipped(line, parent);
      if (place.right - place.left > 2 && place.bottom - place.top > 2) texts.push({ node, parent, ...place });
    }
  }
  texts.sort((one, other) => one.top - other.top);
  const found = new Set();
  texts.forEach((one, number) => {
    for (let next = number + 1; next < texts.length && texts[next].top < one.bottom - 2; next += 1) {
      const other = texts[next];
      const left = Math.max(one.left, other.left), right = Math.min(one.right, other.right);
      if (one.node === other.node || right - left <= 2) continue;
      if (!isCovered(one, other, (left + right) / 2, (other.top + Math.min(one.bottom, other.bottom)) / 2))
        found.add(`${one.node.data.trim()} | ${other.node.data.trim()}`);
    }
  });
  return [...found];
}"""
"""Returns the texts whose letters are at the same place."""
SET_LONG_NAMES = """() => {
  const names = { '.word': 'Virtuele machines van het volume verplaatsen', 'b a': 'Production-SQL-Server-01' };
  for (const [selector, name] of Object.entries(names))
    for (const element of document.querySelectorAll(`.operation ${selector}`)) element.textContent = name;
}"""
PLACES_IN_HEADER = """() => Object.fromEntries([...document.querySelectorAll('.find-box, .avatar, .brand, .bell')]
  .filter((element) => element.checkVisibility())
  .map((element) => [element.className, Math.round(element.getBoundingClientRect().left)]))"""


@pytest.mark.thorough
@pytest.mark.timeout(1800)  # on a busy computer, each page takes several seconds
@pytest.mark.parametrize(("language", "widths"), [("en", WIDTHS[::3]), ("nl", WIDTHS)], ids=["en", "nl"])
def test_texts_fit_on_every_page_and_the_header_keeps_its_place(
    sign_in: Callable[..., Page], language: str, widths: tuple[int, ...]
) -> None:
    page = sign_in(language=language)
    faults: dict[tuple[str, int], list[str]] = {}
    places: dict[tuple[str, int], set[int]] = {}
    for path in PAGES:
        page.goto(path)
        for width in widths:
            page.set_viewport_size({"width": width, "height": TALL})
            found = page.evaluate(OVERLAPS)
            if page.evaluate("document.documentElement.scrollWidth > innerWidth"):
                found.append("wider than the window")
            if found:
                faults[path, width] = found
            if width >= MIN_WIDTH_WITH_SEARCH_FIELD:
                for name, left in page.evaluate(PLACES_IN_HEADER).items():
                    places.setdefault((name, width), set()).add(left)
    assert not faults
    assert places
    assert not {part: found for part, found in places.items() if len(found) > 1}


@pytest.mark.thorough
def test_long_names_of_operations_are_not_printed_over_each_other(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.evaluate(SHOW_OPERATIONS)
    page.goto("/clusters/amsterdam/")
    page.evaluate(IGNORE_UPDATES)
    expect(page.locator(".operation").first).to_be_visible()
    page.evaluate(SET_LONG_NAMES)
    for width in WIDTHS:
        page.set_viewport_size({"width": width, "height": TALL})
        assert not page.evaluate(OVERLAPS), width


def test_the_header_fits_the_smallest_phone_while_the_page_connects(sign_in: Callable[..., Page]) -> None:
    page = sign_in((WIDTHS[0], TALL), language="nl")
    widest = """() => Math.max(...['wait', 'gone'].map((state) => {
      const word = document.querySelector('[data-live-word]');
      word.textContent = word.dataset[state];
      return document.documentElement.scrollWidth;
    }))"""
    page.goto("/clusters/amsterdam/networks/")
    assert page.evaluate(widest) <= WIDTHS[0]


@pytest.mark.thorough
def test_earlier_validation_reports_fit_into_the_narrowest_window(sign_in: Callable[..., Page]) -> None:
    page = sign_in(language="nl")
    page.goto("/clusters/amsterdam/validation/")
    page.locator("form .primary").click()
    page.locator(".all-tests").wait_for()
    page.goto("/clusters/amsterdam/validation/")
    page.set_viewport_size({"width": WIDTHS[0], "height": TALL})
    expect(page.locator(".reports li").first).to_be_visible()
    beyond = page.evaluate("""[...document.querySelectorAll('main *')]
        .filter((element) => element.getBoundingClientRect().right > innerWidth).map((element) => element.className)""")
    assert page.evaluate("document.documentElement.scrollWidth") <= WIDTHS[0], beyond
