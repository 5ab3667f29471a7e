"""Shows the use of an object on one time axis, with the events that may explain it."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.contract.backend import Reading
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.ledger.readings.spans import DAY, HOUR, WEEK, Span
from clusters.ledger.readings.stored import recent
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.details import curves
from clusters.presenters.details.lanes import Lane, lanes
from clusters.presenters.details.readings import is_old, is_stopped, measured_item
from clusters.presenters.details.sizes import processors_of, size_text
from clusters.presenters.details.usage_events import UsageEvent, events_of
from clusters.presenters.person_zone import shown_zone


@dataclass(frozen=True, slots=True)
class Period:
    """A length of the time axis. `distance` is the time between its labels, and `show` their form."""

    span: Span
    label: Promise
    distance: timedelta
    show: str = "clock"


PERIODS = {
    "hour": Period(HOUR, lazy("Hour"), timedelta(minutes=15)),
    "day": Period(DAY, lazy("Day"), timedelta(hours=4)),
    "week": Period(WEEK, lazy("Week"), timedelta(days=1), "day"),
}


@dataclass(frozen=True, slots=True)
class Choice:
    """A period to choose."""

    name: str
    label: str
    selected: bool


@dataclass(frozen=True, slots=True)
class Tick:
    """A label of the time axis. `place` is in percent of its length."""

    at: datetime
    place: float


@dataclass(frozen=True, slots=True)
class Marker:
    """An event on the time axis. `x` is its place in the curves."""

    event: UsageEvent
    x: float


@dataclass(frozen=True, slots=True)
class Usage:
    """The content of `clusters/details/_usage.html`.

    `at` is the time of the last reading, and `old_since` the same if it is old. `empty` says why there are no lanes.
    """

    periods: tuple[Choice, ...]
    lanes: tuple[Lane, ...]
    width: int
    ticks: tuple[Tick, ...]
    show: str
    markers: tuple[Marker, ...]
    at: datetime | None
    old_since: datetime | None
    empty: str
    size: str

    @property
    def has_second_lines(self) -> bool:
        return any(lane.second_line for lane in self.lanes)


def usage_url(slug: str, key: Key, item: Role | Node | None = None) -> str:
    """Return the URL of the use of an object. It changes when a role stops, so that pages load it again."""
    url = reverse("usage", args=[slug, key.kind, key.id])
    return f"{url}?stopped" if is_stopped(item) else url


def usage(cluster: Cluster, key: Key, now: datetime, period: str = "") -> Usage | None:
    """Return the use of an object in a period, by default the last hour; None if the cluster does not have it."""
    item = measured_item(cluster, key)
    if item is None:
        return None
    name = period if period in PERIODS else "hour"
    chosen = PERIODS[name]
    stopped = is_stopped(item)
    span = chosen.span
    found = recent(cluster.pk, key, now, chosen.span)
    length = span.step * (span.count - 1)
    start = found.last - length
    missing = _("not running") if stopped else _("unknown")
    # The last reading of a stopped role is from before the stop.
    state = state_of(cluster)
    shown = tuple(lanes(item, processors_of(state, item), Reading() if stopped else found.latest, found.means, missing))
    events = events_of(cluster, state, key, start, now) if shown else ()
    return Usage(
        periods=tuple(Choice(other, str(PERIODS[other].label), other == name) for other in PERIODS),
        lanes=shown,
        width=curves.WIDTH * (span.count - 1),
        ticks=tuple(axis_ticks(start, length, chosen.distance, ZoneInfo(shown_zone(cluster)))),
        show=chosen.show,
        markers=tuple(Marker(event, _place(event.at, start, span)) for event in events),
        at=found.at,
        old_since=found.at if found.at and is_old(found.at, now) and not stopped else None,
        empty=_("Not running in this time.") if stopped else _("No measurements of this time yet."),
        size=size_text(state, item),
    )


def _place(at: datetime, start: datetime, span: Span) -> float:
    return round(curves.WIDTH * min((at - start) / span.step, span.count - 1), 1)


def axis_ticks(start: datetime, length: timedelta, distance: timedelta, zone: ZoneInfo) -> Iterator[Tick]:
    """Yield the round times of the axis."""
    at = start.astimezone(zone).replace(hour=0, minute=0, second=0, microsecond=0)
    while at <= start + length:
        if at >= start:
            yield Tick(at, round(100 * ((at - start) / length), 1))
        at += distance
