"""Finds the work that has waited through a long interruption of the console, or of its connection to a cluster."""

from datetime import datetime

from django.db.models import F

from clusters.domain.operations import OPEN
from clusters.domain.values.delays import MAX_DELAY
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots, sources
from clusters.models import Operation, Outage


def was_interrupted(cluster_id: int, since: datetime, now: datetime) -> bool:
    """Return whether the cluster was out of the console's sight for too long after `since`. Both are wall times."""
    end = _end_of_last(cluster_id, now)
    return end is not None and end - since > MAX_DELAY


def overdue_operations(cluster_id: int, now: datetime) -> frozenset[str]:
    """Return the keys of the open operations for which nothing more may be sent."""
    open_ = Operation.objects.filter(cluster_id=cluster_id, status__in=list(OPEN))
    old = dict(open_.filter(requested_at__lt=now - MAX_DELAY).values_list("key", "requested_at"))
    end = _end_of_last(cluster_id, now) if old else None
    return frozenset(key for key, requested_at in old.items() if end and end - requested_at > MAX_DELAY)


def _end_of_last(cluster_id: int, now: datetime) -> datetime | None:
    """Return when the last long interruption ended; `now` if it still lasts."""
    if Trait.SIMULATED in snapshots.current(cluster_id).state.cluster.traits:
        return None  # its clock stops with the console
    responded_at = sources.last_response(cluster_id)
    if responded_at and now - responded_at > MAX_DELAY:
        return now
    ended = Outage.objects.filter(cluster_id=cluster_id, name=sources.MAIN, ended_at__lte=now)
    long = ended.filter(ended_at__gt=F("failing_since") + MAX_DELAY)
    return long.order_by("-ended_at").values_list("ended_at", flat=True).first()
