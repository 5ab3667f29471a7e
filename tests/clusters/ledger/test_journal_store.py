"""Only the process that controls a cluster stores journals, and only for operations in progress."""

import pytest
from django.db import OperationalError

from clusters.domain.commands import SetRole
from clusters.domain.items import Node, Role
from clusters.ledger import journal_store, processes
from clusters.ledger.journal_store import JournalStore
from clusters.models import Blob, Ledger, Operation
from clusters.operations import services
from tests.fixtures.ledger import NOON

SETTINGS = (("priority", "3000"),)


@pytest.fixture
def store(books, alice):
    """A cluster with three operations: those on "web" and "db" were handed to the backend."""
    roles = [Role(name, name, owner="n1") for name in ("web", "db", "queued")]
    books.see(Node("n1", "N1"), *roles)
    Ledger.objects.update(lease_holder=processes.own_name())
    for role in roles:
        services.request(books.cluster, SetRole(role.id, SETTINGS), alice)
    Operation.objects.filter(key__in=keys()[:2]).update(submitted_at=NOON, status="running")
    return JournalStore(books.cluster.pk)


def keys():
    return list(Operation.objects.order_by("id").values_list("key", flat=True))


def test_operations_in_progress_are_loaded_with_their_last_journal(store):
    web, db, _ = keys()
    assert store._save(web, b"first")
    assert store._save(web, b"second")
    loaded = [(operation.key, operation.command, journal) for operation, journal in store._load()]
    assert loaded == [(web, SetRole("web", SETTINGS), b"second"), (db, SetRole("db", SETTINGS), None)]


def test_a_process_that_lost_the_cluster_neither_saves_nor_loads(store):
    Ledger.objects.update(lease_holder="another process")
    assert not store._save(keys()[0], b"journal")
    assert store._load() == []


def test_the_journal_of_an_ended_operation_is_deleted_and_not_saved_again(store):
    web, db, queued = keys()
    store._save(web, b"journal of web")
    store._save(db, b"journal of db")
    Operation.objects.filter(key=web).update(status="lost")
    assert store._delete_ended() == {db, queued}
    assert not store._save(web, b"late")
    assert [bytes(body) for body in Blob.objects.values_list("body", flat=True)] == [b"journal of db"]


def test_a_temporary_change_outlasts_its_operation_and_needs_the_lease(store):
    assert store._save_temporary("first", b"1")
    assert store._save_temporary("second", b"2")
    Operation.objects.update(status="lost")
    store._delete_ended()
    assert store._save_temporary("second", None)
    assert store._load_temporary() == {"first": b"1"}
    Ledger.objects.update(lease_holder="another process")
    assert not store._save_temporary("first", None)
    assert store._load_temporary() == {}


async def test_a_journal_is_saved_when_the_database_responds_again(monkeypatch):
    results = [OperationalError("no connection"), True]

    async def in_thread(*_):
        if isinstance(result := results.pop(0), Exception):
            raise result
        return result

    monkeypatch.setattr(journal_store, "in_database_thread", in_thread)
    monkeypatch.setattr(journal_store, "RETRY_SECONDS", 0)
    assert await JournalStore(1).save("key", b"journal")
