"""Starts, stops, saves and repeats recorded rehearsals. Callers check the user's permissions."""

import json
import zlib
from datetime import datetime, timedelta

from django.contrib.auth.models import User
from django.db import IntegrityError, transaction
from django.db.models import Max, Q, QuerySet

from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.services import recorded_steps
from clusters.access import permissions
from clusters.access.permissions import Audience
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import CLUSTER
from clusters.domain.messages import say
from clusters.ledger import clocks, snapshots
from clusters.ledger.snapshots import Snapshot
from clusters.models import Cluster, Copy, Operation
from clusters.operations import services
from clusters.operations.services import Refused

MAX_UNSAVED = 10  # of a cluster; each has a whole state


def of_cluster(cluster: Cluster) -> QuerySet[Recording]:
    """Return the stopped recordings that were made in the cluster, or are repeated on it."""
    rows = Recording.objects.filter(Q(cluster=cluster) | Q(recorded_on=cluster), stopped_at__isnull=False)
    return rows.select_related("cluster").defer(*Recording.LARGE_FIELDS)


def readable_original(cluster: Cluster, audience: Audience) -> Cluster | None:
    """Return the cluster that keeps the saved recordings of a copy, unless the audience may not read it."""
    original = Cluster.objects.filter(copies__cluster=cluster).first() if cluster.is_copy else None
    return original if original and audience.may_read(original.pk) else None


def start(cluster: Cluster, user: User, now: datetime) -> None:
    """Begin to record in a simulated cluster, unless a recording is in progress. Raises Refused."""
    last = Operation.objects.filter(cluster=cluster).aggregate(last=Max("pk"))["last"] or 0
    snapshot = known_snapshot(cluster)
    state = zlib.compress(json.dumps([codec.encode(item) for item in snapshot.state.values()]).encode(), level=1)
    try:
        with transaction.atomic():
            Recording.objects.create(
                cluster=cluster, recorded_on=cluster, recorded_on_name=cluster.name,
                started_by_name=user.get_username(), started_at=now, time_zone=cluster.time_zone,
                began=clocks.present_time(cluster.pk, snapshot, now), after_operation=last, first_seq=snapshot.seq,
                first_state=state, has_random_events=snapshot.state.cluster.alive,
            )  # fmt: skip
            services.record(cluster, CLUSTER, "start-recording", user)
    except IntegrityError:
        return  # a second click, or a colleague


def stop(cluster: Cluster, user: User, now: datetime) -> Recording | None:
    """End the recording, and return it. One without steps is deleted."""
    row = recorded_steps.open_recording(cluster)
    if row is None:
        return None
    snapshot = snapshots.current(cluster.pk)
    steps = recorded_steps.with_shown_forecasts(row, recorded_steps.read_steps(row, snapshot.state))
    passed_ms = (clocks.present_time(cluster.pk, snapshot, now) - row.began) // timedelta(milliseconds=1)
    values = {
        "stopped_at": now, "last_seq": snapshot.seq, "steps": codec.encode(steps), "job": Recording.Job.EVALUATE,
        "duration_ms": max([passed_ms, *(step.requests[-1].at_ms for step in steps)]),
        "has_random_events": recorded_steps.has_random_events(row),
    }  # fmt: skip
    with transaction.atomic():
        still_open = Recording.objects.filter(pk=row.pk, stopped_at=None)
        if still_open.update(**values) if steps else still_open.delete()[0]:
            services.record(cluster, CLUSTER, "stop-recording", user)
        unsaved = Recording.objects.filter(cluster=cluster, name="", stopped_at__isnull=False)
        Recording.objects.filter(pk__in=list(unsaved.values_list("pk", flat=True)[MAX_UNSAVED:])).delete()
    return row if steps else None


def save(row: Recording, name: str, user: User) -> None:
    """Keep the recording under that name. That of a copy then belongs to its original, if the user may read it."""
    values: dict[str, object] = {"name": name}
    if not row.name and (original := readable_original(row.cluster, permissions.audience(user))):
        numbers = Copy.objects.values_list("numbers", flat=True).get(cluster=row.cluster)
        values |= {"cluster_id": original.pk, "numbers": numbers}
    with transaction.atomic():
        Recording.objects.filter(pk=row.pk).update(**values)
        _record(row, name, user, "saved")


def request_job(row: Recording, user: User) -> None:
    """Request a repetition, or the evaluation again if that has failed. Raises Refused."""
    job = Recording.Job.EVALUATE if row.evaluation is None else Recording.Job.REPEAT
    if job == Recording.Job.REPEAT:
        known_snapshot(row.cluster)
    with transaction.atomic():
        idle = Recording.objects.filter(Q(job="") | Q(has_job_failed=True), pk=row.pk)
        if idle.update(job=job, job_seen_at=None, has_job_failed=False):
            _record(row, row.name, user, "repeated" if job == Recording.Job.REPEAT else "evaluated again")


def delete(row: Recording, user: User) -> None:
    with transaction.atomic():
        _record(row, row.name, user, "deleted")
        Recording.objects.filter(pk=row.pk).delete()


def known_snapshot(cluster: Cluster) -> Snapshot:
    """Return the present state. Raises Refused if it is not known."""
    snapshot = snapshots.current(cluster.pk)
    if reason := services.unavailable_reason(cluster):
        raise Refused(reason)
    if snapshot.at is None or not snapshot.state.nodes() or snapshot.state.cluster.has_quorum is None:
        raise Refused(say("forecast-needs-state"))
    return snapshot


def _record(row: Recording, name: str, user: User, change: str) -> None:
    record(AuditEvent.RECORDING_CHANGED, user, name or str(row), row.cluster, change=change)
