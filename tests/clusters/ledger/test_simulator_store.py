"""What a simulated cluster stores to continue after a restart: the order and the times of its commands."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User

from clusters.domain import codec
from clusters.domain.commands import SetRole
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.ledger import processes, sources
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.simulator_store import SimulatorStore
from clusters.models import Ledger, Operation
from clusters.operations import services
from tests.fixtures.ledger import N1, N2, NOON, LedgerWriter, after


@pytest.fixture
def store(books: LedgerWriter, alice: User) -> SimulatorStore:
    """A cluster with two requested operations on roles, both sent."""
    books.see(Node("n1", "N1"), Role("web", "web", owner="n1"), Role("db", "db", owner="n1"))
    Ledger.objects.update(lease_holder=processes.own_name())
    for name in ("web", "db"):
        services.request(books.cluster, SetRole(name, (("priority", "3000"),)), alice)
    Operation.objects.update(submitted_at=NOON, status="running")
    return SimulatorStore(books.cluster.pk)


def keys() -> list[str]:
    return list(Operation.objects.order_by("id").values_list("key", flat=True))


def test_a_command_that_did_not_arrive_has_no_time(store: SimulatorStore) -> None:
    assert [(request.at, request.key) for request in store._load().requests] == [(None, key) for key in keys()]


def test_commands_are_repeated_in_the_order_of_their_arrival(store: SimulatorStore) -> None:
    first, second = keys()
    store._record_arrivals(NOON, [(second, False)])
    store._record_arrivals(NOON + timedelta(seconds=1), [(first, False), (second, True)])
    requests = [(request.at, request.key, request.command is None) for request in store._load().requests]
    later = NOON + timedelta(seconds=1)
    assert requests == [(NOON, second, False), (later, first, False), (later, second, True)]


def test_a_checkpoint_excludes_earlier_commands(store: SimulatorStore) -> None:
    first, second = keys()
    store._record_arrivals(NOON, [(first, False), (second, False)])
    Operation.objects.update(status="succeeded")
    store._save(b"everything", NOON + timedelta(seconds=1))
    assert store._load().requests == ()


def test_a_process_without_the_lease_writes_nothing(store: SimulatorStore) -> None:
    Ledger.objects.update(lease_holder="another")
    store._record_arrivals(NOON, [(keys()[0], False)])
    assert all(request.at is None for request in store._load().requests)


def test_an_unreadable_command_that_did_not_arrive_is_ignored(store: SimulatorStore) -> None:
    first, second = keys()
    Operation.objects.filter(key=first).update(command={"$": "clusters.of-another-version"})
    assert [request.key for request in store._load().requests] == [second]


def test_an_unreadable_command_that_had_arrived_is_an_error(store: SimulatorStore) -> None:
    first, _ = keys()
    store._record_arrivals(NOON, [(first, False)])
    Operation.objects.filter(key=first).update(command={"$": "clusters.of-another-version"})
    with pytest.raises(codec.Unreadable):
        store._load()


@pytest.mark.parametrize("speed", [0.0, 1.0, 10.0])
def test_after_a_crash_the_clock_continues_from_the_last_response(books: LedgerWriter, speed: float) -> None:
    books.see(ClusterInfo("self", "Lab", speed=speed))
    writes = DeferredWrites()
    sources.record_times(books.cluster.pk, (), after(600), writes)
    writes.write()
    assert SimulatorStore(books.cluster.pk)._load().at == after(600 * speed)


def test_after_a_crash_the_clock_is_never_before_the_last_commit(books: LedgerWriter) -> None:
    books.see(N1)
    books.see(N1, N2, at=after(3))  # too soon to write another time of response
    assert SimulatorStore(books.cluster.pk)._load().at == after(3)
