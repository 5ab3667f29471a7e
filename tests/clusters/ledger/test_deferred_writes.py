"""Times of responses are written together, and only for sources that respond."""

import pytest
from django.db import DatabaseError

from clusters.contract.backend import Observation, Source
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.ledger import sources
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.models import Source as StoredSource
from tests.fixtures.ledger import N1, NOON, LedgerWriter, after


def test_a_source_that_fails_keeps_the_time_of_its_last_response(books: LedgerWriter) -> None:
    observed = (Source("engine", NOON), Source("n1", NOON, say("timeout")))
    books.commit(Observation(NOON, State.of([N1]), sources=observed))
    writes = DeferredWrites()
    sources.record_times(books.cluster.pk, (Source("engine", after(8)), Source("n1", after(8))), after(8), writes)
    assert set(StoredSource.objects.values_list("name", "seen_at")) == {("engine", NOON), ("n1", NOON)}
    writes.write()
    assert set(StoredSource.objects.values_list("name", "seen_at")) == {("engine", after(8)), ("n1", NOON)}


def test_a_write_that_fails_is_not_repeated(books: LedgerWriter) -> None:
    books.see(N1)
    writes = DeferredWrites()
    writes.add("UPDATE missing_table SET column = 1")
    with pytest.raises(DatabaseError):
        writes.write()
    sources.record_times(books.cluster.pk, (), after(8), writes)
    writes.write()
    assert StoredSource.objects.get().seen_at == after(8)


def test_prepared_writes_are_part_of_the_same_transaction(books: LedgerWriter) -> None:
    books.see(N1)
    writes = DeferredWrites()
    writes.prepare(lambda: sources.record_times(books.cluster.pk, (), after(8), writes))
    writes.write()
    assert StoredSource.objects.get().seen_at == after(8)
