"""Updates that turn the page of a browser into the current one."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from clustermgr.walls.live import view_of_wall
from clustermgr.walls.models import Wall
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.states import NodeState, RoleType
from clusters.domain.values.traits import Trait
from clusters.ledger import positions
from clusters.live import list_window, page_views, updates
from clusters.live.updates import Resync
from clusters.models import LogEntry
from tests.clusters.live.ledger_writer import LedgerWriter, key, role
from tests.clusters.live.page_updates import page_of, update_page
from tests.clusters.live.simulated_browser import Browser
from vms.domain.items import Power, VirtualMachine

ROLES = "/clusters/lab/roles/"


@pytest.fixture
def ledger(db: None) -> LedgerWriter:
    info = ClusterInfo("self", "LAB", votes=1, survives=0)
    return LedgerWriter("lab", info, Node("n1", "N1"), role("alpha", owner="n1"), role("beta", owner="n1"))


def test_a_changed_row_is_sent_and_keeps_its_place(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, ROLES)
    ledger.write(role("beta", owner="n1", status="failed", severity=4))
    update_page(browser, administrator)
    assert browser.names == ["alpha", "beta"]
    assert "Failed" in browser.rows[1].text()
    assert "The sort order has changed" in browser.text("resort")


def test_a_row_follows_its_machine(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    machine = VirtualMachine("id-beta", "beta", "id-beta", power=Power.RUNNING, owner="n1")
    ledger.write(role("beta", owner="n1", type=RoleType.VIRTUAL_MACHINE), machine)
    browser = Browser(client, ROLES)
    ledger.write(replace(machine, ip_addresses=("10.0.0.9",)))
    update_page(browser, administrator)
    assert "10.0.0.9" in browser.rows[1].text()


def test_rows_follow_the_name_of_their_node(ledger, client, administrator):
    browser = Browser(client, ROLES)
    ledger.write(Node("n1", "RENAMED"))
    update_page(browser, administrator)
    assert all("RENAMED" in row.text() for row in browser.rows)
    ledger.write(Node("n1", "RENAMED", site="East"))
    assert 'data-name="alpha"' not in update_page(browser, administrator)


def test_events_on_windows_follow_the_name_of_their_role(ledger, client, administrator):
    ledger.write(ClusterInfo("self", "LAB", votes=1, survives=0, traits=(Trait.WINDOWS,)))
    ledger.log("online")
    LogEntry.objects.update(code=1201, params={"role": "id-alpha"})
    browser = Browser(client, "/clusters/lab/events/")
    for name in ("First name", "Second name"):
        ledger.write(replace(role("alpha", owner="n1"), name=name))
        update_page(browser, administrator)
        assert name in browser.rows[0].text()
    ledger.write(role("beta", owner="n1", status="offline"))
    assert 'data-name="1201"' not in update_page(browser, administrator)


def test_an_unchanged_row_is_not_sent(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, ROLES)
    ledger.write(role("beta", status="failed", severity=4))
    assert 'data-name="alpha"' not in update_page(browser, administrator)


def test_a_new_row_is_added_at_the_end(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, f"{ROLES}?sort=name")
    ledger.write(role("aaron"))
    update_page(browser, administrator)
    assert browser.names == ["alpha", "beta", "aaron"]
    assert browser.text("list-count") == "3"


def test_the_count_of_events_stays_hidden_like_its_heading(ledger, client, administrator):
    ledger.log("alpha failed")
    browser = Browser(client, "/clusters/lab/events/")
    ledger.log("beta failed")
    update_page(browser, administrator)
    assert (browser.text("list-count"), browser.page.find("list-count").attrs["class"]) == ("2", "sr-only")


def test_a_new_event_is_counted_and_not_shown(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    ledger.log("alpha failed")
    browser = Browser(client, "/clusters/lab/events/")
    ledger.log("alpha runs again")
    update_page(browser, administrator)
    assert len(browser.rows) == 1
    assert "1 new row is not shown yet." in browser.text("new-rows")


def test_a_removed_row_disappears_and_returns_at_the_end(
    ledger: LedgerWriter, client: Client, administrator: User
) -> None:
    browser = Browser(client, ROLES)
    ledger.write(gone=(key("alpha"),))
    update_page(browser, administrator)
    assert browser.names == ["beta"]
    ledger.write(role("alpha"))
    update_page(browser, administrator)
    assert browser.names == ["beta", "alpha"]


def test_a_row_that_no_longer_matches_stays_and_is_updated(
    ledger: LedgerWriter, client: Client, administrator: User
) -> None:
    ledger.write(role("alpha", status="failed", severity=4))
    browser = Browser(client, f"{ROLES}?chip=failed")
    ledger.write(role("alpha", status="running"))
    update_page(browser, administrator)
    assert browser.names == ["alpha"]
    assert "Running" in browser.rows[0].text()
    assert browser.text("list-count") == "0"


def test_the_first_row_of_an_empty_list_appears(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, f"{ROLES}?q=zulu")
    ledger.write(role("zulu"))
    update_page(browser, administrator)
    assert browser.names == ["zulu"]


def test_a_list_is_sent_completely_if_its_rows_are_no_longer_cached(
    ledger: LedgerWriter, client: Client, administrator: User
) -> None:
    browser = Browser(client, ROLES)
    list_window.ROW_TOKENS._rows.clear()
    page = page_of(browser, administrator)
    assert not updates.is_current(page, page.position)
    update_page(browser, administrator)
    assert browser.names == ["alpha", "beta"]
    assert updates.is_current(page_of(browser, administrator), page.position)


@pytest.mark.slow
def test_a_change_of_another_cluster_updates_only_its_part_of_the_tree(
    ledger: LedgerWriter, client: Client, administrator: User
) -> None:
    other = LedgerWriter("other", role("alpha"))
    browser = Browser(client, ROLES)
    other.write(role("alpha", status="failed", severity=4))
    html = update_page(browser, administrator)
    assert 'id="tree-other"' in html
    assert 'id="rows"' not in html
    assert "data-name" not in html


@pytest.mark.slow
def test_a_closed_cluster_looks_as_on_a_new_page(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    alpha, beta, gamma = (role(name, persistent_online=False) for name in ("alpha", "beta", "gamma"))
    other = LedgerWriter("other", ClusterInfo("self", "OTHER", votes=1, survives=0), alpha)
    browser = Browser(client, ROLES)
    page = page_of(browser, administrator)
    page = replace(page, view=page_views.with_closed_clusters(page.view))
    sent = []
    for changed in (beta, gamma, role("alpha", status="failed", severity=4)):
        other.write(changed)
        frame = updates.render_frame(page, positions.now(page.view.clusters))
        browser.apply(frame.html)
        page = frame.page
        sent.append('id="tree-other"' in frame.html)
        assert browser.page.find("treebox") == Browser(client, ROLES).page.find("treebox")
    assert sent == [True, False, True]


@pytest.mark.slow
def test_many_missed_changes_are_one_update(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, ROLES)
    for number in range(20):
        ledger.write(role("alpha", status="running", memory_mb=1024 * number))
    ledger.write(role("gamma"))
    update_page(browser, administrator)
    assert browser.names == ["alpha", "beta", "gamma"]
    assert "19" in browser.rows[0].text()


def test_an_update_contains_the_new_position(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, ROLES)
    seq = ledger.write(role("alpha", status="running"))
    update_page(browser, administrator)
    assert browser.position == f"{ledger.id}:first:{seq}"


@pytest.mark.slow_variants
@pytest.mark.parametrize("lost", ["a new history", "purged", "ahead of the ledger"])
def test_a_page_must_reload_if_its_position_is_invalid(
    lost: str, ledger: LedgerWriter, client: Client, administrator: User
) -> None:
    browser = Browser(client, ROLES)
    page = page_of(browser, administrator)
    if lost == "a new history":
        ledger.begin_again()
    elif lost == "purged":
        ledger.cluster.ledger.__class__.objects.update(horizon=ledger.write(role("alpha")))
    else:
        page = updates.restore_page(page.view, (positions.LedgerMark(ledger.id, "first", 99),), page.token)
    assert updates.render_frame(page, positions.now([ledger.id])) == Resync()


def test_updates_are_in_the_language_of_the_user(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    client.cookies["django_language"] = "nl"
    browser = Browser(client, ROLES)
    ledger.write(Node("n1", "N1", state=NodeState.DOWN))
    assert 'href="/clusters/lab/' in update_page(browser, administrator, "nl")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "address", ["/", "/clusters/lab/", "/clusters/lab/nodes/n1", "/clusters/lab/break/", f"{ROLES}?sel=id-alpha"]
)
def test_every_page_is_updated(address: str, ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, address)
    ledger.write(Node("n1", "N1", state=NodeState.DOWN), role("alpha", owner="n1", status="failed", severity=4))
    update_page(browser, administrator)
    fresh = Browser(client, address)
    for part in page_of(fresh, administrator).view.regions:
        for element in fresh.page.walk():
            if element.id and element.id == part.region.replace("tree", "tree-lab").replace("line", "line-lab"):
                assert browser.page.find(element.id) == element


def test_an_unchanged_cluster_needs_no_queries(
    ledger: LedgerWriter, client: Client, administrator: User, django_assert_num_queries: DjangoAssertNumQueries
) -> None:
    page = page_of(Browser(client, ROLES), administrator)
    with django_assert_num_queries(0):
        assert updates.is_current(page, page.position)
        updates.render_frame(page, page.position)


def test_names_are_escaped_in_updates(ledger: LedgerWriter, client: Client, administrator: User) -> None:
    browser = Browser(client, ROLES)
    ledger.write(role("<script>alert(1)</script>"))
    assert "<script" not in update_page(browser, administrator)
    assert browser.names[-1] == "<script>alert(1)</script>"


def test_different_walls_load_the_clusters_once(
    ledger: LedgerWriter, django_assert_num_queries: DjangoAssertNumQueries
) -> None:
    views = [
        view_of_wall(Wall.objects.create(name=name, slug=name, inches=inches))
        for name, inches in (("room", 55), ("office", 24))
    ]
    first, second = (updates.restore_page(view, positions.now(view.clusters), "") for view in views)
    ledger.write(role("alpha", owner="n1", status="failed", severity=4))
    upto = positions.now((ledger.id,))
    updates.render_frame(first, upto)
    with django_assert_num_queries(0):
        outcome = updates.render_frame(second, upto)
    assert isinstance(outcome, updates.Frame)
    assert 'id="wall-answer"' in outcome.html


def test_pages_of_other_clusters_read_a_change_once(
    ledger: LedgerWriter, client: Client, administrator: User, django_assert_num_queries: DjangoAssertNumQueries
) -> None:
    other = LedgerWriter("other", ClusterInfo("self", "OTHER", votes=1, survives=0), Node("n1", "N1"))
    first, second = (page_of(Browser(client, address), administrator) for address in (ROLES, "/clusters/lab/"))
    other.write(Node("n1", "N1", state=NodeState.DOWN))
    upto = positions.now(first.view.clusters)
    updates.render_frame(first, upto)
    with django_assert_num_queries(0):
        outcome = updates.render_frame(second, upto)
    assert isinstance(outcome, updates.Frame)
    assert 'id="tree-other"' in outcome.html


@pytest.mark.slow
def test_a_page_that_is_ahead_of_the_notifications_is_neither_reloaded_nor_set_back(
    ledger: LedgerWriter, client: Client, administrator: User
) -> None:
    other = LedgerWriter("other", ClusterInfo("self", "OTHER", votes=1, survives=0), Node("n1", "N1"))
    early = page_of(Browser(client, ROLES), administrator)
    other.write(Node("n2", "N2"))
    notified = positions.now(early.view.clusters)
    updates.render_frame(early, notified)
    other.write(Node("n1", "N1", state=NodeState.DOWN))
    outcome = updates.render_frame(page_of(Browser(client, ROLES), administrator), notified)
    assert isinstance(outcome, updates.Frame)
    assert "tree-other" not in outcome.html


def test_a_change_that_was_read_for_others_is_not_sent_without_permission(
    ledger: LedgerWriter, client: Client, administrator: User
) -> None:
    page = page_of(Browser(client, ROLES), administrator)
    ledger.write(role("gamma"))
    upto = positions.now(page.view.clusters)
    assert isinstance(updates.render_frame(page, upto), updates.Frame)
    view = replace(page.view, audience=replace(page.view.audience, reads=frozenset()))
    assert updates.render_frame(replace(page, view=view), upto) == Resync()
