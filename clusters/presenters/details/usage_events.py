"""The events of a node or role that may explain a change of its use: operations, moves, failures.

All times are those of the console, because readings have no others.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.operations import Status
from clusters.domain.state import State
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.values.traits import Trait
from clusters.ledger.identities import since_beginning
from clusters.models import Cluster, Operation, Transition
from clusters.presenters.words import states, values
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.requesters import requester

MAX_EVENTS = 8
MAX_MOVES = 1_000
TOGETHER = 30
"""Moves that are closer than this part of the time axis are one event, because their lines would be one."""
SHOWN_STATES = {
    "role": frozenset(
        {RoleStatus.OFF, RoleStatus.SAVED, RoleStatus.OFFLINE, RoleStatus.FAILED, RoleStatus.PAUSED_CRITICAL}
    ),
    "node": frozenset(states.NODE),
}
"""By kind. Other states of roles belong to their moves."""


@dataclass(frozen=True, slots=True)
class UsageEvent:
    """An event with its time, which is that of the console."""

    at: datetime
    text: str


def events_of(cluster: Cluster, state: State, key: Key, start: datetime, now: datetime) -> tuple[UsageEvent, ...]:
    """Return the newest events since then, newest first."""
    names = names_of(state)
    is_simulated = Trait.SIMULATED in state.cluster.traits
    changes = Transition.objects.filter(since_beginning(cluster.pk, key), cluster=cluster, recorded_at__gte=start)
    changes = changes.order_by("-recorded_at", "-id")

    def dated(found: QuerySet[Transition], limit: int) -> list[tuple[datetime, Transition]]:
        """Return changes with their time. Real clusters also report what happened before the console observed them."""
        pairs = ((change.recorded_at if is_simulated else change.at, change) for change in found[:limit])
        return [(at, change) for at, change in pairs if start <= at <= now]

    found = [*_operations(cluster, key, start), *_own_changes(dated(unrequested(changes, key), MAX_EVENTS), names)]
    if key.kind == "node":
        is_here = Q(before=key.id) | Q(after=key.id)
        moves = dated(changes.filter(is_here, what="owner", kind="role"), MAX_MOVES)
        names |= {role.id: role.name for _at, move in moves if (role := state.find(Role, move.key))}
        found += _arrivals(moves, key.id, (now - start) / TOGETHER, names)
    return tuple(sorted(found, key=lambda event: event.at, reverse=True)[:MAX_EVENTS])


def _operations(cluster: Cluster, key: Key, start: datetime) -> Iterator[UsageEvent]:
    """Yield what was requested for the object in this console."""
    requested = Operation.objects.filter(cluster=cluster, subject_kind=key.kind, subject=key.id)
    requested = requested.filter(since_beginning(cluster.pk, key), requested_at__gte=start)
    requested = requested.exclude(status=Status.REFUSED)
    for operation in requested.order_by("-requested_at")[:MAX_EVENTS]:
        yield UsageEvent(operation.requested_at, request_text(operation))


def request_text(operation: Operation) -> str:
    """Return the action, and who has requested it."""
    label = operation_label(operation.action, operation.command)
    return _("%(what)s, requested by %(who)s") % {"what": label, "who": requester(operation)}


def state_text(change: Transition) -> str:
    """Return the new state of a role or node."""
    return states.mark(states.ROLE if change.kind == "role" else states.NODE, change.after).word


def unrequested(changes: QuerySet[Transition], key: Key) -> QuerySet[Transition]:
    """Return the moves and states of the object that no operation on it has caused."""
    is_shown = Q(what="owner") | Q(what__in=("state", "status"), after__in=SHOWN_STATES[key.kind])
    own = changes.filter(is_shown, kind=key.kind, key=key.id)
    return own.exclude(operation__subject=key.id, operation__subject_kind=key.kind)


def _own_changes(changes: Sequence[tuple[datetime, Transition]], names: Names) -> Iterator[UsageEvent]:
    for at, change in changes:
        if change.what != "owner":
            yield UsageEvent(at, state_text(change))
        elif change.after:
            cause = str(values.CAUSES.get(change.cause, values.CAUSES["unknown"])[2])
            source = names.get(change.before, change.before) or "–"
            figures = {"source": source, "target": names.get(change.after, change.after), "cause": cause}
            yield UsageEvent(at, _("%(source)s → %(target)s: %(cause)s") % figures)


def _arrivals(
    moves: Sequence[tuple[datetime, Transition]], node: str, together: timedelta, names: Names
) -> Iterator[UsageEvent]:
    """Yield the roles that came to the node or left it. Those that moved soon after one another are one event."""
    for arrived in (True, False):
        group: list[tuple[datetime, Transition]] = []
        for at, move in reversed(moves):
            if (move.after == node) is not arrived:
                continue
            if group and at - group[-1][0] > together:
                yield _group_event(group, arrived, names)
                group = []
            group.append((at, move))
        if group:
            yield _group_event(group, arrived, names)


def _group_event(group: Sequence[tuple[datetime, Transition]], arrived: bool, names: Names) -> UsageEvent:
    return UsageEvent(group[0][0], _group_text([move for _at, move in group], arrived, names))


def _group_text(moves: Sequence[Transition], arrived: bool, names: Names) -> str:
    if len(moves) > 1:
        text = (
            ngettext("%(count)s role arrived", "%(count)s roles arrived", len(moves))
            if arrived
            else ngettext("%(count)s role left", "%(count)s roles left", len(moves))
        )
        return text % {"count": len(moves)}
    move = moves[0]
    role = names.get(move.key, move.key)
    other = move.before if arrived else move.after
    if not other:
        return (_("%(role)s was started here") if arrived else _("%(role)s left")) % {"role": role}
    text = _("%(role)s arrived from %(node)s") if arrived else _("%(role)s left for %(node)s")
    return text % {"role": role, "node": names.get(other, other)}
