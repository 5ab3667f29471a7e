"""Changes are counted when they are written, or afterwards if an earlier version wrote them."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.db import connection
from django.db.models import Sum
from django.test.utils import CaptureQueriesContext

from clusters.domain.states import NodeState
from clusters.domain.times.timebar.counts import STORED_SECONDS, Weight
from clusters.ledger import change_counts, ledger
from clusters.models import Change, ChangeCount
from clusters.operations import retention
from tests.fixtures.ledger import N1, NOON, WEB, LedgerWriter, after

DAY = 86400


def write_history(books: LedgerWriter, *seconds: int) -> None:
    """Let the node fail and return in turn."""
    for number, second in enumerate(seconds):
        books.see(replace(N1, state=NodeState.DOWN) if number % 2 else N1, WEB, at=after(second))


def stored() -> set[tuple[object, ...]]:
    return {row[1:] for row in ChangeCount.objects.values_list()}


def assert_all_are_counted_once() -> None:
    for seconds in STORED_SECONDS:
        counts = ChangeCount.objects.filter(seconds=seconds, kind="changes")
        assert counts.aggregate(sum=Sum("count"))["sum"] == Change.objects.count()


def test_changes_are_counted_with_the_worst_of_each_period(books: LedgerWriter) -> None:
    write_history(books, 0, 30, 700)
    rows = ChangeCount.objects.filter(seconds=600).order_by("slot")
    assert list(rows.values_list("count", "weight", "last_at")) == [(3, Weight.CRIT, after(30)), (1, 0, after(700))]
    ledger.reset(books.cluster.pk)
    assert_all_are_counted_once()


def test_a_commit_needs_one_statement_for_its_counts_and_progress_needs_none(books: LedgerWriter) -> None:
    books.see(N1, WEB)
    with CaptureQueriesContext(connection) as queries:
        books.see(N1, replace(WEB, priority=3000), at=after(5))
        assert books.see(N1, replace(WEB, priority=3000, progress=50), at=after(10))
    assert sum("changecount" in query["sql"] for query in queries) == 1


def test_an_earlier_history_gets_the_same_counts(books: LedgerWriter, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(change_counts, "CHANGES_PER_STEP", 2)
    write_history(books, 0, 30, 700, 4000, DAY, DAY + 1, 2 * DAY)
    expected = stored()
    ChangeCount.objects.all().delete()
    for _time in range(2):
        retention.clean_up(books.cluster.pk, after(3 * DAY))
        assert stored() == expected


def test_changes_after_an_upgrade_are_not_counted_twice(books: LedgerWriter) -> None:
    write_history(books, 0, 30)
    ChangeCount.objects.all().delete()
    write_history(books, 40, 50)
    change_counts.count_earlier_history(books.cluster.pk, NOON)
    assert_all_are_counted_once()


def test_two_processes_do_not_count_the_same_history(books: LedgerWriter, monkeypatch: pytest.MonkeyPatch) -> None:
    write_history(books, 0, 30)
    ChangeCount.objects.all().delete()
    read = change_counts.commits_of

    def overtaken(*arguments):
        monkeypatch.setattr(change_counts, "commits_of", read)
        change_counts.count_earlier_history(books.cluster.pk, NOON)
        return read(*arguments)

    monkeypatch.setattr(change_counts, "commits_of", overtaken)
    change_counts.count_earlier_history(books.cluster.pk, NOON)
    assert_all_are_counted_once()


def test_counts_are_deleted_with_the_history_and_do_not_return(books: LedgerWriter) -> None:
    write_history(books, 0, 30, 50 * DAY)
    retention.delete_old_records(books.cluster.pk, after(100 * DAY))
    change_counts.count_earlier_history(books.cluster.pk, after(100 * DAY) - timedelta(days=90))
    assert set(ChangeCount.objects.values_list("first_at", flat=True)) == {after(50 * DAY)}
