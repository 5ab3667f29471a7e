"""Decides which operations can be undone: those that succeeded recently, unless the object had a later operation."""

from collections.abc import Iterable, Sequence, Set
from datetime import datetime

from django.db.models import Max, Q

from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Status
from clusters.domain.requests import undo
from clusters.domain.times import pauses
from clusters.models import Cluster, Operation


def find_undoable(operations: Iterable[Operation]) -> frozenset[str]:
    """Return the keys of the operations that can be undone, whatever their age: pages hide the button when it is too
    late."""
    succeeded = (operation for operation in operations if operation.status == Status.SUCCEEDED)
    return find_latest(operation for operation in succeeded if operation.undo is not None)


def find_latest(operations: Iterable[Operation]) -> frozenset[str]:
    """Return the keys of those of the operations, of one cluster, whose object had no later operation.

    Every later operation counts, also one that failed or is queued. A refused request changed nothing, so it
    counts only for other refused requests.
    """
    rows = [operation for operation in operations if not operation.is_outdated]
    if not rows:
        return frozenset()
    # One condition for each kind of object, because SQLite limits their number.
    same = Q()
    for kind in sorted({row.subject_kind for row in rows}):
        same |= Q(subject_kind=kind, subject__in={row.subject for row in rows if row.subject_kind == kind})
    on_subjects = Operation.objects.filter(same, cluster_id=rows[0].cluster_id)
    accepted = Max("pk", filter=~Q(status=Status.REFUSED))
    latest = on_subjects.values("subject_kind", "subject").annotate(last=Max("pk"), accepted=accepted)
    last = {pk for pair in latest.values_list("last", "accepted") for pk in pair}
    last |= _changed_together([row for row in rows if row.batch and row.pk not in last], last)
    return frozenset(row.key for row in rows if row.pk in last)


def _changed_together(earlier: Sequence[Operation], last: Set[int]) -> set[int]:
    """Return the ids of those operations whose object had later operations only from the same request: one request may
    change several settings of an object."""
    if not earlier:
        return set()
    of_requests = Operation.objects.filter(cluster_id=earlier[0].cluster_id, batch__in={row.batch for row in earlier})
    together = {
        (kind, subject, batch)
        for pk, kind, subject, batch in of_requests.values_list("pk", "subject_kind", "subject", "batch")
        if pk in last
    }
    return {row.pk for row in earlier if (row.subject_kind, row.subject, row.batch) in together}


def undoable_batch(operation: Operation) -> list[Operation]:
    """Return the operations that were requested together with this one and can be undone, oldest first."""
    if not operation.batch:
        return [operation]
    succeeded = Operation.objects.filter(cluster_id=operation.cluster_id, status=Status.SUCCEEDED)
    same = list(succeeded.filter(batch=operation.batch).order_by("pk"))
    undoable = find_undoable(same)
    return [operation for operation in same if operation.key in undoable]


def batch_of(operation: Operation) -> str:
    """Return the batch of the undo: operations that are undone together can be undone together again."""
    return operation.batch and f"undo-{operation.batch}"[:40]


def refusal(operation: Operation, now: datetime) -> Message:
    """Return why the operation cannot be undone now, or NOTHING."""
    if operation.undo is None or operation.status != Status.SUCCEEDED or operation.ended_at is None:
        return say("cannot-be-undone")
    if pauses.is_over(undo.UNDO_PERIOD, operation.ended_at, now):
        return say("too-late-to-undo", minutes=int(undo.UNDO_PERIOD.total_seconds() // 60))
    return _newer_version_refusal(operation)


def late_refusal(cluster: Cluster, token: str) -> Message:
    """Return why an undo that has waited for approval is no longer possible, or NOTHING, as for any other token.

    The time limit applied to its request only.
    """
    if not token.startswith("undo-"):
        return NOTHING
    undone = cluster.operations.filter(key=token.removeprefix("undo-")).first()
    return _newer_version_refusal(undone) if undone else say("cannot-be-undone")


def _newer_version_refusal(operation: Operation) -> Message:
    if operation.is_outdated:
        return say("role-was-replaced")
    is_possible = find_undoable([operation]) or _is_undone_together(operation)
    return NOTHING if is_possible else say("newer-operation-exists")


def _is_undone_together(operation: Operation) -> bool:
    """Return whether the newest operation of the object undoes another part of the same request."""
    on_subject = Operation.objects.filter(subject_kind=operation.subject_kind, subject=operation.subject)
    accepted = on_subject.filter(cluster_id=operation.cluster_id).exclude(status=Status.REFUSED)
    newest = accepted.order_by("-pk").first()
    undone = f"undo-{operation.key}"
    is_part = newest is not None and newest.batch == batch_of(operation) != ""
    return is_part and not accepted.filter(token=undone).exists()


def command(operation: Operation) -> Command:
    """Return the command that undoes the operation. Raises codec.Unreadable."""
    opposite: Command = codec.decode(operation.undo)
    return opposite
