"""Reading data for a user, and the changes that a page has missed."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.db import connection, transaction

from clusters.access import selectors
from clusters.access.permissions import audience
from clusters.contract.backend import Observation
from clusters.domain.commands import StopRole
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Level, LogEntry, Transition
from clusters.domain.state import State
from clusters.ledger import changes_since
from clusters.models import Cluster
from clusters.models import Transition as Stored
from clusters.operations import services
from tests.fixtures.ledger import N1, N2, NOON, WEB, LedgerWriter


@pytest.fixture(autouse=True)
def seen(books: LedgerWriter) -> None:
    books.see(N1, N2, WEB)


def test_missed_changes_are_listed_by_key(books: LedgerWriter, alice: User) -> None:
    books.see(replace(N1, paused=True), WEB)
    operation = services.request(books.cluster, StopRole("web01"), alice)
    assert changes_since.changes_since(books.cluster.pk, 1) == {
        "node": {"n1": False, "n2": True},
        "operation": {operation.key: False},
    }
    assert not changes_since.changes_since(books.cluster.pk, 3)


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_changes_are_found_after_a_rollback_and_with_other_connections(books: LedgerWriter) -> None:
    def find_twice(_: int) -> list[set[str]]:
        try:
            with transaction.atomic():
                first = changes_since.changes_since(books.cluster.pk, 0)
                transaction.set_rollback(True)
            return [set(found["node"]) for found in (first, changes_since.changes_since(books.cluster.pk, 0))]
        finally:
            connection.close()

    with ThreadPoolExecutor(3) as threads:
        assert list(threads.map(find_twice, range(6))) == [[{"n1", "n2"}] * 2] * 6


@pytest.mark.skipif(connection.vendor != "postgresql", reason="only PostgreSQL prepares this query")
def test_postgresql_reuses_the_prepared_statement_for_changes(books: LedgerWriter) -> None:
    for _ in range(20):
        changes_since.changes_since(books.cluster.pk, 0)
    with connection.cursor() as cursor:
        # Both kinds, because the choice of a plan depends on the statistics that other tests have left.
        cursor.execute("SELECT generic_plans + custom_plans FROM pg_prepared_statements WHERE name = 'changes_since'")
        assert cursor.fetchone()[0] >= 20


def test_the_history_of_an_object_contains_causes(books: LedgerWriter) -> None:
    moved = Transition(NOON, Key("role", "web01"), "owner", "n1", "n2", Cause.DRAIN)
    event = LogEntry(NOON, Level.WARNING, 1135, Key("node", "n2"), native_id="1")
    books.commit(Observation(NOON, State.of([N1, N2, replace(WEB, owner="n2")]), transitions=(moved,), log=(event,)))
    transition = Stored.objects.get(kind="role", key="web01")
    assert (transition.before, transition.after, transition.cause) == ("n1", "n2", "drain")


def test_a_change_without_evidence_has_an_unknown_cause(books: LedgerWriter) -> None:
    books.see(N1, N2, replace(WEB, owner="n2"))
    transition = Stored.objects.get(kind="role", key="web01")
    assert (transition.after, transition.cause) == ("n2", "unknown")


def test_a_reader_sees_only_accessible_clusters(books: LedgerWriter, bob: User, charlie: User) -> None:
    assert selectors.clusters(audience(bob)).get() == books.cluster
    assert selectors.cluster(audience(bob), "lab") == books.cluster
    assert not selectors.clusters(audience(charlie)).exists()
    with pytest.raises(Cluster.DoesNotExist):
        selectors.cluster(audience(charlie), "lab")


def test_a_cluster_is_found_by_its_id_while_the_user_may_read_it_and_it_is_enabled(
    books: LedgerWriter, bob: User, charlie: User
) -> None:
    assert selectors.cluster_by_id(audience(bob), books.cluster.pk) == books.cluster
    assert selectors.cluster_by_id(audience(charlie), books.cluster.pk) is None
    Cluster.objects.update(enabled=False)
    assert selectors.cluster_by_id(audience(bob), books.cluster.pk) is None
