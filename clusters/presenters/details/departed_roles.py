"""How each role left a drained node and how long it took, from the history of the drain.

Forecasts use the same functions, so that users can compare the plan with the result.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters import models
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.observing.move_methods import Method, methods_of, seconds_of
from clusters.domain.values.role_statuses import CONNECTED_STATUSES
from clusters.presenters.words.durations import duration
from clusters.presenters.words.verdict import METHODS, method_count

OFF = frozenset({"off", "saved", "offline", "stopped", "failed"})
"""Statuses of a role that is not running."""
MAX_CHANGES = 2_000
"""Changes of status and owner to read: about four for each role."""


@dataclass(frozen=True, slots=True)
class Departure:
    """One role. `seconds` is the duration of its move, None if unknown. `off` means that the drain stopped it.
    `arrived` means that it was running or offline on its new node during the drain."""

    role: str
    method: Method
    seconds: int | None
    at: datetime
    off: bool = False
    arrived: bool = False


@dataclass(frozen=True, slots=True)
class DepartureGroup:
    """The roles that left by one method: their number, the longest move, and when the last one left."""

    icon: str
    text: str
    longest: str
    at: datetime


def departures(drain: models.Operation, happened: Q) -> dict[str, Departure]:
    """Return the departures by role, in their order. Later moves and stops do not count."""
    moved = models.Transition.objects.filter(cluster_id=drain.cluster_id, operation=drain, kind="role")
    rows = moved.filter(happened, what__in=("status", "owner"))
    transitions = [
        Transition(row.at, Key("role", row.key), row.what, row.before, row.after)
        for row in rows.order_by("at", "id")[:MAX_CHANGES]
    ]
    methods = methods_of(transitions)
    durations = seconds_of(transitions)
    by_role: dict[str, list[Transition]] = {}
    for transition in transitions:
        by_role.setdefault(transition.key.id, []).append(transition)
    left = {
        transition.key.id: transition
        for transition in transitions
        if transition.what == "owner" and transition.before == drain.subject
    }
    return {
        role: _departure(transition, by_role[role], methods.get(role, Method.UNKNOWN), durations.get(role))
        for role, transition in left.items()
    }


def _departure(left: Transition, transitions: Sequence[Transition], method: Method, seconds: int | None) -> Departure:
    """Return the departure of a role. If it was not running when the drain began, only its owner changed."""
    statuses = [transition for transition in transitions if transition.what == "status"]
    was_off = bool(statuses) and statuses[0].before in OFF
    last = statuses[-1].after if statuses and statuses[-1].at >= left.at else ""
    has_no_owner = not next(transition.after for transition in reversed(transitions) if transition.what == "owner")
    method = Method.OWNER if was_off else method
    arrived = last in CONNECTED_STATUSES | OFF
    return Departure(left.key.id, method, seconds, left.at, off=not was_off and has_no_owner, arrived=arrived)


def departure_text(departure: Departure) -> str:
    """Return how the role left, and how long it took."""
    if departure.off:
        return _("No other node could run this role. Fix the cause, then start the role.")
    method = str(METHODS[departure.method][1])
    if departure.seconds is None:
        return method
    return _("%(way)s, %(time)s") % {"way": method, "time": duration(departure.seconds)}


def departure_groups(departures: Collection[Departure], names: Mapping[str, str]) -> Iterator[DepartureGroup]:
    """Return the result of the drain: stopped roles first, then the others by method."""
    if off := [departure for departure in departures if departure.off]:
        stopped = ngettext("%(count)s role stopped", "%(count)s roles stopped", len(off)) % {"count": len(off)}
        names_of_roles = ", ".join(names.get(departure.role, departure.role) for departure in off)
        yield DepartureGroup("power", stopped, names_of_roles, max(departure.at for departure in off))
    for method in Method:
        group = [departure for departure in departures if departure.method is method and not departure.off]
        if not group:
            continue
        slowest = max(group, key=lambda departure: departure.seconds or 0)
        figures = {"role": names.get(slowest.role, slowest.role), "time": duration(slowest.seconds or 0)}
        longest = _("longest: %(role)s, %(time)s") % figures if slowest.seconds else ""
        icon = METHODS[method][0]
        text = method_count(method, len(group))
        last = max(role.at for role in group)
        yield DepartureGroup(icon, text, longest, last)
