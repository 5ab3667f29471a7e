"""Approves, rejects and withdraws requests. All functions raise Denied or Refused.

A decision and what it carries out are one transaction under the lock of the cluster's ledger. Of two simultaneous
decisions, the second one therefore finds that the request has ended.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from django.contrib.auth.models import User
from django.db import transaction

from clustermgr.approvals.services import deciders, notices, topics
from clusters.access import permissions
from clusters.access.permissions import Denied
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.approvals import Outcome, outcome_at
from clusters.models import Approval, Ledger
from clusters.operations import approvals
from clusters.operations.services import Refused

EVENTS = {
    Outcome.APPROVED: AuditEvent.APPROVAL_GIVEN,
    Outcome.SKIPPED: AuditEvent.APPROVAL_SKIPPED,
    Outcome.REJECTED: AuditEvent.APPROVAL_REJECTED,
    Outcome.WITHDRAWN: AuditEvent.APPROVAL_WITHDRAWN,
}


def approve(approval: Approval, user: User, now: datetime) -> None:
    """Check everything again, and carry out the request in the name of its requester. If refused, it keeps waiting."""
    with _decision(approval, Outcome.APPROVED, user, "", now) as locked:
        _carry_out(locked, now)


def skip(approval: Approval, user: User, reason: str, now: datetime) -> None:
    """Carry out a superuser's own request without a second person, and alert everybody."""
    with _decision(approval, Outcome.SKIPPED, user, reason, now) as locked:
        notices.report_emergency(locked, now)  # first, because the cluster may be removed
        _carry_out(locked, now)


def reject(approval: Approval, user: User, reason: str, now: datetime) -> None:
    """End the request of somebody else."""
    with _decision(approval, Outcome.REJECTED, user, reason, now):
        pass


def withdraw(approval: Approval, user: User, now: datetime) -> None:
    """End the user's own request."""
    with _decision(approval, Outcome.WITHDRAWN, user, "", now):
        pass


def denial(approval: Approval, outcome: Outcome, user: User) -> Message:
    """Return why the user may not give the request this outcome, or NOTHING."""
    if outcome in (Outcome.APPROVED, Outcome.REJECTED):
        return deciders.refusal(user, permissions.audience(user), approval)
    if not deciders.as_requester(user, approval):
        return say("approval-not-yours")
    if outcome is Outcome.SKIPPED and (not permissions.may_configure(user) or permissions.token_of(user)):
        return say("approval-needs-superuser")
    return NOTHING


def decision_refusal(approval: Approval, now: datetime) -> Message:
    """Return why the request no longer waits, or NOTHING."""
    outcome = outcome_at(approval.outcome, approval.requested_at, now)
    if outcome is Outcome.EXPIRED:
        return say("approval-expired")
    return NOTHING if outcome is Outcome.WAITING and approval.cluster_id else say("approval-has-ended")


def obstacle(approval: Approval, now: datetime) -> Message:
    """Return why a waiting request could not be carried out now, or NOTHING."""
    try:
        return topics.obstacle(_case(approval, now))
    except Refused as refused:
        return refused.message


@contextmanager
def _decision(approval: Approval, outcome: Outcome, user: User, reason: str, now: datetime) -> Iterator[Approval]:
    """Store the decision, and yield the request as it is under the lock. An exception undoes the decision."""
    with transaction.atomic():
        # Without a new number: after a rollback, a snapshot that was cached under it would lack the next commit.
        Ledger.objects.select_for_update().filter(cluster=approval.cluster_id).first()
        locked = Approval.objects.get(pk=approval.pk)
        if ended := decision_refusal(locked, now):
            raise Refused(ended)
        if denied := denial(locked, outcome, user):
            raise Denied(denied)
        if outcome in (Outcome.SKIPPED, Outcome.REJECTED) and not reason.strip():
            raise Refused(say("approval-needs-reason"))
        locked.outcome, locked.answer = outcome.value, reason.strip()[:500]
        locked.decided_by_name = user.get_username()
        locked.decided_at = now
        locked.is_seen = user.pk == locked.requested_by_id
        locked.save()
        approvals.record_event(EVENTS[outcome], locked, user, locked.answer)
        yield locked
        if cluster_id := Approval.objects.values_list("cluster", flat=True).get(pk=locked.pk):  # unless it was removed
            approvals.mark_changed(cluster_id)


def _case(approval: Approval, now: datetime) -> topics.Case:
    assert approval.cluster
    return topics.Case(approval, approval.cluster, deciders.requester(approval, now), now)


def _carry_out(approval: Approval, now: datetime) -> None:
    Approval.objects.filter(pk=approval.pk).update(result=topics.carry_out(_case(approval, now)))
