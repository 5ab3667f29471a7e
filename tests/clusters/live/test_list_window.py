"""The rows of an open list: new ones are added at the end, removed ones disappear, and the others keep their places."""

import pytest
from pytest_django import DjangoAssertNumQueries

from clusters.live.list_window import MAX_ADDED_ROWS, PageList, RowTokens, Window, WindowCache, merge_rows
from clusters.presenters.lists.specification import ListSpec
from tests.clusters.live.ledger_writer import LedgerWriter, role

ROLES = PageList(1, ListSpec("role", sort="name", limit=3))


def window(*keys: str) -> Window:
    return Window(keys, len(keys), 1)


def test_unchanged_rows_change_nothing() -> None:
    merged = merge_rows(("a", "b"), window("a", "b"), ROLES)
    assert (merged.added, merged.shown, merged.misplaced) == ((), ("a", "b"), 0)


def test_a_new_row_is_added_at_the_end() -> None:
    merged = merge_rows(("b", "c"), window("a", "b", "c"), ROLES)
    assert merged.shown == ("b", "c", "a")
    assert merged.misplaced == 1


def test_a_row_that_no_longer_matches_stays_and_is_counted() -> None:
    merged = merge_rows(("a", "b"), window("a"), ROLES)
    assert merged.shown == ("a", "b")
    assert merged.misplaced == 1


def test_rows_in_a_new_order_keep_their_places_and_are_counted() -> None:
    merged = merge_rows(("a", "b", "c"), window("c", "a", "b"), ROLES)
    assert merged.shown == ("a", "b", "c")
    assert merged.misplaced == 1


def test_the_length_of_a_list_is_limited() -> None:
    keys = tuple(f"k{number}" for number in range(300))
    merged = merge_rows((), window(*keys), ROLES)
    assert len(merged.shown) == ROLES.spec.limit + MAX_ADDED_ROWS
    assert (merged.misplaced, merged.not_shown) == (0, 300 - len(merged.shown))


def test_a_full_list_does_not_grow_at_the_next_update() -> None:
    there = window(*(f"k{number}" for number in range(300)))
    full = merge_rows((), there, ROLES).shown
    again = merge_rows(full, there, ROLES)
    assert (again.added, again.shown, again.not_shown) == ((), full, 300 - len(full))


def test_new_events_are_counted_and_not_inserted() -> None:
    events = PageList(1, ListSpec("event", sort="at"))
    merged = merge_rows(("2", "1"), window("4", "3", "2", "1"), events)
    assert merged.shown == ("2", "1")
    assert (merged.misplaced, merged.not_shown) == (0, 2)


def test_pages_with_the_same_rows_have_the_same_token() -> None:
    tokens = RowTokens()
    assert tokens.store(("a", "b"), {}) == tokens.store(("a", "b"), {}) != tokens.store(("b", "a"), {})
    assert tokens.find(tokens.store(("a", "b"), {})) == ("a", "b")


def test_the_least_used_rows_are_removed_from_the_cache() -> None:
    tokens = RowTokens(size=2)
    stored = [tokens.store((name,), {}) for name in "abc"]
    assert [tokens.find(token) for token in stored] == [None, ("b",), ("c",)]


@pytest.mark.django_db
def test_a_list_is_calculated_at_most_once_a_second() -> None:
    now = [100.0]
    windows = WindowCache(clock=lambda: now[0])
    ledger = LedgerWriter("lab", role("a"))
    rows = PageList(ledger.id, ListSpec("role", sort="name"))
    assert windows.get(ledger.cluster, rows, 1).keys == ("id-a",)
    seq = ledger.write(role("b"))
    now[0] += 0.5
    assert windows.get(ledger.cluster, rows, seq).at == 1
    now[0] += 0.5
    assert windows.get(ledger.cluster, rows, seq) == Window(("id-a", "id-b"), 2, seq)


@pytest.mark.django_db
def test_a_list_is_calculated_again_after_a_backup_with_lower_numbers_was_restored():
    windows, ledger = WindowCache(), LedgerWriter("lab", role("a"))
    rows = PageList(ledger.id, ListSpec("role", sort="name"))
    windows.get(ledger.cluster, rows, 900)
    ledger.begin_again()
    seq = ledger.write(role("b"))
    ledger.cluster.refresh_from_db()
    assert windows.get(ledger.cluster, rows, seq).keys == ("id-a", "id-b")


@pytest.mark.django_db
def test_the_list_of_an_unchanged_cluster_is_not_calculated_again(
    django_assert_num_queries: DjangoAssertNumQueries,
) -> None:
    ledger = LedgerWriter("lab", role("a"))
    rows, windows = (
        PageList(ledger.id, ListSpec("role", sort="name")),
        WindowCache(clock=iter(range(0, 1000, 10)).__next__),
    )
    windows.get(ledger.cluster, rows, 1)
    with django_assert_num_queries(0):
        windows.get(ledger.cluster, rows, 1)
