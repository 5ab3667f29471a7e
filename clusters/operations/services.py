"""Stores what users request: operations, their cancellation and undo, and new and removed clusters.

Each request is checked and stored in one transaction that locks the cluster's ledger row, so that two requests cannot
interfere. The controller carries the operations out; a notification after the commit wakes it.
"""

from datetime import datetime
from uuid import uuid4

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from clusters.access import copies, permissions
from clusters.access.permissions import User
from clusters.audit import recording
from clusters.domain import codec, protections
from clusters.domain.actions.definition import Risk
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import CLUSTER, Command
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.values.impact import Impact
from clusters.domain.verdicts.verdict import Limit
from clusters.ledger import clocks, lease, ledger, snapshots
from clusters.ledger.endings import end_operations
from clusters.ledger.protections import with_stored
from clusters.models import Claim, Cluster, Ledger, Operation
from clusters.operations import approvals, notify_once, repeating, undoing
from clusters.operations.availability import (
    UPDATING_REFUSALS,
    against_updating,
    connection_error,
    unavailable_reason,
    unfinished_updates,
)
from clusters.operations.storing import Busy, Refused, expected_refusal, name_of, store_each

__all__ = (
    "UPDATING_REFUSALS", "Busy", "Refused", "add_cluster", "against_updating", "cancel", "connection_error",
    "expected_refusal", "name_of", "record", "remove_cluster", "repeat", "request", "request_undo",
    "require_unprotected", "reset_events", "store", "unavailable_reason", "unfinished_updates",
)  # fmt: skip


def request(
    cluster: Cluster,
    command: Command,
    user: User,
    reason: str = "",
    token: str = "",
    batch: str = "",
    *,
    is_cleared: bool = False,
    accepted: Risk = Risk.HARMLESS,
    only_if_safe: bool = False,
    impact: Impact | None = None,
    accept: frozenset[Limit] | None = None,
) -> Operation:
    """Store the command as an operation. The same token returns the same operation.

    `is_cleared`: its batch or run was approved, or needs no approval. `accepted`: the risk of its run as a whole.
    `only_if_safe`: it fails at its start unless the verdict is yes. `accept`: it fails there if it has other limits.
    `impact`: what a person has confirmed. The command is neither stored nor sent if it would do more.
    Raises Denied, Refused, Busy, AwaitsApproval.
    """
    permissions.require_any_action(user, cluster)
    token = token or uuid4().hex
    if not is_cleared and approvals.is_needed_for(cluster, [command]) and not _find_request(cluster, token):
        state = snapshots.current(cluster.pk).state
        permissions.require_command(user, cluster, command, state)
        if refusal := expected_refusal(cluster, command, state, impact):
            raise Refused(refusal)
        wanted = CommandRequest(token, command, only_if_safe=only_if_safe, impact=impact, accept=accept)
        proposal = approvals.of_commands([wanted], batch, state)
        raise approvals.AwaitsApproval(approvals.store(cluster, user, proposal, reason=reason))
    return store(
        cluster,
        command,
        user,
        reason=reason,
        token=token,
        batch=batch,
        accepted=accepted,
        only_if_safe=only_if_safe,
        impact=impact,
        accept=accept,
    )


def record(cluster: Cluster, subject: Key, action: str, user: User, *, has_ended: bool = True) -> None:
    """Store what a user has done without a command to the cluster, such as looking at a screen, so that the list of
    operations shows who did it, and when. If it has not ended, the caller must end it."""
    now = timezone.now()
    with transaction.atomic():
        number = ledger.next_seq(cluster.pk)
        Operation.objects.create(
            key=f"{cluster.key_prefix}{uuid4().hex}",
            cluster=cluster,
            subject_kind=subject.kind,
            subject=subject.id,
            subject_name=name_of(snapshots.current(cluster.pk).state, subject),
            action=action,
            command={},
            status=Status.SUCCEEDED if has_ended else Status.RUNNING,
            requested_by_id=user.pk,
            requested_by_name=user.get_username(),
            token_name=permissions.token_name(user),
            requested_at=now,
            ended_at=now if has_ended else None,
            token=uuid4().hex,
            seq=number,
        )
        notify_once.after_commit(cluster.pk, number)


def reset_events(cluster: Cluster, user: User, now: datetime) -> None:
    """Let the overview count the recent events from now on. The events stay. Raises Denied."""
    permissions.require_operator(user, cluster)
    with transaction.atomic():
        record(cluster, CLUSTER, "reset-events", user)
        seen = snapshots.current(cluster.pk)
        reset_at = clocks.present_time(cluster.pk, seen, now) if seen.at else now
        Cluster.objects.filter(pk=cluster.pk).update(events_reset_at=reset_at)


def cancel(operation: Operation, user: User) -> None:
    """Request that an open operation ends. The cluster decides how it ends. Raises Denied, Refused."""
    _require_command_of(operation, user)
    with transaction.atomic():
        # Every transaction locks the ledger row first: one order prevents deadlocks.
        number = ledger.next_seq(operation.cluster_id)
        open_ = Operation.objects.filter(pk=operation.pk, status__in=list(OPEN))
        if not open_.filter(cancellable=True).update(cancel_requested=True, seq=number):
            raise Refused(say("cannot-be-cancelled" if open_.exists() else "already-ended"))
        named = {"action": operation.action, "operation": operation.key}
        recording.record(AuditEvent.CANCEL_REQUESTED, user, operation.subject_name, operation.cluster, **named)
        if not open_.filter(cluster__enabled=True).exists():
            _end_queued(open_)
        notify_once.after_commit(operation.cluster_id, number)


