"""Moves of an object, each with its cause, evidence and user."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from clusters.domain.keys import Key
from clusters.domain.observing.move_methods import MOVE_STATUSES, Method
from clusters.ledger.identities import since_beginning
from clusters.models import Cluster, Operation, Transition
from clusters.models.query_internals import Prepared
from clusters.presenters.current_state import moment_of
from clusters.presenters.past_records import happened_to
from clusters.presenters.words import values
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.durations import duration
from clusters.presenters.words.requesters import with_token
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.verdict import METHODS

MAX_MOVES = 200
MAX_MOVE_DURATION = timedelta(hours=1)
"""The maximum duration of a move. An earlier migration status belongs to another move."""
TIME_PRECISION = timedelta(seconds=2)
"""Some clusters record the time of a move in whole seconds."""
BY_THE_CLUSTER = {"failover", "failback", "restart", "balancer", "priority", "cluster", "drain"}


@dataclass(frozen=True, slots=True)
class PastMove:
    """One change of the owner node."""

    at: datetime
    source: str
    target: str
    method: str
    icon: str
    css: str
    cause_name: str
    cause: str
    evidence: str
    account: str  # or what else caused the move
    duration: str
    source_id: str
    target_id: str
    from_console: bool = False  # whether it was requested in this console
    token: str = ""
    operation: int | None = None
    reason: str = ""  # as the person wrote it

    @property
    def who(self) -> str:
        """The account, with its token."""
        return with_token(self.account, self.token)


def changes_of(cluster: Cluster, kind: str, key: str) -> QuerySet[Transition]:
    """Return the changes of an object's state and owner node."""
    return Transition.objects.filter(happened_to(cluster, Key(kind, key)), cluster=cluster, kind=kind, key=key)


def read_changes[Row](
    cluster: Cluster, key: Key, narrow: Callable[[QuerySet[Transition], Key, int], QuerySet[Any, Row]], limit: int
) -> list[Row]:
    """Return what `narrow` selects from `changes_of`. Each selection in a list needs this, so its SQL is built once."""
    if moment_of(cluster):
        return list(narrow(changes_of(cluster, key.kind, key.id), key, limit))
    return _prepared(narrow, key.kind, limit)(cluster.pk, key.id)


@cache
def _prepared(narrow: Callable[..., QuerySet[Any, Any]], kind: str, limit: int) -> Prepared[Any]:
    def build(cluster_id: int, object_id: str) -> QuerySet[Any, Any]:
        key = Key(kind, object_id)
        changes = Transition.objects.filter(since_beginning(cluster_id, key), cluster_id=cluster_id)
        return narrow(changes.filter(kind=kind, key=object_id), key, limit)

    return Prepared(build)


def transitions(cluster: Cluster, kind: str, key: str, cause: str = "") -> QuerySet[Transition]:
    """Return the changes of an object's owner node, for all causes or for one."""
    changes = changes_of(cluster, kind, key).filter(what="owner")
    return (changes.filter(cause=cause) if cause else changes).select_related("operation")


def moves(
    cluster: Cluster, kind: str, key: str, names: Mapping[str, str], cause: str = "", limit: int = MAX_MOVES
) -> tuple[PastMove, ...]:
    """Return the last moves of an object, newest first."""
    recent = list(transitions(cluster, kind, key).order_by("-at", "-id")[: 2 * limit])
    changes = list(transitions(cluster, kind, key, cause).order_by("-at", "-id")[:limit]) if cause else recent[:limit]
    if not changes:
        return ()
    migrations = with_ends(_migrations(cluster, kind, key, 2 * limit), (change.at for change in recent))
    return tuple(present_move(transition, names, method_at(migrations, transition.at)) for transition in changes)


Migrations = tuple[tuple[datetime, datetime | None, str], ...]
"""Start, end and status of each migration, newest first. The end is None while it is in progress."""


def _move_statuses(changes: QuerySet[Transition], key: Key, limit: int) -> QuerySet[Any, tuple[datetime, str, str]]:
    found = changes.filter(Q(after__in=MOVE_STATUSES) | Q(before__in=MOVE_STATUSES), what="status")
    return found.order_by("-at", "-id").values_list("at", "before", "after")[:limit]


def _migrations(cluster: Cluster, kind: str, key: str, limit: int) -> Migrations:
    migrations: list[tuple[datetime, datetime | None, str]] = []
    end = None
    for at, before, after in read_changes(cluster, Key(kind, key), _move_statuses, limit):
        if after in MOVE_STATUSES:
            migrations.append((at, end, after))
        end = at if before in MOVE_STATUSES else None
    return tuple(migrations)


def with_ends(migrations: Migrations, moved_at: Iterable[datetime]) -> Migrations:
    """Return the migrations, each of which ends with its move at the latest. A backend that reports the move itself
    leaves no record of the end."""
    times = sorted(moved_at)
    return tuple(
        (began, ended or next((at for at in times if at >= began - TIME_PRECISION), None), status)
        for began, ended, status in migrations
    )


def method_at(migrations: Migrations, at: datetime) -> Method:
    """Return the method of the move at that time, from the status that the object had then."""
    for began, ended, status in migrations:
        if began - TIME_PRECISION <= at <= min(ended or at, began + MAX_MOVE_DURATION) + TIME_PRECISION:
            return MOVE_STATUSES[status]
    return Method.UNKNOWN


def present_move(transition: Transition, names: Mapping[str, str], method: Method = Method.UNKNOWN) -> PastMove:
    """Return a change of the owner node as a move. `method` is how the role moved, if the console observed it."""
    icon, css, cause = values.CAUSES.get(transition.cause, values.CAUSES["unknown"])
    operation = transition.operation
    reason = _("Reason: “%(reason)s”.") % {"reason": operation.reason} if operation and operation.reason else ""
    evidence = [sentence(transition.evidence, names), reason]
    return PastMove(
        at=transition.at,
        source=names.get(transition.before, transition.before),
        target=names.get(transition.after, transition.after),
        method=_method_text(transition, operation, method),
        icon=icon,
        css=css,
        cause_name=transition.cause,
        cause=str(cause),
        evidence=" ".join(part for part in evidence if part),
        account=_who(transition, operation),
        duration=_duration(transition, operation),
        source_id=transition.before,
        target_id=transition.after,
        from_console=operation is not None,
        token=operation.token_name if operation else "",
        operation=transition.operation_id,
        reason=operation.reason if operation else "",
    )


def _method_text(transition: Transition, operation: Operation | None, method: Method) -> str:
    # The observed method is more exact than the operation: a drain, for example, uses live migrations.
    if method is not Method.UNKNOWN and transition.cause not in _ALWAYS_RESTARTS:
        return str(METHODS[method][1])
    if operation:
        return operation_label(operation.action, operation.command)
    return _(_METHODS_BY_CAUSE[transition.cause]) if transition.cause in _METHODS_BY_CAUSE else "–"


_ALWAYS_RESTARTS = {"failover", "restart"}
"""Causes after which the role restarts, even if a migration was in progress before."""
_METHODS_BY_CAUSE = {"failover": "Restart", "failback": "Move", "drain": "Drain"}


def _who(transition: Transition, operation: Operation | None) -> str:
    if operation:
        return operation.requested_by_name
    if transition.cause in BY_THE_CLUSTER:
        return _("the cluster")
    return _("outside this console") if transition.cause == "outside" else _("unknown")


def _duration(transition: Transition, operation: Operation | None) -> str:
    if operation is None or operation.submitted_at is None or transition.at < operation.submitted_at:
        return ""
    return duration(transition.at - operation.submitted_at)
