"""Totals for the metrics page do not shrink when old records are deleted."""

from datetime import timedelta

from django.contrib.auth.models import User

from clusters.contract.backend import Observation
from clusters.domain.commands import StopRole
from clusters.domain.keys import Key
from clusters.domain.log import Level, LogEntry
from clusters.domain.operations import Status
from clusters.domain.state import State
from clusters.ledger import totals
from clusters.models import Cluster, Operation, Total
from clusters.operations import retention, services
from tests.fixtures.ledger import N1, NOON, WEB, LedgerWriter, after


def blackout(number: int, milliseconds: int) -> LogEntry:
    params = (("vm", "web01"), ("blackout_ms", str(milliseconds)))
    return LogEntry(after(number), Level.INFORMATION, 20415, Key("role", "web01"), params, native_id=f"b{number}")


def stored(cluster: Cluster) -> dict[str, tuple[int, float]]:
    return {total.name: (total.count, round(total.seconds, 3)) for total in Total.objects.filter(cluster=cluster)}


def test_a_live_migration_is_counted_once_with_its_blackout(books: LedgerWriter) -> None:
    log = blackout(1, 120), blackout(2, 80)
    for seen in (log[:1], log, log):  # backends report the same event again
        books.commit(Observation(NOON, State.of([N1]), log=seen))
    assert stored(books.cluster) == {totals.LIVE_MIGRATIONS: (2, 0.2)}


def test_deleted_operations_stay_counted_by_result(books: LedgerWriter, alice: User) -> None:
    books.see(N1, WEB)
    for result in (Status.FAILED, Status.FAILED, Status.SUCCEEDED):
        operation = services.request(books.cluster, StopRole("web01"), alice)
        operation.claims.all().delete()
        Operation.objects.filter(pk=operation.pk).update(status=result, ended_at=NOON)
    services.request(books.cluster, StopRole("web01"), alice)
    retention.delete_old_records(books.cluster.pk, NOON + timedelta(days=100))
    assert list(Operation.objects.values_list("status", flat=True)) == [Status.QUEUED]
    assert stored(books.cluster) == {
        totals.deleted_operations(Status.FAILED): (2, 0),
        totals.deleted_operations(Status.SUCCEEDED): (1, 0),
    }
