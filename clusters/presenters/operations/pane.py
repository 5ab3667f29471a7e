"""The operations pane: operations in progress, in the queue, and recently ended."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Role
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.undo import UNDO_PERIOD
from clusters.domain.state import State
from clusters.domain.values.legible import legible
from clusters.incidents.acknowledging import unseen
from clusters.models import Cluster, Operation
from clusters.models.operation import CLONING
from clusters.models.query_internals import Prepared
from clusters.operations import repeating, undoing
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.operations.undo_labels import undo_label
from clusters.presenters.words import states
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.moves import step_sentence
from clusters.presenters.words.names import Names, names_of, subject_name
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import original_message, sentence
from clusters.presenters.words.states import StateMark

MAX_OPEN = 60
MAX_ENDED = 20
"""The last operations that ended, and in addition the last that failed, so that failures stay visible."""


@dataclass(frozen=True, slots=True)
class Op:
    """One operation of the pane."""

    dom_id: str
    key: str
    mark: StateMark
    group: str  # running, queued, done, failed, refused or unknown, for the filter buttons
    action: str
    subject: str
    href: str
    path: str
    progress: int | None
    text: str
    who: str
    reason: str
    at: datetime
    cancel: str  # URL to post to; empty if the operation cannot be cancelled
    cancelling: bool
    undo: str = ""  # URL to post to
    undo_until: datetime | None = None  # the browser hides the button then
    again: str = ""  # URL to post to; empty if the operation cannot be repeated
    original_href: str = ""  # of its details, if they have an original message
    slug: str = ""


@dataclass(frozen=True, slots=True)
class Undo:
    """The operation that can be undone, with those that were requested together with it."""

    label: str
    href: str  # URL to post to
    until: datetime
    user: int | None  # all users get the same pane, so the browser hides the button from the others


@dataclass(frozen=True, slots=True)
class Tray:
    """The content of `clusters/operations/_tray.html`. The counts are of all operations, as on the page of
    operations."""

    slug: str
    ops: tuple[Op, ...]
    running: int
    queued: int
    done: int
    failed: int
    unknown: int
    refused: int
    unseen: int = 0  # failed operations that were not repeated, undone or acknowledged
    undo: Undo | None = None


_GROUPS = {
    "queued": "queued",
    "running": "running",
    "cancelling": "running",
    "waiting": "queued",
    "succeeded": "done",
    "cancelled": "done",
    "failed": "failed",
    "lost": "unknown",
    "unknown": "unknown",
    "refused": "refused",
}
_OPEN = [status.value for status in OPEN]
_WRONG = [status for status, group in _GROUPS.items() if group in ("failed", "unknown", "refused")]


@cached_until_change
def tray(cluster: Cluster) -> Tray:
    """Return open operations, then the last ones that ended. Recent failures are always included."""
    listed = _listed(cluster)
    subjects = [operation.subject for operation in listed if operation.subject_kind == "role"]
    state = state_of(cluster)
    roles = {key: state.find(Role, key) for key in subjects}
    names = names_of(state)
    undoable = undoing.find_undoable(listed)
    repeatable = repeating.find_repeatable(listed)
    ops = tuple(
        present_op(row, names, cluster.slug, roles.get(row.subject), row.key in undoable, row.key in repeatable)
        for row in listed
    )
    counts_by_group: Counter[str] = Counter()
    for status, count in count_by_status(cluster).items():
        counts_by_group[_GROUPS.get(status, "unknown")] += count
    return Tray(
        slug=cluster.slug,
        ops=ops,
        running=counts_by_group["running"],
        queued=counts_by_group["queued"],
        done=counts_by_group["done"],
        failed=counts_by_group["failed"],
        unknown=counts_by_group["unknown"],
        refused=counts_by_group["refused"],
        unseen=_unseen_failures(cluster),
        undo=_undo_of_last_request(list(zip(ops, listed, strict=True)), state),
    )


@cached_until_change
def count_by_status(cluster: Cluster) -> dict[str, int]:
    """Return how many operations the cluster has now."""
    return dict(_statuses(cluster.pk))


def _unseen_failures(cluster: Cluster) -> int:
    """Return the number of failed operations whose incidents are open and not acknowledged."""
    requests = [key for (key,) in _unseen_requests(cluster.pk)]
    if not requests:
        return 0
    failed = Operation.objects.filter(cluster=cluster, status=Status.FAILED)
    return failed.filter(Q(batch__in=requests) | Q(key__in=requests)).count()


def count_in_progress(clusters: Sequence[Cluster]) -> dict[int, int]:
    """Return the number of open operations by the id of their cluster."""
    rows = Operation.objects.filter(cluster__in=clusters, status__in=_OPEN)
    return dict(rows.order_by().values_list("cluster").annotate(Count("pk")))


def _ended(cluster: int) -> QuerySet[Operation]:
    return Operation.objects.filter(cluster=cluster).exclude(status__in=_OPEN).order_by("-ended_at", "-id")


_oldest_open = Prepared(
    lambda cluster: Operation.objects.filter(cluster=cluster, status__in=_OPEN).order_by("id")[:MAX_OPEN]
)
_last_ended = Prepared(lambda cluster: _ended(cluster)[:MAX_ENDED])
_last_wrong = Prepared(lambda cluster: _ended(cluster).filter(status__in=_WRONG)[:MAX_ENDED])
_statuses = Prepared(
    lambda cluster: Operation.objects.filter(cluster=cluster).order_by().values_list("status").annotate(Count("pk"))
)
_unseen_requests = Prepared(lambda cluster: unseen(cluster).filter(rule=RuleCode.OPERATION_FAILED).values_list("key"))


def _listed(cluster: Cluster) -> list[Operation]:
    running = _oldest_open(cluster.pk)
    # An operation may end between the queries, and must not be listed twice.
    ended = (*_last_ended(cluster.pk), *_last_wrong(cluster.pk))
    listed = {operation.pk for operation in running}
    recent = {row.pk: row for row in ended if row.pk not in listed}.values()
    return running + sorted(recent, key=lambda row: (row.ended_at or row.requested_at, row.pk), reverse=True)


def _undo_of_last_request(listed: Sequence[tuple[Op, Operation]], state: State) -> Undo | None:
    """An earlier request is not offered, because users would take it for their last one."""
    accepted = [operation for _op, operation in listed if operation.status != Status.REFUSED]
    last = max(accepted, key=lambda operation: operation.pk, default=None)
    for op, operation in listed:
        if op.undo and last and (operation.batch or operation.key) == (last.batch or last.key):
            return _undo(op, operation, state)
    return None


def _undo(op: Op, operation: Operation, state: State) -> Undo:
    """Return the operation with those that were requested together with it."""
    until = op.undo_until or op.at
    together = undoing.undoable_batch(operation)
    label = undo_label(operation, together or [operation], state)
    if len(together) < 2:
        return Undo(label, op.undo, until, operation.requested_by_id)
    first = min(ended.ended_at for ended in together if ended.ended_at)
    return Undo(label, f"{op.undo}?together", first + UNDO_PERIOD, operation.requested_by_id)


def present_op(
    operation: Operation,
    names: Names,
    slug: str,
    role: Role | None = None,
    undoable: bool = False,
    repeatable: bool = False,
) -> Op:
    """Return one operation. `role` is its object, if that is a role."""
    open_ = operation.status in OPEN
    cancellable = open_ and operation.cancellable
    step = step_sentence(role) if role and operation.status == "running" else ""
    return Op(
        dom_id=f"op-{operation.key}",
        key=operation.key,
        slug=slug,
        mark=_mark(operation),
        group=_GROUPS.get(operation.status, "unknown"),
        action=operation_label(operation.action, operation.command),
        subject=subject_name(operation, names),
        href=_href(operation, slug),
        path=_path(operation, names, role if open_ else None),
        progress=operation.progress if operation.status in ("running", "cancelling") else None,
        text=sentence(operation.message, names) or step,
        who=requester(operation),
        reason=operation.reason,
        at=operation.ended_at or operation.requested_at,
        cancel=reverse("cancel", args=[slug, operation.key]) if cancellable and not operation.cancel_requested else "",
        cancelling=cancellable and operation.cancel_requested,
        undo=reverse("undo", args=[slug, operation.key]) if undoable else "",
        undo_until=operation.ended_at + UNDO_PERIOD if undoable and operation.ended_at else None,
        again=reverse("again", args=[slug, operation.key]) if repeatable else "",
        original_href=_details_href(operation, slug) if not open_ and original_message(operation.message) else "",
    )


def _mark(operation: Operation) -> StateMark:
    has_figure = operation.progress is not None and operation.status == "running"
    figure = _("%(percent)s %%") % {"percent": operation.progress} if has_figure else ""
    return states.mark(states.OPERATION, operation.status, figure)


def _href(operation: Operation, slug: str) -> str:
    if operation.subject_kind in ("role", "node"):
        return reverse(operation.subject_kind, args=[slug, operation.subject])
    return reverse("operations", args=[slug])


def _details_href(operation: Operation, slug: str) -> str:
    return f"{reverse('operations', args=[slug])}?sel={operation.key}"


def _path(operation: Operation, names: Names, role: Role | None) -> str:
    command: dict[str, Any] = operation.command if isinstance(operation.command, dict) else {}
    if operation.action == CLONING:
        return f"→ {legible(command.get('machine', ''))}"
    target = (role.target if role else "") or str(command.get("target", "") or "")
    # The target of a simulated fault is not a node to move to.
    if not target or operation.subject_kind == "fault":
        return ""
    source = role.owner if role and role.owner != target else ""
    return f"{names.get(source, source)} → {names.get(target, target)}".strip()
