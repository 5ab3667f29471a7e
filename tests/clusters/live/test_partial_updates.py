"""Updates contain only the changed parts of large regions."""

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clusters.access import permissions
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.states import NodeState
from clusters.ledger import positions
from clusters.live import updates
from clusters.live.page_views import view_of, with_closed_clusters
from clusters.live.updates import Frame, Page
from clusters.models import Operation
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.clusters.live.page_updates import page_of
from tests.clusters.live.simulated_browser import Browser

NODES = tuple(Node(f"n{number}", f"N{number}", paused=number in (1, 2, 3)) for number in range(7))


@pytest.fixture
def ledger(db: None) -> LedgerWriter:
    return LedgerWriter("lab", ClusterInfo("self", "LAB"), *NODES, role("alpha", owner="n1"), role("beta", owner="n2"))


@pytest.fixture
def page(ledger: LedgerWriter, client: Client, administrator: User) -> Page:
    """A page that has received everything once."""
    opened = page_of(Browser(client, "/clusters/lab/"), administrator)
    ledger.write(role("alpha", owner="n1", memory_mb=1))
    return _frame(opened).page


def test_a_moved_role_updates_two_nodes_of_the_tree(ledger: LedgerWriter, page: Page) -> None:
    ledger.write(role("alpha", owner="n3"))
    html = _frame(page).html
    assert [place in html for place in ('/nodes/n1"', '/nodes/n3"', '/nodes/n2"')] == [True, True, False]
    assert html.count('class="tree-item ') == 2
    assert 'id="tree-lab"' not in html


def test_a_new_line_updates_the_whole_tree(ledger: LedgerWriter, page: Page) -> None:
    ledger.write(Node("n99", "N99", state=NodeState.DOWN))
    assert 'id="tree-lab"' in _frame(page).html


def test_many_changes_update_the_whole_tree(ledger: LedgerWriter, page: Page) -> None:
    ledger.write(*(role(f"vm{number}", owner=node.id) for number, node in enumerate(NODES)))
    assert 'id="tree-lab"' in _frame(page).html


def test_an_unchanged_part_is_not_sent(ledger: LedgerWriter, page: Page) -> None:
    ledger.write(role("alpha", owner="n1", memory_mb=2))
    assert 'class="tree-item ' not in _frame(page).html


def test_progress_updates_one_operation(ledger: LedgerWriter, page: Page) -> None:
    _add_operations(ledger, 10)
    page = _frame(page).page
    Operation.objects.filter(key="op3").update(progress=42, seq=ledger.write(Role("x", "x")))
    html = _frame(page).html
    assert html.count('<li class="operation"') == 1
    assert 'id="op-op3"' in html
    assert 'id="tray"' not in html


def test_a_new_operation_updates_the_whole_pane(ledger: LedgerWriter, page: Page) -> None:
    _add_operations(ledger, 1)
    assert 'id="tray"' in _frame(page).html


def _frame(page: Page) -> Frame:
    outcome = updates.render_frame(page, positions.now(page.view.clusters))
    assert isinstance(outcome, Frame)
    return outcome


def _add_operations(ledger: LedgerWriter, count: int) -> None:
    seq = ledger.write(Role("y", "y"))
    for number in range(count):
        Operation.objects.create(
            key=f"op{number}", cluster=ledger.cluster, subject_kind="role", subject=f"r{number}", subject_name="r",
            action="stop-role", command={}, status="running", progress=1, requested_by_name="alice",
            requested_at=timezone.now(), token=f"t{number}", seq=seq,
        )  # fmt: skip


def test_the_start_page_follows_each_cluster_at_once_with_a_closed_tree(
    ledger: LedgerWriter, administrator: User
) -> None:
    view = with_closed_clusters(view_of("/", permissions.audience(administrator), "en"))
    assert not view.other_clusters
    assert [region.region for region in view.regions if "tree" in region.region] == ["closed-tree"]
