"""The complete state of a cluster at every recorded moment."""

from dataclasses import replace
from datetime import timedelta
from random import Random

import pytest
from django.db.models import Exists, OuterRef

from clusters.domain import codec
from clusters.domain.items import Item, Node
from clusters.domain.state import State
from clusters.ledger import ledger, retentions
from clusters.models import Change
from clusters.operations import retention
from tests.fixtures.ledger import N1, N2, LedgerWriter, after

HOUR = 3_600
NODES = tuple(Node(f"n{number}", f"N{number}") for number in range(6))


def state_at(cluster_id: int, seq: int) -> State:
    """Return the newest value of each object up to that sequence number, without removed objects."""
    known = Change.objects.filter(cluster_id=cluster_id, seq__lte=seq)
    newer = known.filter(kind=OuterRef("kind"), key=OuterRef("key"), seq__gt=OuterRef("seq"))
    newest = known.exclude(Exists(newer)).filter(after__isnull=False)
    return State.of(codec.decode(row.after) for row in newest)


def some_nodes(chance: Random) -> list[Item]:
    """Return a cluster of some nodes, each with a changing value."""
    return [replace(node, paused=chance.random() < 0.5) for node in NODES if chance.random() < 0.7]


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(4))
def test_every_recorded_moment_can_be_shown(books: LedgerWriter, seed: int) -> None:
    chance = Random(seed)
    moments: dict[int, tuple[int, State]] = {}
    days = retentions.history_days()
    for day in range(0, 2 * days, 3):
        items = some_nodes(chance)
        number = books.see(*items, at=after(day * 24 * HOUR))
        moments |= {number: (day, State.of(items))} if number else {}
        if chance.random() < 0.2:
            retention.delete_old_records(books.cluster.pk, after(day * 24 * HOUR))
    retention.delete_old_records(books.cluster.pk, after(2 * days * 24 * HOUR))
    kept = {number: state for number, (day, state) in moments.items() if day >= days}
    assert {number: state_at(books.cluster.pk, number) for number in kept} == kept


@pytest.mark.thorough
def test_the_oldest_recorded_state_is_that_of_the_first_day_kept(books: LedgerWriter) -> None:
    for day in range(300):
        books.see(replace(N1, paused=day % 2 == 0), N2, at=after(day * 24 * HOUR))
    retention.delete_old_records(books.cluster.pk, after(300 * 24 * HOUR))
    oldest = Change.objects.order_by("seq").first()
    assert oldest
    assert Change.objects.filter(recorded_at__lt=after(210 * 24 * HOUR)).count() == 2
    assert state_at(books.cluster.pk, 211) == State.of([replace(N1, paused=True), N2])


def test_objects_that_were_removed_long_ago_are_deleted(books: LedgerWriter) -> None:
    books.see(N1, N2)
    books.see(N1, at=after(HOUR))
    retention.delete_old_records(books.cluster.pk, after(HOUR) + timedelta(days=retentions.history_days() + 1))
    assert list(Change.objects.values_list("key", flat=True)) == [N1.id]


@pytest.mark.slow_variants
@pytest.mark.parametrize("days", [30, 400])
def test_the_history_is_kept_for_the_configured_days(books, settings, days):
    settings.HISTORY_DAYS = days
    books.see(N1, N2)
    books.see(N1, at=after(HOUR))
    retention.delete_old_records(books.cluster.pk, after(0) + timedelta(days=days))
    assert Change.objects.filter(key=N2.id).count() == 2
    retention.delete_old_records(books.cluster.pk, after(HOUR) + timedelta(days=days + 1))
    assert not Change.objects.filter(key=N2.id).exists()


def test_objects_from_before_a_reset_are_not_shown_after_it(books: LedgerWriter) -> None:
    books.see(N1, N2)
    ledger.reset(books.cluster.pk)
    first = LedgerWriter(books.cluster).see(N1, at=after(HOUR))
    assert first
    assert state_at(books.cluster.pk, first) == State.of([N1])
    assert state_at(books.cluster.pk, first - 1) == State()
