"""Ends what refers to a role when its id becomes that of another one: a new machine inherits nothing.

In doubt, what could act on the wrong machine ends, and delete protection stays.
"""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace

from django.db.models import Q
from django.utils import timezone

from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.actions.permits import LimitKind, role_of
from clusters.domain.audit.events import AuditEvent
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.observing import identities
from clusters.domain.observing.identities import IdentityVerdict
from clusters.domain.operations import OPEN, Operation, Status
from clusters.domain.requests.approvals import Outcome
from clusters.domain.requests.restarts import operation_key
from clusters.domain.state import State
from clusters.ledger import identities as stored_identities
from clusters.ledger import protections, snapshots
from clusters.ledger.identities import Replacement
from clusters.models import Approval, Gauge, LimitedPermission, Protection
from clusters.models import Operation as Row
from clusters.operations import approvals
from clusters.operations.decisions import Decision

REASON = "The role was deleted, or another one has its name."
"""For the audit log, which is in English."""


def end_references(cluster_id: int, number: int, replacement: Replacement, **also: object) -> None:
    """Receive `role_replaced`."""
    role = replacement.role
    _end_requests(cluster_id, replacement.parts)
    _end_undo_and_repetition(cluster_id, replacement.parts)
    if (
        replacement.verdict is not IdentityVerdict.DOUBTFUL
    ):  # until then they do not count (`permissions.limited_permissions`)
        LimitedPermission.objects.filter(cluster_id=cluster_id, limit_kind=LimitKind.MACHINE, limit_value=role).delete()
    if replacement.verdict is IdentityVerdict.ANOTHER:
        _end_protection(cluster_id, number, replacement)
        kinds = {key.kind for key in replacement.parts}
        Gauge.objects.filter(cluster_id=cluster_id, kind__in=kinds, key=role).update(since=timezone.now())


def without_replaced(cluster_id: int, observed: State, stored: Sequence[Operation], decision: Decision) -> Decision:
    """Return the decision in which the open operations of replaced roles end, and nothing is sent for them."""
    snapshot = snapshots.current(cluster_id)
    acting = [operation for operation in stored if operation.command.name not in identities.CREATIONS]
    subjects = (role_of(state, one.command.subject) for one in acting for state in (snapshot.state, observed))
    named = {role.id for role in subjects if role}
    roles = {role for role in named if identities.is_in_question(snapshot.state, observed, role)}
    found = stored_identities.examine(cluster_id, snapshot.seq, snapshot.state, observed, roles, stored).replacements
    parts = {key for replacement in found for key in replacement.parts}
    decided = {operation.key: operation for operation in decision.changed}
    ended = {
        operation.key: _ended(operation)
        for operation in acting
        if operation.command.subject in parts and decided.get(operation.key, operation).status in OPEN
    }
    effects = tuple(effect for effect in decision.effects if operation_key(effect.key) not in ended)
    return Decision(tuple((decided | ended).values()), effects) if ended else decision


def _ended(operation: Operation) -> Operation:
    """The cluster may have carried out what was sent to it."""
    status = Status.FAILED if operation.status is Status.QUEUED else Status.UNKNOWN
    return replace(operation, status=status, message=say("role-was-replaced"))


def _end_requests(cluster_id: int, parts: Collection[Key]) -> None:
    now = timezone.now()
    for approval in approvals.waiting(now).filter(cluster_id=cluster_id).select_related("cluster"):
        if not _subjects(approval).isdisjoint(parts):
            approval.outcome = Outcome.WITHDRAWN.value
            approval.decided_at = now
            approval.save(update_fields=["outcome", "decided_at"])
            approvals.record_event(AuditEvent.APPROVAL_WITHDRAWN, approval, None, REASON)


def _subjects(approval: Approval) -> set[Key]:
    subjects = {Key(*key) for key in approval.content.get("keys", ())}
    with suppress(codec.Unreadable):  # then it cannot be approved either
        commands = map(codec.decode, approval.content.get("commands", ()))
        subjects.update(command.subject for command in commands if command.name not in identities.CREATIONS)
    return subjects


def _end_undo_and_repetition(cluster_id: int, parts: Collection[Key]) -> None:
    subjects = Q(pk__in=())
    for key in parts:
        subjects |= Q(subject_kind=key.kind, subject=key.id)
    rows = Row.objects.filter(subjects, cluster_id=cluster_id).exclude(status__in=list(OPEN))
    rows.update(is_outdated=True)


def _end_protection(cluster_id: int, number: int, replacement: Replacement) -> None:
    """A protection that was set since the former role was last seen may be meant for the new one, and stays."""
    key = Key(Role.kind, replacement.role)
    rows = Protection.objects.filter(cluster_id=cluster_id, key=str(key), gone=False, seq__lte=replacement.last_seq)
    for row in rows.select_related("cluster"):
        protections.delete(cluster_id, number, key)
        record(AuditEvent.PROTECTION_CHANGED, None, row.name, row.cluster, on=False, object=row.key, reason=REASON)
