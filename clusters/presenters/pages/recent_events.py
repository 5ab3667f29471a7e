"""The errors and warnings of the last 24 hours, like *Recent Cluster Events* and *Event Status* in FCM."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

from django.db.models import Count, QuerySet
from django.urls import reverse
from django.utils.translation import ngettext

from clusters.domain.times.periods import TimePeriod
from clusters.models import Cluster, LogEntry
from clusters.models.query_internals import Prepared
from clusters.presenters.current_state import moment_of
from clusters.presenters.lists.conditions import Conditions
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.past_records import happened

RECENT = timedelta(days=1)
WARNING = 2
MAX_URLS = 1024


@dataclass(frozen=True, slots=True)
class RecentEvents:
    """`counted` is a text such as "1 critical, 2 errors", or "". `href` is the page with exactly these events.

    `since` is the time from which they are counted, if a user has reset them in the last 24 hours.
    """

    counted: str
    href: str
    since: datetime | None = None


def recent_events(cluster: Cluster, at: datetime) -> RecentEvents:
    """Return the recent events at this moment of cluster time."""
    reset_at = recent_reset(cluster, at)
    counted = ", ".join(level_counts(count_by_level(cluster, reset_at or at - RECENT)))
    return RecentEvents(counted, _url(cluster.slug, reset_at), reset_at)


def recent_reset(cluster: Cluster, at: datetime) -> datetime | None:
    """Return when a user has reset the recent events, if that was in the 24 hours before this moment."""
    reset_at = cluster.events_reset_at
    reset_at = reset_at if reset_at is not None and reset_at > at - RECENT else None
    return None if reset_at and moment_of(cluster) and reset_at >= at else reset_at


def count_by_level(cluster: Cluster, since: datetime) -> dict[int, int]:
    """Return the numbers of warnings and worse events since this moment of cluster time."""
    if moment_of(cluster):
        return dict(_levels(cluster.pk, since).filter(happened(cluster)))
    return dict(_present_levels(cluster.pk, since))


def _levels(cluster: int, since: datetime) -> QuerySet[Any, Any]:
    recent = LogEntry.objects.filter(cluster=cluster, level__gte=WARNING, at__gte=since)
    return recent.order_by("-level").values_list("level").annotate(Count("id"))


_present_levels = Prepared(_levels)


@lru_cache(maxsize=MAX_URLS)
def _url(slug: str, reset_at: datetime | None) -> str:
    period = TimePeriod(since=reset_at.isoformat(timespec="minutes")) if reset_at else TimePeriod("day")
    query = ListSpec("event", chip="critical,error,warning", sort="at", conditions=Conditions(period)).url()
    return reverse("events", args=[slug]) + query


def level_counts(by_level: dict[int, int]) -> Iterator[str]:
    if count := by_level.get(4, 0):
        yield ngettext("%(count)s critical", "%(count)s critical", count) % {"count": count}
    if count := by_level.get(3, 0):
        yield ngettext("%(count)s error", "%(count)s errors", count) % {"count": count}
    if count := by_level.get(2, 0):
        yield ngettext("%(count)s warning", "%(count)s warnings", count) % {"count": count}
