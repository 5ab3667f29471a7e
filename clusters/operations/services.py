"""Stores what users request: operations, their cancellation and undo, and new and removed clusters.

Each request is checked and stored in one transaction that locks the cluster's ledger row, so that two requests cannot
interfere. The controller carries the operations out; a notification after the commit wakes it.
"""

from collections.abc import Callable
from datetime import datetime
from uuid import uuid4

from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone

from clusters.access import copies, permissions
from clusters.access.permissions import User
from clusters.audit import recording
from clusters.audit.origin import note_refusal
from clusters.contract.backend import MAIN_SOURCE
from clusters.domain import codec, protections
from clusters.domain.actions.command_risks import immediate_risk, risk_of
from clusters.domain.actions.definition import Risk
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import CLUSTER, Command, PatchNode, RenameCluster, StartUpdating
from clusters.domain.commands.proof import needing_proof
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests import undo
from clusters.domain.requests.claims import SETTINGS, claims, is_shared
from clusters.domain.state import State
from clusters.domain.values.tables import Rows
from clusters.ledger import clocks, lease, ledger, snapshots
from clusters.ledger.cluster_names import name_in_use
from clusters.ledger.endings import end_operations
from clusters.ledger.protections import with_stored
from clusters.models import Claim, Cluster, Ledger, Operation, Source
from clusters.operations import admitting, approvals, notify_once, repeating, undoing
from clusters.operations.superseding import end_superseded, find_superseded

UPDATING_REFUSALS: Rows[Callable[[Cluster], Message]] = Rows()
"""Functions that return why Cluster-Aware Updating must not start on a cluster now, or NOTHING."""


class Refused(Exception):
    """The request cannot be accepted now. The message says why. The audit log gets it, also if this is caught."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message
        note_refusal(message)


class Busy(Refused):
    """Another open operation uses one of the objects. The message names it."""

    def __init__(self, other: Operation, key: Key) -> None:
        action = other.action
        subject = other.subject_name
        user = other.requested_by_name
        super().__init__(say("operation-in-progress", action=action, subject=subject, by=user, object=key.id))
        self.other = other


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
) -> Operation:
    """Store the command as an operation. The same token returns the same operation.

    `is_cleared`: its batch or run was approved, or needs no approval. `accepted`: the risk of its run as a whole.
    `only_if_safe`: it fails at its start unless the verdict is yes. Raises Denied, Refused, Busy, AwaitsApproval.
    """
    permissions.require_any_action(user, cluster)
    token = token or uuid4().hex
    # Before all checks: otherwise a second click would be refused because of the operation that the first one created.
    if existing := _find_request(cluster, token):
        return existing
    if not is_cleared and approvals.is_needed_for(cluster, [command]):
        state = snapshots.current(cluster.pk).state
        permissions.require_command(user, cluster, command, state)
        if refusal := expected_refusal(cluster, command, state):
            raise Refused(refusal)
        proposal = approvals.of_commands({token: command}, batch, state, only_if_safe=only_if_safe)
        raise approvals.AwaitsApproval(approvals.store(cluster, user, proposal, reason))
    try:
        with transaction.atomic():
            return store(cluster, command, user, reason, token, batch, accepted, only_if_safe)
    except (IntegrityError, Busy):
        # The same click may have arrived twice at the same time.
        existing = _find_request(cluster, token)
        if existing is None:
            raise
        return existing


def expected_refusal(cluster: Cluster, command: Command, state: State) -> Message:
    """Return why `request` would refuse the command in this state, or NOTHING. Nothing is stored."""
    if refusal := _against_admission(cluster, command, state):
        return refusal
    if isinstance(command, StartUpdating) and (refusal := against_updating(cluster)):
        return refusal
    if isinstance(command, RenameCluster) and (refusal := name_in_use(command.new_name, cluster.pk)):
        return refusal
    claimed = claims(command, state)
    superseded = find_superseded(cluster, command)
    for key, other in _claimed_by_others(cluster, claimed):
        if other != superseded and not is_shared(key, command, other.action, other.subject):
            return Busy(other, key).message
    return NOTHING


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
        _notify_after_commit(cluster.pk, number)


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
        _notify_after_commit(operation.cluster_id, number)


def request_undo(operation: Operation, user: User, reason: str, now: datetime) -> Operation:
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
    return request(operation.cluster, command, user, reason, token, undoing.batch_of(operation))


def repeat(operation: Operation, user: User) -> Operation:
    """Store the command of a failed operation again, once. Raises Denied, Refused, Busy."""
    permissions.require_any_action(user, operation.cluster)
    token = f"again-{operation.key}"
    if existing := _find_request(operation.cluster, token):
        return existing
    if refusal := repeating.refusal(operation):
        raise Refused(refusal)
    command = codec.decode(operation.command)
    return request(operation.cluster, command, user, operation.reason, token, only_if_safe=operation.only_if_safe)


def add_cluster(slug: str, name: str, backend: str, options: dict[str, object] | None = None, **fields: str) -> Cluster:
    """Add a cluster. A controller starts within a second. Raises IntegrityError if the slug is in use."""
    with transaction.atomic():
        cluster = Cluster.objects.create(slug=slug, name=name, backend=backend, options=options or {}, **fields)
        ledger.create(cluster)
        _notify_after_commit(cluster.pk, 0)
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
        _notify_after_commit(cluster.pk, 0)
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
) -> Operation:
    """Call this in a transaction. If `by` is an operation, the command cleans up after it, and needs no rights."""
    # Before a new number is taken: if this transaction is rolled back, another commit gets the same number, and a
    # snapshot cached under it would lack that commit.
    state = snapshots.current(cluster.pk).state
    if not isinstance(by, Operation):
        permissions.require_command(by, cluster, command, state)
    if refusal := _against_admission(cluster, command, state):
        raise Refused(refusal)
    number = ledger.next_seq(cluster.pk)
    _check_under_lock(cluster, command, state)
    claimed = claims(command, state)
    if superseded := find_superseded(cluster, command):
        end_superseded(superseded, command, number)
    _require_no_conflict(cluster, claimed, command, batch)
    subject = command.subject
    operation = Operation.objects.create(
        key=f"{cluster.key_prefix}{uuid4().hex}",
        cluster=cluster,
        subject_kind=subject.kind,
        subject=subject.id,
        # Both names are stored as text, so that the record stays readable when object and user are deleted.
        subject_name=name_of(state, subject),
        action=command.name,
        command=codec.encode(needing_proof(command) if only_if_safe else command),
        # From the present state, because the command replaces the values that undo restores.
        undo=codec.encode(undo.undo_command(command, state)),
        accepted_risk=max(accepted, risk_of(command, state)),
        accepted_immediate_risk=max(accepted, immediate_risk(command, state)),
        only_if_safe=only_if_safe,
        reason=reason[:500],
        message={},
        requested_by_id=by.requested_by_id if isinstance(by, Operation) else by.pk,
        requested_by_name=by.requested_by_name if isinstance(by, Operation) else by.get_username(),
        token_name=by.token_name if isinstance(by, Operation) else permissions.token_name(by),
        requested_at=timezone.now(),
        token=token,
        batch=batch,
        seq=number,
    )
    rows = (Claim(operation=operation, cluster=cluster, kind=key.kind, key=key.id) for key in sorted(claimed))
    Claim.objects.bulk_create(rows)
    _notify_after_commit(cluster.pk, number)
    return operation


def _check_under_lock(cluster: Cluster, command: Command, state: State) -> None:
    """Raise Refused for what another request may have changed since the state was read."""
    if isinstance(command, StartUpdating) and (refusal := against_updating(cluster)):
        raise Refused(refusal)
    if isinstance(command, RenameCluster) and (refusal := name_in_use(command.new_name, cluster.pk)):
        raise Refused(refusal)
    if type(command) in protections.LOSSES and (
        refusal := protections.refusal(with_stored(cluster.pk, state), command)
    ):
        raise Refused(refusal)


def _against_admission(cluster: Cluster, command: Command, state: State) -> Message:
    needs_response = not admitting.context_of(state).refusals.is_exempt(type(command))
    return unavailable_reason(cluster, needs_response=needs_response) or admitting.refusal(cluster, command, state)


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


def unavailable_reason(cluster: Cluster, *, needs_response: bool = True) -> Message:
    """Return why the cluster cannot carry out commands now, or NOTHING.

    Such commands are refused: carried out hours later, when the cluster responds again, users would not expect them.
    """
    if not Cluster.objects.filter(pk=cluster.pk, enabled=True).exists():
        return say("cluster-disabled")
    return connection_error(cluster) if needs_response else NOTHING


def against_updating(cluster: Cluster) -> Message:
    """Return that Cluster-Aware Updating must wait for the console's own patching run, or NOTHING."""
    refusals = (refusal(cluster) for refusal in UPDATING_REFUSALS)
    return next(filter(None, refusals), NOTHING) or unfinished_updates(cluster)


