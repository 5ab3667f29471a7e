"""The ended incidents of the last week, with those that repeat one problem of an object taken together."""

from collections import defaultdict
from collections.abc import Collection, Hashable
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Count, Max, Q, Sum

from clusters.incidents.acknowledging import ANSWERED, REPETITION, TO_ACKNOWLEDGE, ended_recently
from clusters.models import Incident

RECENT = timedelta(hours=24)
MAX_NOTES = 100  # of all repetitions together
HARMFUL = ~Q(roles=[]) | Q(earlier__regex=r'"affected": ?[1-9]')
"""Incidents that have interrupted roles, in their last failure or in an earlier one."""


@dataclass(frozen=True, slots=True)
class Repetition:
    """One or several ended incidents of the same problem.

    `others` are those besides the `last` one that matter, the oldest first: the last that interrupted roles, those
    whose roles can be moved back, and those with a note. Acknowledging the number `unseen` leaves nothing to see.
    """

    last: Incident
    others: tuple[Incident, ...]
    incidents: int
    failures: int  # an incident counts a failure that returns soon
    recent: int  # incidents of the last 24 hours
    unseen: int | None


def repetitions(
    clusters: Collection[int], with_moves: Collection[int], limit: int, now: datetime
) -> tuple[list[Repetition], int]:
    """Return those that are recent or have something left to do, newest first, and how many are left out.

    The limit drops warnings first, and never the incidents `with_moves`. The database does the counting, so that the
    cost hardly depends on the number of incidents.
    """
    rows = ended_recently(now).filter(cluster__in=clusters).exclude(ANSWERED & Q(note=""))
    counted = rows.values(*REPETITION).annotate(
        last=Max("pk"),
        incidents=Count("pk"),
        failures=Sum("times"),
        recent=Count("pk", filter=Q(changed_at__gte=now - RECENT)),
        unseen=Max("pk", filter=TO_ACKNOWLEDGE),
        harmful=Max("pk", filter=HARMFUL),
        moves=Count("pk", filter=Q(pk__in=with_moves)),
        newest=Max("recorded_at"),
    )
    due = counted.filter(Q(recent__gt=0) | Q(unseen__isnull=False) | Q(moves__gt=0))
    shown = list(due.order_by("-moves", "-highest_level", "-newest", "-last")[: max(limit, len(with_moves))])
    if not shown:
        return [], 0
    more = due.count() - len(shown) if len(shown) >= limit else 0
    numbers = {*with_moves, *(one[name] for one in shown for name in ("last", "harmful") if one[name])}
    with_notes = rows.exclude(note="").order_by("-pk").values("pk")[:MAX_NOTES]
    loaded = defaultdict[Hashable, list[Incident]](list)
    for row in rows.filter(Q(pk__in=numbers) | Q(pk__in=with_notes)).order_by("pk"):
        loaded[tuple(getattr(row, column) for column in REPETITION)].append(row)
    found = []
    for one in sorted(shown, key=lambda one: (one["newest"], one["last"]), reverse=True):
        if same := loaded[tuple(one[column] for column in REPETITION)]:  # unless it was opened again meanwhile
            counts = one["incidents"], one["failures"], one["recent"]
            found.append(Repetition(same[-1], tuple(same[:-1]), *counts, one["unseen"]))
    return found, more
