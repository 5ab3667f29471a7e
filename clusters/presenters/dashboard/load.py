"""The processor load of some clusters over time, beside their recent and planned work."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import chain
from statistics import fmean
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.ledger.readings.processors import use_of_nodes
from clusters.ledger.readings.spans import DAY, Span
from clusters.models import Cluster
from clusters.presenters.dashboard import activity
from clusters.presenters.dashboard.activity import Activity
from clusters.presenters.dashboard.flags import Flag, place_flags
from clusters.presenters.dashboard.processors import is_measured, latest_of_nodes
from clusters.presenters.details import curves
from clusters.presenters.details.lanes import scale
from clusters.presenters.details.usage import PERIODS, Choice, Tick, axis_ticks
from clusters.presenters.page_urls import page_url
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.values import percentage

LOWEST_SCALE = 10  # percent: an idle cluster must not look busy
ROWS_OF_AN_HOUR = timedelta(hours=1) // DAY.step


@dataclass(frozen=True, slots=True)
class LoadChart:
    """The chart of a cluster's processor load.

    `mean`, `area` and `highest` are paths, which are empty without readings. `description` is for screen readers.
    """

    periods: tuple[Choice, ...]
    mean: str
    area: str
    highest: str
    width: int
    top: int
    description: str
    ticks: tuple[Tick, ...]
    show: str
    flags: tuple[Flag, ...]


@dataclass(frozen=True, slots=True)
class Load:
    """The content of `clusters/dashboard/load.html`. Clusters that never have readings have no `chart`."""

    chart: LoadChart | None
    recent: tuple[Activity, ...]
    planned: Activity | None
    history_href: str
    maintenance_href: str


def present_load(clusters: Sequence[Cluster], now: datetime, period: str = "") -> Load:
    """Without a `period`, show the last day, or the last hour if no reading is older."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    incidents = activity.recent_incidents(by_id, now)
    chart = None
    if measured := list(filter(is_measured, clusters)):
        chart = _chart(measured, now, period, [*incidents, *activity.recent_drains(by_id, now)])
    history, maintenance = reverse("incidents"), ""
    if len(clusters) == 1:
        history += f"?{urlencode({'cluster': clusters[0].slug})}"
        maintenance = page_url("patching", clusters[0].slug)
    recent = activity.newest(by_id, incidents, now)
    return Load(chart, recent, activity.next_planned(clusters, now), history, maintenance)


def _chart(clusters: Sequence[Cluster], now: datetime, name: str, marked: Sequence[Activity]) -> LoadChart:
    if name not in PERIODS:
        name = "day" if any(_readings(clusters, DAY, now)[:-ROWS_OF_AN_HOUR]) else "hour"
    period = PERIODS[name]
    length = period.span.step * period.span.count
    rows = [*_readings(clusters, period.span, now), list(chain(*latest_of_nodes(clusters, now).values()))]
    means = [fmean(row) if row else None for row in rows]
    highest = [max(row, default=None) for row in rows]
    top = scale(max([LOWEST_SCALE, *filter(None, highest)]))
    ranges = {"mean": curves.range_text(means, percentage), "highest": curves.range_text(highest, percentage)}
    return LoadChart(
        periods=tuple(Choice(other, str(PERIODS[other].label), other == name) for other in PERIODS),
        mean=curves.line(means, top),
        area=curves.area(means, top),
        highest=curves.line(highest, top),
        width=curves.WIDTH * period.span.count,
        top=round(top),
        description=_("All nodes: %(mean)s. Busiest node: %(highest)s.") % ranges,
        ticks=tuple(axis_ticks(now - length, length, period.distance, ZoneInfo(shown_zone(clusters[0])))),
        show=period.show,
        flags=place_flags(marked, now - length, now),
    )


def _readings(clusters: Sequence[Cluster], span: Span, now: datetime) -> list[list[int]]:
    """Return for each row of the span the known readings of all nodes."""
    # A row whose mean has not been calculated yet would look like a gap.
    nodes = [use for cluster in clusters for use in use_of_nodes(cluster.pk, span, now - span.delay).values()]
    return [[value for use in nodes if (value := use[row]) is not None] for row in range(span.count)]
