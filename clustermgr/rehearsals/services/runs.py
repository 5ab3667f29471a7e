"""Requests, cancels and reads the runs of the ready-made rehearsals, and accepts their losses."""

from datetime import datetime
from functools import partial
from typing import cast

from django.db import transaction
from django.db.models import QuerySet

from clustermgr.rehearsals.domain.comparison import by_key, harm
from clustermgr.rehearsals.domain.results import Outcome, Report
from clustermgr.rehearsals.models import AcceptedLoss, DrillRun
from clusters.access import permissions
from clusters.access.permissions import User
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import NOTHING, Message, say
from clusters.ledger import ledger, notify
from clusters.models import Cluster
from clusters.operations.services import Refused

CANCELLED = say("drill-cancelled")
MAX_REASON = 500


def request(cluster: Cluster, user: User, now: datetime) -> DrillRun:
    """Return a new run, which begins within seconds, or the one that has not ended. Raises Denied."""
    permissions.require_operator(user, cluster)
    with transaction.atomic():
        values = {"requested_by_name": user.get_username(), "requested_at": now}
        row, is_new = DrillRun.objects.get_or_create(cluster=cluster, ended_at=None, defaults=values)
        if is_new:
            record(AuditEvent.RUN_STARTED, user, f"rehearsals {row.pk}", cluster)
    return row


def cancel(row: DrillRun, user: User, now: datetime) -> bool:
    """End a run, and return whether it was open. The process that runs it then stops it. Raises Denied."""
    permissions.require_operator(user, row.cluster)
    with transaction.atomic():
        was_open = DrillRun.objects.filter(pk=row.pk, ended_at=None).update(ended_at=now, error=codec.encode(CANCELLED))
        if was_open:
            record(AuditEvent.RUN_DECIDED, user, f"rehearsals {row.pk}", row.cluster, decision="cancel")
    return bool(was_open)


def accept(row: DrillRun, key: str, reason: str, user: User, now: datetime) -> None:
    """Accept the loss in one row of a report. Raises Denied or Refused."""
    permissions.require_operator(user, row.cluster)
    outcome = loss_in(row, key)
    reason = " ".join(reason.replace("\0", "").split())[:MAX_REASON]
    values = {"outcome": codec.encode(outcome), "accepted_by_name": user.get_username(), "accepted_at": now}
    with transaction.atomic():
        announce_change(row)
        AcceptedLoss.objects.update_or_create(cluster=row.cluster, key=key, defaults={**values, "reason": reason})
        record(AuditEvent.RUN_DECIDED, user, f"rehearsal {key}", row.cluster, decision="accept", reason=reason)


def withdraw(row: DrillRun, key: str, user: User) -> None:
    """Stop accepting the loss in one row of a report. Raises Denied or Refused."""
    permissions.require_operator(user, row.cluster)
    with transaction.atomic():
        announce_change(row)
        if AcceptedLoss.objects.filter(cluster=row.cluster, key=loss_in(row, key).case.key).delete()[0]:
            record(AuditEvent.RUN_DECIDED, user, f"rehearsal {key}", row.cluster, decision="withdraw")


def announce_change(row: DrillRun) -> None:
    """Let pages and incidents follow a new result, or a decision about one. Call it first in the transaction."""
    number = ledger.next_seq(row.cluster_id)
    DrillRun.objects.filter(pk=row.pk).update(seq=number)
    transaction.on_commit(partial(notify.position_changed_from_thread, row.cluster_id, number))


def loss_in(row: DrillRun, key: str) -> Outcome:
    """Return the outcome of one row of a report. Raises Refused if it has no loss that could be accepted."""
    report = report_of(row)
    outcome = by_key(report.outcomes).get(key) if report else None
    if outcome is None or not any(harm(outcome)):
        raise Refused(say("drill-no-such-loss"))
    return outcome


def with_reports(cluster: Cluster | int) -> QuerySet[DrillRun]:
    """Return the runs that have a report, newest first."""
    return DrillRun.objects.filter(cluster=cluster, report__isnull=False)


def report_of(row: DrillRun) -> Report | None:
    """Return the report; None if there is none, or if another version has written it."""
    try:
        report = codec.decode(row.report)
    except codec.Unreadable:
        return None
    return report if isinstance(report, Report) else None


def error_of(row: DrillRun) -> Message:
    """Return why a run has ended without a report, or NOTHING."""
    if row.error:
        return cast(Message, codec.decode_as(Message, row.error))
    return say("drill-unreadable") if row.ended_at and report_of(row) is None else NOTHING


def earlier_of(row: DrillRun) -> dict[str, Outcome]:
    """Return the outcomes that the report is compared with."""
    return _outcomes(row.earlier)


def accepted_of(cluster: Cluster) -> dict[str, Outcome]:
    """Return the outcomes that users have accepted."""
    return _outcomes(list(AcceptedLoss.objects.filter(cluster=cluster).values_list("outcome", flat=True)))


def _outcomes(stored: codec.Json) -> dict[str, Outcome]:
    try:
        return by_key(codec.decode_as(tuple[Outcome, ...], stored))
    except KeyError, TypeError, ValueError:
        return {}
