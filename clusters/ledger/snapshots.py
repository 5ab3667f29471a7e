"""Keeps the current state of each cluster in memory, and brings it up to date with the rows that changed since.

Each use compares the snapshot with the epoch and number of the ledger, so it is never outdated. The comparison is
repeated after reading, so that a snapshot is exactly the state at its number. What a transaction reads after it has
taken a number is not kept: it may write more rows with that number, or fail and leave the number to another writer.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from threading import Lock

from clusters.domain.items import key_of
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange, apply
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry
from clusters.ledger import mapping
from clusters.ledger.changes_since import Changed, changes_since
from clusters.ledger.database import open_transactions
from clusters.models import Ledger
from clusters.models.query_internals import Prepared


@dataclass(frozen=True, slots=True)
class Snapshot:
    """A cluster at one position.

    `at` is the cluster time of the last commit, and `read_at` the wall time at which the cluster's clock showed it.
    Both are None before the first observation. `last_step` is the number of the snapshot from which this one was
    brought up to date, and the objects that changed after it.
    """

    epoch: str
    seq: int
    at: datetime | None
    state: State
    read_at: datetime | None = None
    last_step: tuple[int, Changed] | None = field(default=None, compare=False, repr=False)


def cluster_time(snapshot: Snapshot, wall: datetime | None) -> datetime:
    """Return what the cluster's clock showed at that wall time. Simulated clocks have their own speed, and stop while
    no process controls the cluster."""
    assert snapshot.at
    if wall is None or snapshot.read_at is None:
        return snapshot.at
    return snapshot.at + (wall - snapshot.read_at) * snapshot.state.cluster.speed


# Each cluster has its own lock, so that loading a large cluster does not delay pages of others.
_snapshots: dict[int, Snapshot] = {}
_committing: dict[int, Snapshot] = {}
_locks: dict[int, Lock] = {}

ON_REMOVAL: ListRegistry[Callable[[int], None]] = ListRegistry()
"""Functions with which other caches forget a cluster that was removed. They get its id."""


def current(cluster_id: int) -> Snapshot:
    """Return the cluster as it is now, with one query if nothing changed. Raises Ledger.DoesNotExist."""
    with _locks.setdefault(cluster_id, Lock()):
        return _follow(_head(cluster_id))


def at_head(head: Ledger) -> Snapshot:
    """Return the cluster as it is now. `head` was just read, so this needs no query if the snapshot is current."""
    cached = _snapshots.get(head.cluster_id)
    if cached is not None and _is_at(cached, head):
        return cached
    with _locks.setdefault(head.cluster_id, Lock()):
        cached = _snapshots.get(head.cluster_id)
        # A snapshot that is ahead of `head` may come from another thread, which has read a newer head.
        return _follow(head if cached and _leads_to(cached, head) else _head(head.cluster_id))


def changed_after(cluster_id: int, snapshot: Snapshot, seq: int) -> Changed:
    """Return the objects that changed after this number, at least until the snapshot. Do not change them."""
    if snapshot.last_step is not None and snapshot.last_step[0] == seq:
        return snapshot.last_step[1]
    return changes_since(cluster_id, seq)


def last_read(cluster_id: int) -> Snapshot | None:
    """Return the cluster as this process last read it, without a query; None if it has never read it."""
    return _snapshots.get(cluster_id)


def epoch(cluster_id: int) -> str:
    """Return the cluster's epoch as this process last read it, without a query; "" if it has never read it."""
    cached = last_read(cluster_id)
    return cached.epoch if cached else ""


def remember(cluster_id: int, snapshot: Snapshot) -> None:
    """Store the snapshot that a commit of this process has just written, unless there is a newer one."""
    with _locks.setdefault(cluster_id, Lock()):
        cached = _snapshots.get(cluster_id)
        # Also with the same number: it contains the backend's own objects, which makes the next comparison fast.
        if cached is None or cached.epoch != snapshot.epoch or cached.seq <= snapshot.seq:
            _snapshots[cluster_id] = snapshot


@contextmanager
def committing(cluster_id: int, snapshot: Snapshot) -> Iterator[None]:
    """Enclose the end of the transaction that writes this snapshot, and the call of `remember`.

    Other threads see a large commit long before it returns. They get this snapshot instead of reading all its rows.
    """
    _committing[cluster_id] = snapshot
    try:
        yield
    finally:
        _committing.pop(cluster_id, None)


def forget_removed() -> None:
    """Forget clusters that were removed, here and in the caches of `ON_REMOVAL`."""
    existing = set(Ledger.objects.values_list("cluster_id", flat=True))
    for cluster_id in [*_snapshots]:
        if cluster_id not in existing:
            _snapshots.pop(cluster_id, None)
            for forget in ON_REMOVAL:
                forget(cluster_id)


_heads = Prepared(
    lambda cluster: Ledger.objects.only("cluster_id", "epoch", "seq", "at", "read_at").filter(cluster_id=cluster)
)


def _head(cluster_id: int) -> Ledger:
    for head in _heads(cluster_id):
        return head
    raise Ledger.DoesNotExist(f"cluster {cluster_id}")


def _follow(head: Ledger) -> Snapshot:
    """Bring the snapshot up to date. The caller has the lock of the cluster."""
    cached = _snapshots.get(head.cluster_id)
    while cached is None or not _is_at(cached, head):
        cached = _just_committed(head) or (
            _advance(cached, head) if cached and _leads_to(cached, head) else _load(head)
        )
        if not open_transactions.has_taken_number(head.cluster_id):
            _snapshots[head.cluster_id] = cached
        head = _head(head.cluster_id)
    return cached


def _is_at(snapshot: Snapshot, head: Ledger) -> bool:
    return (snapshot.epoch, snapshot.seq) == (head.epoch, head.seq)


def _leads_to(snapshot: Snapshot, head: Ledger) -> bool:
    """Return whether later changes bring the snapshot to this head. After a backup was restored, they do not."""
    return snapshot.epoch == head.epoch and snapshot.seq <= head.seq


def _just_committed(head: Ledger) -> Snapshot | None:
    """The times are compared too, because another writer gets the number of a transaction that fails."""
    ours = _committing.get(head.cluster_id)
    stored = (head.epoch, head.seq, head.at, head.read_at)
    return ours if ours and (ours.epoch, ours.seq, ours.at, ours.read_at) == stored else None


def _load(head: Ledger) -> Snapshot:
    items = (
        item
        for table in mapping.mappings()
        for item in table.items(table.model._default_manager.filter(cluster_id=head.cluster_id, gone=False))
    )
    return Snapshot(head.epoch, head.seq, head.at, State.of(items), head.read_at)


def _advance(snapshot: Snapshot, head: Ledger) -> Snapshot:
    changed = changes_since(head.cluster_id, snapshot.seq)
    changes = tuple(_changes(head.cluster_id, snapshot.seq, changed))
    # Requests raise the number without a change. Keep the same object then, because comparisons are faster.
    state = apply(snapshot.state, changes) if changes else snapshot.state
    return Snapshot(head.epoch, head.seq, head.at, state, head.read_at, (snapshot.seq, changed))


def _changes(cluster_id: int, since: int, changed: Changed) -> Iterator[ItemChange]:
    for kind, keys in changed.items():
        if mapping.is_observed(kind):
            yield from (
                ItemChange(key_of(item), None, item) for item in mapping.of(kind).changed_items(cluster_id, since)
            )
            yield from (ItemChange(Key(kind, key), None, None) for key, gone in keys.items() if gone)
