"""Pages with a statement about the present stay true while they are open: they are compared with newly loaded ones."""

import uuid
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.browser

CLUSTER = "/clusters/amsterdam/"
NODE = "AMS-HV06"
CHANGING = ("patching/", "quorum/", "capacity/", "machines/new/")
"""What these pages say depends on the nodes in service."""
OTHERS = (
    "add-node/",
    "placement/",
    "network-settings/",
    "validation/",
    "new-role/",
    "add-disk/",
    "settings/SQL-PROD-01",
    "evacuate/CSV-PROD-01",
)
# Times, what a page loads later, and the order of lines that users can move, may differ.
CONTENT = """() => {
  const main = document.getElementById('main').cloneNode(true);
  const loadedLater = '.forecast-panel, [data-counts], #picture';
  for (const part of main.querySelectorAll(`time, noscript, ${loadedLater}`)) part.remove();
  for (const list of main.querySelectorAll('[data-order]'))
    list.append(...[...list.children].sort((a, b) => a.dataset.name.localeCompare(b.dataset.name)));
  return main.textContent.replace(/\\s+/g, ' ');
}"""


@pytest.fixture
def console(tmp_path: Path) -> Iterator[Console]:
    """A console of its own, because a failed node loses the roles that other tests expect there."""
    with Console(tmp_path).prepare().serve() as serving:
        yield serving


@pytest.fixture
def fail_node(console: Console) -> Callable[[], object]:
    """Cut the power of a node."""
    visitor = Visitor(console, "admin", console.password)
    return partial(visitor.confirm, f"{CLUSTER}do/break-power?kind=node", key=NODE, token=uuid.uuid4().hex)


def open_pages(first: Page, places: tuple[str, ...]) -> dict[str, Page]:
    pages = {place: first.context.new_page() for place in places}
    for place, page in pages.items():
        page.goto(f"{CLUSTER}{place}")
        expect(page.locator("[data-live-word]")).to_have_text("Live")
    return pages


@pytest.mark.thorough
def test_open_pages_say_the_same_as_new_ones_after_a_node_has_failed(
    sign_in: Callable[..., Page], fail_node: Callable[[], object]
) -> None:
    fresh = sign_in()
    pages = open_pages(fresh, (*CHANGING, *OTHERS))
    before = {place: page.evaluate(CONTENT) for place, page in pages.items()}
    fail_node()
    fresh.goto(f"{CLUSTER}nodes/{NODE}")
    expect(fresh.locator(".glance-headline")).to_contain_text("Down")
    for place, page in pages.items():
        for _ in range(100):
            fresh.goto(f"{CLUSTER}{place}")
            shown, expected = page.evaluate(CONTENT), fresh.evaluate(CONTENT)
            if shown == expected:
                break
            page.wait_for_timeout(300)
        assert shown == expected, place
        assert place not in CHANGING or shown != before[place], place


@pytest.mark.thorough
def test_entries_stay_while_a_page_follows_the_cluster(
    sign_in: Callable[..., Page], fail_node: Callable[[], object]
) -> None:
    page = open_pages(sign_in(), ("patching/",))["patching/"]
    lines = page.locator("#turns > li")
    names = [line.get_attribute("data-name") for line in lines.all()]
    lines.nth(1).get_by_role("button", name="Up").click()
    lines.nth(2).locator("[type=checkbox]").uncheck()
    page.get_by_label("When a node is drained").select_option("command")
    page.get_by_label("Reason").fill("December updates")
    page.get_by_role("button", name="Show as command").click()
    command = page.locator(".command-text code").first
    expect(command).to_contain_text("December updates")
    fail_node()
    expect(page.locator("#main .confirm-answer")).to_contain_text("The 4 selected nodes can be drained now")
    expect(page.locator("#turns").locator(f'[data-name="{NODE}"]')).to_contain_text("Down")
    order = [line.get_attribute("data-name") for line in lines.all()]
    assert order == [names[1], names[0], *names[3:], names[2]]
    checked = [line.locator("[type=checkbox]").is_checked() for line in lines.all()]
    assert checked == [name not in (names[2], NODE) for name in order]  # a node that is down is not proposed
    expect(page.get_by_label("When a node is drained")).to_have_value("command")
    expect(page.get_by_label("Reason")).to_have_value("December updates")
    expect(page.locator("[data-counts]")).to_have_text("Start patching 4 nodes")
    expect(command).to_be_visible()
    page.get_by_label("Reason").fill("January updates")
    expect(command).to_contain_text("January updates")