def request_undo(
    operation: Operation,
    user: User,
    reason: str,
    now: datetime,
    impact: Impact | None = None,
    accept: frozenset[Limit] = frozenset(),
) -> Operation:
    """Store the operation that undoes another one, once. Raises Denied, Refused, Busy."""
    permissions.require_any_action(user, operation.cluster)
    # The token depends on the operation only: if two users undo it, it is undone once.
    token = f"undo-{operation.key}"
    if existing := _find_request(operation.cluster, token):
        return existing
    if refusal := undoing.refusal(operation, now):
        raise Refused(refusal)
    try:
        command = undoing.command(operation)
    except codec.Unreadable as unreadable:
        # The console was upgraded after the operation, and no longer knows this command.
        raise Refused(say("cannot-be-undone")) from unreadable
    batch = undoing.batch_of(operation)
    return request(operation.cluster, command, user, reason, token, batch, impact=impact, accept=accept)


def repeat(
    operation: Operation, user: User, impact: Impact | None = None, accept: frozenset[Limit] = frozenset()
) -> Operation:
    """Store the command of a failed operation again, once. Raises Denied, Refused, Busy."""
    permissions.require_any_action(user, operation.cluster)
    token = f"again-{operation.key}"
    if existing := _find_request(operation.cluster, token):
        return existing
    if refusal := repeating.refusal(operation):
        raise Refused(refusal)
    command = codec.decode(operation.command)
    return request(
        operation.cluster,
        command,
        user,
        reason=operation.reason,
        token=token,
        only_if_safe=operation.only_if_safe,
        impact=impact,
        accept=accept,
    )


def add_cluster(slug: str, name: str, backend: str, options: dict[str, object] | None = None, **fields: str) -> Cluster:
    """Add a cluster. A controller starts within a second. Raises IntegrityError if the slug is in use."""
    with transaction.atomic():
        cluster = Cluster.objects.create(slug=slug, name=name, backend=backend, options=options or {}, **fields)
        ledger.create(cluster)
        notify_once.after_commit(cluster.pk, 0)
    return cluster


def remove_cluster(cluster: Cluster, *, is_approved: bool = False) -> None:
    """Delete a cluster with its history from the console. A real cluster is not changed, a simulated one is gone.

    Raises Refused.
    """
    with transaction.atomic():
        # Later commits find no ledger row.
        require_unprotected(cluster)
        if not is_approved and approvals.is_needed(cluster, Risk.DESTROYS):
            raise Refused(say("approval-for-removal"))
        notify_once.after_commit(cluster.pk, 0)
        transaction.on_commit(snapshots.forget_removed)
        copies.withdraw_ineffective(cluster)
        copies.pass_on_copies(cluster)
        cluster.delete()


def require_unprotected(cluster: Cluster) -> None:
    """Lock the cluster until the transaction ends. Raises Refused if it or one of its objects has delete protection."""
    state = snapshots.current(cluster.pk).state
    Ledger.objects.select_for_update().get(cluster=cluster)
    if refusal := protections.cluster_refusal(with_stored(cluster.pk, state)):
        raise Refused(refusal)


def _require_command_of(operation: Operation, user: User) -> None:
    """Raise Denied unless the user could request the command of the operation now."""
    try:
        command = codec.decode(operation.command)
    except codec.Unreadable:  # of another version
        command = None
    if isinstance(command, Command):
        permissions.require_command(user, operation.cluster, command, snapshots.current(operation.cluster_id).state)
    else:
        permissions.require_operator(user, operation.cluster)


def _find_request(cluster: Cluster, token: str) -> Operation | None:
    return Operation.objects.filter(cluster=cluster, token=token).first()


def store(
    cluster: Cluster,
    command: Command,
    by: User | Operation,
    reason: str,
    token: str,
    batch: str,
    accepted: Risk,
    only_if_safe: bool,
    impact: Impact | None = None,
    accept: frozenset[Limit] | None = None,
) -> Operation:
    """If `by` is an operation, the command cleans up after it, and needs no rights. Raises Denied, Refused, Busy."""
    wanted = CommandRequest(token, command, only_if_safe=only_if_safe, impact=impact, accepted=accepted, accept=accept)
    result = store_each(cluster, [wanted], by, reason, batch)[token]
    if isinstance(result, Refused):
        raise result
    return result


def _end_queued(open_: QuerySet[Operation]) -> None:
    """End the queued operations of a disabled cluster, because it has no controller that would do it.

    Operations that the cluster has already received stay open until it is enabled again.
    """
    for row in open_.filter(status=Status.QUEUED):
        # A controller that is just stopping must not start the operation any more.
        lease.revoke(row.cluster_id)
        message = codec.encode(say("cancelled-before-start"))
        end_operations(open_, status=Status.CANCELLED, message=message, ended_at=timezone.now())
        Claim.objects.filter(operation=row).delete()
