"""Finds the moment at which the time of an event, incident, operation or move is shown best.

The console stores a change when it observes it, which is later than the time in the log of the cluster. Lists link to
the time as it is, and only a click looks up its moment.
"""

from dataclasses import dataclass
from datetime import datetime

from django.db.models import Q

from clustermgr.history.presenters.timebar.episodes import with_seen_at
from clusters.domain.keys import Key
from clusters.ledger import snapshots
from clusters.models import Change, Cluster, LogEntry, Operation, Transition


@dataclass(frozen=True, slots=True)
class RecordMoment:
    """A time of the cluster, and the object that the record is about."""

    at: datetime
    subject: Key | None = None


def of_cluster_time(cluster: Cluster, at: datetime) -> RecordMoment:
    """Return when the state that belongs to an incident, move or event of this time was stored."""
    incident = with_seen_at(cluster).filter(began_at=at).first()
    if incident and incident.seen_at:
        return RecordMoment(max(at, incident.seen_at), Key(incident.kind, incident.key))
    transitions = Transition.objects.filter(cluster=cluster, at=at).values_list("seq", "kind", "key")
    events = LogEntry.objects.filter(cluster=cluster, at=at).values_list("seq", "subject_kind", "subject")
    records = [*transitions.order_by("-seq")[:20], *events.order_by("-seq")[:20]]
    subjects = (
        {Key(incident.kind, incident.key)} if incident else {Key(kind, key) for _seq, kind, key in records if kind}
    )
    numbers = [seq for seq, _kind, _key in records]
    return RecordMoment(
        _not_before(cluster, at, max(numbers, default=0)), subjects.pop() if len(subjects) == 1 else None
    )


def of_wall_time(cluster: Cluster, wall: datetime) -> RecordMoment | None:
    """Return when the operation began or ended that has this wall time; None if the cluster was never observed."""
    operation = Operation.objects.filter(Q(requested_at=wall) | Q(ended_at=wall), cluster=cluster).first()
    snapshot = snapshots.current(cluster.pk)
    if snapshot.at is None:
        return None
    if operation is None:
        return RecordMoment(snapshots.cluster_time(snapshot, wall))
    subject = Key(operation.subject_kind, operation.subject)
    if operation.submitted_at is None:  # it waits, or was refused
        return RecordMoment(_stored_at(cluster, operation.seq) or snapshot.at, subject)
    last = operation.seq if operation.ended_at == wall else 0
    return RecordMoment(_not_before(cluster, operation.submitted_at, last), subject)


def _not_before(cluster: Cluster, at: datetime, seq: int) -> datetime:
    return max(at, _stored_at(cluster, seq) or at)


def _stored_at(cluster: Cluster, seq: int) -> datetime | None:
    return Change.objects.filter(cluster=cluster, seq__lte=seq).order_by("-seq").values_list("at", flat=True).first()
