"""Requests the rehearsals of each night, once, whichever process notices it first."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from django.db import transaction

from clustermgr.rehearsals.domain.nights import is_due, latest_night
from clustermgr.rehearsals.models import DrillRun, NightlyDrill
from clusters.access import permissions
from clusters.access.permissions import User
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import say
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.workers.claims import Claims

LATE = timedelta(hours=1)
"""If a run is not even requested for so long, no process does this work."""
CLAIMS = Claims(NightlyDrill.objects.all(), marks=("last_night",))


def schedule(cluster: Cluster, hour: int | None, user: User, now: datetime) -> None:
    """Run the rehearsals every night at this hour, or with None not at all. Raises Denied or Refused."""
    permissions.require_operator(user, cluster)
    if hour is not None and cluster.is_copy:
        raise Refused(say("drill-nights-of-copy"))
    with transaction.atomic():
        if hour is None:
            NightlyDrill.objects.filter(cluster=cluster).delete()
        else:
            values = {"hour": hour, "last_night": latest_night(hour, _local(cluster, now))}
            NightlyDrill.objects.update_or_create(cluster=cluster, defaults=values)
        record(AuditEvent.SETTING_CHANGED, user, "nightly rehearsals", cluster, hour="off" if hour is None else hour)


def request_due(now: datetime) -> None:
    """Request the runs that are due, also those of a night in which the console did not run."""
    for nightly in NightlyDrill.objects.select_related("cluster"):
        local = _local(nightly.cluster, now)
        if is_due(nightly.hour, nightly.last_night, local):
            _request(nightly, local)


def is_late(nightly: NightlyDrill, now: datetime) -> bool:
    """Return whether the last night has passed without a run."""
    return is_due(nightly.hour, nightly.last_night, _local(nightly.cluster, now - LATE))


def _request(nightly: NightlyDrill, now: datetime) -> None:
    with transaction.atomic():
        if CLAIMS.take(nightly, last_night=latest_night(nightly.hour, now)):
            values = {"is_nightly": True, "requested_at": now}
            _, is_new = DrillRun.objects.get_or_create(cluster=nightly.cluster, ended_at=None, defaults=values)
            transaction.set_rollback(not is_new)  # the night waits until a user's run has ended


def _local(cluster: Cluster, now: datetime) -> datetime:
    return now.astimezone(ZoneInfo(cluster.time_zone))