def unfinished_updates(cluster: Cluster) -> Message:
    """Return that a node is still being patched, or NOTHING. Its operation continues after *End the run now*."""
    is_open = Operation.objects.filter(cluster=cluster, action=PatchNode.name, status__in=list(OPEN)).exists()
    return say("patching-node-still-installs") if is_open else NOTHING


def connection_error(cluster: Cluster) -> Message:
    """Return why the cluster did not respond to the last observation, or NOTHING."""
    failing = Source.objects.filter(cluster=cluster, name=MAIN_SOURCE, failing_since__isnull=False).first()
    return codec.decode(failing.error) if failing else NOTHING


def _require_no_conflict(cluster: Cluster, claimed: frozenset[Key], command: Command, batch: str) -> None:
    """Raise Busy if an open operation uses one of the objects. The lock on the ledger row prevents new claims.

    Changes of settings in the same request do not conflict. Each has its own claims, so that the object stays reserved
    until the last of them has ended, in whatever order they end. The same command twice for one object does conflict.
    """
    for key, other in _claimed_by_others(cluster, claimed):
        is_part = batch and other.batch == batch and {command.name, other.action} <= SETTINGS
        is_twice = other.action == command.name and Key(other.subject_kind, other.subject) == command.subject
        if (is_twice or not is_part) and not is_shared(key, command, other.action, other.subject):
            raise Busy(other, key)


def _claimed_by_others(cluster: Cluster, keys: frozenset[Key]) -> list[tuple[Key, Operation]]:
    rows = Claim.objects.filter(cluster=cluster, key__in={key.id for key in keys}).select_related("operation")
    return [(key, row.operation) for row in rows.order_by("pk") if (key := Key(row.kind, row.key)) in keys]


def name_of(state: State, key: Key) -> str:
    """Return the name of an object as operations store it."""
    item = state.get(key)
    return (item.name if item else key.id)[:255]


def _notify_after_commit(cluster_id: int, number: int) -> None:
    notify_once.after_commit(cluster_id, number)
