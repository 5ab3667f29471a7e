"""Reads the state of a cluster at an earlier moment. All times are cluster time, unless they are called wall time."""

from dataclasses import dataclass
from datetime import datetime

from django.utils import timezone

from clusters.domain import codec
from clusters.domain.keys import Key
from clusters.domain.moments import end_of, whole_second
from clusters.domain.state import State
from clusters.ledger import clocks, snapshots
from clusters.ledger.snapshots import Snapshot
from clusters.models import Change


@dataclass(frozen=True, slots=True)
class Moment:
    """An earlier moment of a cluster.

    `snapshot` has the number and time of the last change until then. Records up to `last_seq` were stored before the
    next change. `wall` is the wall time at the end of the moment.
    """

    at: datetime
    snapshot: Snapshot
    last_seq: int
    wall: datetime


def snapshot_at(cluster_id: int, at: datetime) -> Snapshot | None:
    """Return the state at the end of that second, with the number and time of the last change until then; None if the
    history begins later."""
    changes = Change.objects.filter(cluster_id=cluster_id)
    last = changes.filter(at__lt=end_of(at)).order_by("-seq").first()
    if last is None:
        return None
    rows = changes.filter(seq__lte=last.seq).order_by("seq", "id").values_list("kind", "key", "after")
    newest = {Key(kind, key): after for kind, key, after in rows}
    state = State({key: codec.decode(after) for key, after in newest.items() if after})
    return Snapshot(snapshots.current(cluster_id).epoch, last.seq, last.at, state, last.recorded_at)


def moment_at(cluster_id: int, at: datetime) -> Moment | None:
    """Return that moment; None if the history begins later."""
    snapshot = snapshot_at(cluster_id, at)
    return snapshot and Moment(whole_second(at), snapshot, snapshot.seq, end_of(at))


def first_moment(cluster_id: int) -> datetime | None:
    """Return the first moment that can be shown; None if the cluster was never observed."""
    first = Change.objects.filter(cluster_id=cluster_id).order_by("seq").values_list("at", flat=True).first()
    return first and whole_second(first)


def present_moment(cluster_id: int) -> datetime | None:
    """Return the moment that the clock of the cluster shows now; None if it was never observed."""
    snapshot = snapshots.current(cluster_id)
    return whole_second(clocks.present_time(cluster_id, snapshot, timezone.now())) if snapshot.at else None
