"""Several processes write at the same time: sequence numbers have no gaps, and one process holds the lease."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.db import connection, transaction

from clusters.domain.commands import StopRole
from clusters.domain.state import State
from clusters.ledger import lease, ledger, snapshots
from clusters.models import Change, Cluster, Ledger, Operation
from clusters.operations import services
from tests.fixtures.ledger import N1, N2, NOON, WEB, LedgerWriter, after

pytestmark = pytest.mark.django_db(transaction=True)


def run_together[T](*functions: Callable[[], T]) -> list[T]:
    """Run the functions at the same time, each in a thread with its own connection."""

    def run(function: Callable[[], T]) -> T:
        try:
            return function()
        finally:
            connection.close()

    with ThreadPoolExecutor(len(functions)) as threads:
        return list(threads.map(run, functions))


def test_sequence_numbers_have_no_gaps_and_no_duplicates(cluster: Cluster) -> None:
    def increase() -> int:
        with transaction.atomic():
            return ledger.next_seq(cluster.pk)

    assert sorted(run_together(*[increase] * 12)) == list(range(1, 13))


def test_a_sequence_number_that_was_rolled_back_is_used_again(cluster: Cluster) -> None:
    with transaction.atomic():
        ledger.next_seq(cluster.pk)
        transaction.set_rollback(True)
    with transaction.atomic():
        assert ledger.next_seq(cluster.pk) == 1


@pytest.mark.slow
def test_a_double_click_in_two_threads_is_one_operation(cluster: Cluster, books: LedgerWriter, alice: User) -> None:
    books.see(N1, WEB)

    def click() -> int:
        return services.request(cluster, StopRole("web01"), alice, token="click").pk

    assert len(set(run_together(click, click, click))) == 1
    assert Operation.objects.count() == 1


def test_one_of_many_processes_gets_the_lease(cluster: Cluster) -> None:
    terms = run_together(*[lambda: lease.acquire(cluster.pk, "somebody", NOON)] * 6)
    assert [term for term in terms if term is not None] == [1]


@pytest.mark.slow
def test_readers_never_see_an_incomplete_commit(cluster: Cluster, books: LedgerWriter) -> None:
    """Each state that is read has the content that was committed with its sequence number."""
    committed: dict[int, State] = {}

    def write() -> None:
        for count in range(20):
            items = (replace(N1, drain_done=count), replace(N2, drain_done=count), replace(WEB, memory_mb=count))
            number = books.see(*items, at=after(count))
            committed[number or 0] = State.of(items)

    def read() -> dict[int, State]:
        found = {}
        for _ in range(40):
            snapshot = snapshots.current(cluster.pk)
            found[snapshot.seq] = snapshot.state
        return found

    found = run_together(lambda: write(), read, read)
    for seen in found[1:]:
        assert seen
        assert all(state == committed[number] for number, state in seen.items() if number)
    assert Ledger.objects.get().seq == len(committed) == Change.objects.filter(kind="role").count()


@pytest.mark.servers
def test_the_renewal_of_leases_does_not_wait_for_a_long_commit(cluster: Cluster) -> None:
    """PostgreSQL locks only the row of one cluster."""
    other = services.add_cluster("other", "Other", "pretend")
    both = cluster.pk, other.pk
    for key in both:
        lease.acquire(key, "one", NOON)
    with transaction.atomic():
        ledger.next_seq(cluster.pk)
        run_together(lambda: lease.renew_all("one", both, after(10)))
    assert lease.acquire(other.pk, "new", after(20)) is None
    lease.renew_all("one", both, after(14))
    assert lease.acquire(cluster.pk, "new", after(20)) is None
