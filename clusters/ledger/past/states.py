"""Reads the state of a cluster at an earlier moment. All times are cluster time, unless they are called wall time.

The clock of a simulated cluster goes back when it is reset. A time that it has shown twice means the later occasion.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import lru_cache
from typing import NamedTuple

from django.db.models import QuerySet
from django.utils import timezone

from clusters.domain.bookings import memory_in_use
from clusters.domain.items import ClusterInfo, Node, key_of
from clusters.domain.state import State
from clusters.domain.times.moments import end_of, whole_second
from clusters.ledger import clocks, retentions, snapshots, stored_states
from clusters.ledger.snapshots import Snapshot
from clusters.models import Change, Ledger

MAX_STATES = 4
"""The earlier states that a process keeps in memory. A page and its fragments need one, a comparison two."""


@dataclass(frozen=True, slots=True)
class PastMoment:
    """An earlier moment of a cluster.

    `snapshot` has the number and time of the last change until then. Records up to `last_seq` were stored before the
    next change. `wall` is the wall time at the end of the moment.
    """

    at: datetime
    snapshot: Snapshot
    last_seq: int
    wall: datetime

    @property
    def end(self) -> datetime:
        """The first time that is later than this moment."""
        return end_of(self.at)


class _Commit(NamedTuple):
    seq: int
    at: datetime
    recorded_at: datetime  # wall time


def snapshot_at(cluster_id: int, at: datetime) -> Snapshot | None:
    """Return the state at the end of that second, with the number and time of the last change until then; None if the
    history begins later."""
    head = _head(cluster_id)
    first = _first_moment(cluster_id, head) if head else None
    last = _last_before(cluster_id, end_of(at)) if head and first and whole_second(at) >= first else None
    if head is None or last is None:
        return None
    state = _state(cluster_id, head.epoch, last)
    if state.find(ClusterInfo, "self") is None and not _changes(cluster_id).filter(seq=last.seq, after__isnull=False):
        # A reset deletes all objects, and gives this the time of the commit before it.
        last = _first(_changes(cluster_id).filter(seq__lt=last.seq).order_by("-seq")) or last
        state = _state(cluster_id, head.epoch, last)
    elif state.cluster.has_quorum is None and (before := _before_failure(cluster_id, last, at, state.cluster.speed)):
        last = before
        state = _state(cluster_id, head.epoch, before)
    return Snapshot(head.epoch, last.seq, last.at, state, last.recorded_at)


def moment_at(cluster_id: int, at: datetime) -> PastMoment | None:
    """Return that moment; None if the history begins later."""
    snapshot = snapshot_at(cluster_id, at)
    if snapshot is None:
        return None
    assert snapshot.at
    assert snapshot.read_at
    following = _first(_changes(cluster_id).filter(seq__gt=snapshot.seq).order_by("seq"))
    last_seq = following.seq - 1 if following else snapshots.current(cluster_id).seq
    wall = following.recorded_at if following else timezone.now()
    if speed := snapshot.state.cluster.speed:
        wall = min(wall, snapshot.read_at + (end_of(at) - snapshot.at) / speed)
    return PastMoment(whole_second(at), snapshot, last_seq, max(wall, snapshot.read_at + timedelta.resolution))


def first_moment(cluster_id: int) -> datetime | None:
    """Return the first moment that can be shown; None if the cluster was never observed.

    Of older changes, the clean-up keeps only the last one of each object.
    """
    head = _head(cluster_id)
    return _first_moment(cluster_id, head) if head else None


def _first_moment(cluster_id: int, head: Ledger) -> datetime | None:
    changes = _changes(cluster_id).order_by("seq")
    limit = timezone.now() - timedelta(days=retentions.history_days())  # earlier versions did not store it
    limit = max(limit, head.history_since or limit)
    first = _first(changes.filter(seq__gte=head.history_seq, recorded_at__gte=limit))
    older = _first((changes.filter(seq__lt=first.seq) if first else changes).reverse())
    if older is None:
        return whole_second(first.at) if first else None
    at = first.at - (first.recorded_at - limit) if first else older.at + (limit - older.recorded_at)
    latest = first.at if first else present_moment(cluster_id) or older.at
    return whole_second(min(latest, max(older.at, at)))


def present_moment(cluster_id: int) -> datetime | None:
    """Return the moment that the clock of the cluster shows now; None if it was never observed."""
    try:
        snapshot = snapshots.current(cluster_id)
    except Ledger.DoesNotExist:
        return None
    return whole_second(clocks.present_time(cluster_id, snapshot, timezone.now())) if snapshot.at else None


def _head(cluster_id: int) -> Ledger | None:
    return Ledger.objects.filter(cluster_id=cluster_id).only("epoch", "history_seq", "history_since").first()


def _changes(cluster_id: int) -> QuerySet[Change]:
    return Change.objects.filter(cluster_id=cluster_id)


def _first(changes: QuerySet[Change]) -> _Commit | None:
    row = changes.values_list(*_Commit._fields).first()
    return _Commit(*row) if row else None


def _last_before(cluster_id: int, end: datetime) -> _Commit | None:
    """Return the newest commit before this time. The stored states tell where to look."""
    stored = stored_states.stored_states(cluster_id).values_list("seq", flat=True)
    # Negated, so that SQLite goes through the numbers instead of sorting all earlier changes.
    changes = _changes(cluster_id).exclude(at__gte=end).order_by("-seq")
    if recent := _first(changes.filter(seq__gt=stored.first() or 0)):
        return recent
    until = stored.filter(earliest__lt=end).first()
    return None if until is None else _first(changes.filter(seq__lte=until))


def _before_failure(cluster_id: int, commit: _Commit, at: datetime, speed: float) -> _Commit | None:
    """Return the previous commit if this one says that the cluster does not respond, and was written after the moment.

    Without an observation, a commit has the time of the one before it, which may be days ago.
    """
    before = _first(_changes(cluster_id).filter(seq__lt=commit.seq).order_by("-seq"))
    if not before or not speed or _changes(cluster_id).filter(seq=commit.seq).exclude(kind=ClusterInfo.kind).exists():
        return None
    return before if before.recorded_at + (end_of(at) - before.at) / speed <= commit.recorded_at else None


@lru_cache(maxsize=MAX_STATES)
def _state(cluster_id: int, _epoch: str, commit: _Commit) -> State:
    return _with_memory_in_use(stored_states.state_after(cluster_id, commit.seq))


def _with_memory_in_use(state: State) -> State:
    """Return the state with the memory that the roles of each node use. The history has only an outdated figure."""
    used = memory_in_use(state)
    nodes = (node for node in state.all(Node) if node.memory and node.memory_used_mb != used[node.id])
    return state.with_changes((key_of(node), replace(node, memory_used_mb=used[node.id])) for node in nodes)


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed, and with it the earlier states of all others."""
    _state.cache_clear()
