"""How long data is kept. Every recorded moment can still be shown."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from sqlite3 import SQLITE_LIMIT_VARIABLE_NUMBER

import pytest
from django.db import connection

from clustermgr.maintenance.models import PatchingRun
from clusters.ledger import log_names, retentions
from clusters.models import Change, Ledger, Node
from clusters.operations import retention
from tests.fixtures.ledger import N1, N2, NOON, LedgerWriter, after

DAY = timedelta(days=1)


@contextmanager
def few_parameters() -> Iterator[None]:
    """Allow 20 parameters in a query; SQLite allows tens of thousands."""
    before = connection.connection.setlimit(SQLITE_LIMIT_VARIABLE_NUMBER, 20)
    try:
        yield
    finally:
        connection.connection.setlimit(SQLITE_LIMIT_VARIABLE_NUMBER, before)


def test_removed_objects_are_kept_for_a_day(books: LedgerWriter) -> None:
    books.see(N1, N2)
    books.see(N1, at=after(60))
    retention.delete_old_records(books.cluster.pk, after(60) + DAY / 2)
    assert Node.objects.count() == 2
    retention.delete_old_records(books.cluster.pk, after(120) + DAY)
    assert Node.objects.count() == 1


def test_old_patching_runs_are_deleted_after_their_end_and_never_while_they_are_open(books: LedgerWriter) -> None:
    books.see(N1)
    run = {"cluster": books.cluster, "run": {}, "requested_by_name": "alice", "requested_at": NOON, "seq": 1}
    for ended_at in (NOON, NOON + 50 * DAY, None):
        PatchingRun.objects.create(**run, ended_at=ended_at)
    retention.delete_old_records(books.cluster.pk, NOON + 100 * DAY)
    assert set(PatchingRun.objects.values_list("ended_at", flat=True)) == {NOON + 50 * DAY, None}


def test_a_page_with_a_position_that_is_too_old_must_reload(books: LedgerWriter) -> None:
    books.see(N1, N2)
    books.see(N1, at=after(60))
    retention.delete_old_records(books.cluster.pk, after(120) + DAY)
    assert Ledger.objects.get().horizon == 2


@pytest.mark.skipif(connection.vendor != "sqlite", reason="only SQLite has this limit")
def test_more_objects_can_be_deleted_than_a_query_has_parameters(books: LedgerWriter) -> None:
    nodes = [replace(N1, id=f"n{number}") for number in range(30)]
    for removed in range(31):
        books.see(*nodes[removed:], at=after(removed))
    with few_parameters():
        retention.delete_old_records(books.cluster.pk, after(60) + DAY)
    assert not Node.objects.exists()


def test_old_changes_are_deleted_except_the_latest_of_each_object(books: LedgerWriter) -> None:
    books.see(N1, N2)
    books.see(replace(N1, paused=True), N2, at=after(60))
    books.see(N1, N2, at=after(120) + 80 * DAY)
    retention.delete_old_records(books.cluster.pk, after(120) + 100 * DAY)
    kept = Change.objects.order_by("seq").values_list("key", "after__paused")
    assert list(kept) == [("n2", False), ("n1", True), ("n1", False)]


def test_a_clock_that_jumps_ahead_deletes_nothing(books: LedgerWriter, caplog: pytest.LogCaptureFixture) -> None:
    books.see(N1, N2)
    books.see(replace(N1, paused=True), N2, at=after(60))
    cluster, count = books.cluster.pk, Change.objects.count()
    log_names.remember(cluster, "amsterdam")
    retention.clean_up(cluster, after(120))
    for hour in range(3):
        retention.clean_up(cluster, after(120 + hour * 3600) + 100 * DAY)
    assert Change.objects.count() == count
    assert "cluster amsterdam: no old records are deleted before 2026-06-16" in caplog.text
    # Corrected, and ahead again: each jump begins the seven days again.
    retention.clean_up(cluster, after(4 * 3600))
    retention.clean_up(cluster, after(5 * 3600) + 100 * DAY)
    assert Change.objects.count() == count


def test_old_records_are_deleted_after_the_clock_has_been_confirmed(
    books: LedgerWriter, caplog: pytest.LogCaptureFixture
) -> None:
    books.see(N1, N2)
    books.see(replace(N1, paused=True), N2, at=after(60))
    retention.clean_up(books.cluster.pk, after(120))
    counts = []
    for day in range(9):
        retention.clean_up(books.cluster.pk, after(120) + (100 + day) * DAY)
        counts.append(Change.objects.count())
    assert counts == [3] * 7 + [2] * 2
    assert "deleted records from before 2026-03-18: 1 transitions, 0 events, 1 changes, 0 operations" in caplog.text


def test_the_first_clean_up_deletes_nothing(books: LedgerWriter) -> None:
    """The clock may be wrong."""
    books.see(N1, N2)
    books.see(replace(N1, paused=True), N2, at=after(60))
    count = Change.objects.count()
    retention.clean_up(books.cluster.pk, after(120) + 100 * DAY)
    assert Change.objects.count() == count


def test_records_with_a_time_that_is_too_early_do_not_delete_the_history(books: LedgerWriter) -> None:
    for day in range(5):
        books.see(replace(N1, paused=bool(day % 2)), at=after(0) + day * DAY)
    books.see(N1, N2, at=after(0) - 9000 * DAY)
    retention.delete_old_records(books.cluster.pk, after(0) + 6 * DAY)
    assert Change.objects.count() == 6


@pytest.mark.slow
def test_records_with_a_future_time_are_deleted_with_those_around_them(books: LedgerWriter) -> None:
    """The clock was 30 years ahead on the second day."""
    for day in range(5):
        ahead = 30 * 365 * DAY if day == 1 else 0 * DAY
        books.see(replace(N1, paused=bool(day % 2)), at=after(0) + day * DAY + ahead)
    counts = []
    for day in range(5):
        retention.delete_old_records(books.cluster.pk, after(60) + (retentions.history_days() + day) * DAY)
        counts.append(Change.objects.count())
    assert counts == [5, 5, 3, 2, 1]


def test_records_with_a_future_time_are_not_deleted_immediately(books: LedgerWriter) -> None:
    books.see(N1, at=after(0) + 9000 * DAY)
    books.see(replace(N1, paused=True), at=after(60) + 9000 * DAY)
    retention.delete_old_records(books.cluster.pk, after(120))
    assert Change.objects.count() == 2


def test_a_console_whose_clock_never_jumped_deletes_old_records(books: LedgerWriter) -> None:
    books.see(N1, N2)
    books.see(N1, at=after(60))
    Ledger.objects.update(cleaned_at=NOON + 2 * DAY, keep_until=None)
    retention.clean_up(books.cluster.pk, NOON + 2 * DAY)
    assert Node.objects.count() == 1


@pytest.mark.parametrize(
    ("cleaned", "kept", "are_right"),
    [(0, None, True), (0, -1, True), (0, 1, False), (-2, None, False), (2, None, False)],
)
def test_ages_do_not_count_after_a_jump_of_the_clock(books, cleaned, kept, are_right) -> None:
    """The last clean-up and the end of the waiting time are in days from now."""
    books.see(N1)
    Ledger.objects.update(cleaned_at=NOON + cleaned * DAY, keep_until=None if kept is None else NOON + kept * DAY)
    assert retention.are_ages_right(NOON) is are_right
