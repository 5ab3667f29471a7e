"""An open board of nodes receives only the cards that changed."""

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.items import ClusterInfo, Node
from clusters.ledger import positions
from clusters.live import updates
from clusters.live.updates import Frame, Page
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.clusters.live.page_updates import page_of, update_page
from tests.clusters.live.simulated_browser import Browser

NODES = tuple(Node(f"n{number:02}", f"N{number:02}", memory_mb=1024) for number in range(20))


@pytest.fixture
def ledger(db: None) -> LedgerWriter:
    roles = (role("alpha", owner="n01"), role("beta", owner="n02"))
    return LedgerWriter("lab", ClusterInfo("self", "LAB"), *NODES, *roles)


@pytest.fixture
def page(ledger: LedgerWriter, client: Client, administrator: User) -> Page:
    """A board that has received everything once."""
    opened = page_of(Browser(client, "/clusters/lab/nodes/?view=board"), administrator)
    ledger.write(role("alpha", owner="n01", priority=1))
    return _frame(opened).page


def test_a_moved_role_updates_two_cards(ledger: LedgerWriter, page: Page) -> None:
    ledger.write(role("alpha", owner="n03"))
    assert _frame(page).html.count('<section class="node-card') == 2


def test_a_change_that_no_card_shows_updates_none(ledger: LedgerWriter, page: Page) -> None:
    ledger.write(role("alpha", owner="n01", priority=2))
    assert "node-card" not in _frame(page).html


def test_a_new_node_updates_the_whole_board(ledger: LedgerWriter, page: Page) -> None:
    ledger.write(Node("n99", "N99"))
    html = _frame(page).html
    assert 'id="node-board"' in html
    assert ">21 · 2 roles<" in html


def test_the_board_follows_a_change_that_concerns_no_node_or_role(client, administrator):
    ledger = LedgerWriter("lab")
    browser = Browser(client, "/clusters/lab/nodes/?view=board")
    before = browser.text("node-board")
    ledger.write(ClusterInfo("self", "LAB"))
    update_page(browser, administrator)
    assert browser.text("node-board") == Browser(client, browser.address).text("node-board") != before


def _frame(page: Page) -> Frame:
    outcome = updates.render_frame(page, positions.now(page.view.clusters))
    assert isinstance(outcome, Frame)
    return outcome
