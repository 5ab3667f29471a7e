"""The page "What has changed": the form with both moments, quick filters, and the grouped table."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.history.presenters.comparison import summary
from clustermgr.history.presenters.comparison.lines import WEAKER, Comparison, Line
from clustermgr.history.presenters.comparison.moments import DEFAULT, Moments, before_incident, time_text
from clustermgr.maintenance.models import PatchingRun
from clusters.domain.times.comparison.fields import Topic
from clusters.domain.times.moments import with_moment, write_moment
from clusters.models import Cluster
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words.comparison import TOPICS

MAX_IN_TOPIC = 50
MAX_OF_ONE_TOPIC = 500
MAX_QUERY = 100


@dataclass(frozen=True, slots=True)
class Choice:
    """The parameters of the URL. `show` is a topic, WEAKER or ""."""

    since: str = ""
    until: str = ""
    show: str = ""
    query: str = ""

    @classmethod
    def of(cls, given: Mapping[str, Any]) -> Choice:
        """Read the parameters. An earlier page passes its moment as `at`."""
        since = given.get("from", "")
        until = given.get("to", "")
        show = given.get("show", "")
        since, until = (since, given.get("to", given.get("at", ""))) if since else (given.get("at", ""), until)
        return cls(since, until, show if show in (*Topic, WEAKER) else "", given.get("q", "").strip()[:MAX_QUERY])

    def url(self, cluster: Cluster, name: str = "compare") -> str:
        """Return the URL of the page or its file."""
        given = {"from": self.since, "to": self.until, "show": self.show, "q": self.query}
        query = urlencode({parameter: value for parameter, value in given.items() if value}, safe=":")
        return f"{reverse(name, args=[cluster.slug])}?{query}"


@dataclass(frozen=True, slots=True)
class Link:
    name: str
    label: str
    href: str
    selected: bool


@dataclass(frozen=True, slots=True)
class Row:
    line: Line
    icon: str
    href: str
    time: str
    time_href: str


@dataclass(frozen=True, slots=True)
class Group:
    """`more_href` is the URL with more of its rows; "" if only the file has them."""

    label: str
    count: int
    rows: tuple[Row, ...]
    left_out: int
    more_href: str


@dataclass(frozen=True, slots=True)
class ComparisonPage:
    """The content of `history/compare.html`. `choice` has both moments as times, so that its URL stays the same."""

    choice: Choice
    typed: tuple[str, str]
    heads: tuple[str, str]
    note: str
    doubts: tuple[str, ...]
    headline: str
    weaker: str
    count: int
    chips: tuple[Link, ...]
    groups: tuple[Group, ...]
    not_listed: tuple[str, ...]
    url: str
    sheet: str
    between: str


def presets(cluster: Cluster, choice: Choice) -> Iterator[Link]:
    """Yield the links to periods that are often compared."""
    labels = {DEFAULT: _("Since yesterday"), "friday": _("Since Friday 17:00"), "week": _("Since a week ago")}
    if PatchingRun.objects.filter(cluster=cluster).exists():
        labels["patching"] = _("Since before the last patching")
    if before_incident(cluster):
        labels["incident"] = _("Since before the last incident")
    selected = "" if choice.until else choice.since.strip().casefold() or DEFAULT
    return (Link(name, label, Choice(name).url(cluster), name == selected) for name, label in labels.items())


def present_comparison(cluster: Cluster, moments: Moments, choice: Choice) -> ComparisonPage:
    """Return the page."""
    comparison = Comparison(cluster, moments)
    is_now = moments.is_until_now
    choice = replace(choice, since=write_moment(moments.since), until="" if is_now else write_moment(moments.until))
    return ComparisonPage(
        choice=choice,
        typed=(_typed(cluster, moments.since), "" if is_now else _typed(cluster, moments.until)),
        heads=(time_text(cluster, moments.since), _("Now") if is_now else time_text(cluster, moments.until)),
        note=moments.note,
        doubts=tuple(summary.doubts(comparison)),
        headline=summary.headline(comparison),
        weaker=summary.weaker_text(comparison),
        count=comparison.count,
        chips=tuple(_chips(comparison, choice)),
        groups=tuple(_groups(comparison, choice)),
        not_listed=tuple(summary.not_listed(comparison)),
        url=replace(choice, until=write_moment(moments.until)).url(cluster),
        sheet=choice.url(cluster, "compare-sheet"),
        between=with_moment(reverse("roles", args=[cluster.slug]), moments.since),
    )


def _typed(cluster: Cluster, at: datetime) -> str:
    return f"{at.astimezone(ZoneInfo(shown_zone(cluster))):%Y-%m-%dT%H:%M:%S}"


def _chips(comparison: Comparison, choice: Choice) -> Iterator[Link]:
    counts = {"": (_("All"), comparison.count), WEAKER: (_("Weaker"), len(comparison.weaker))}
    counts |= {topic.value: (str(TOPICS[topic]), len(found)) for topic, found in comparison.by_topic.items()}
    for name, (label, count) in counts.items():
        if count or name == choice.show:
            href = replace(choice, show=name).url(comparison.cluster)
            yield Link(name, f"{label} {count}", href, name == choice.show)


def _groups(comparison: Comparison, choice: Choice) -> Iterator[Group]:
    """Yield the first rows of each topic. Without a filter, only their origins are read."""
    limit = MAX_OF_ONE_TOPIC if choice.show in TOPICS else MAX_IN_TOPIC
    if choice.query:
        lines = comparison.matching(choice.show, choice.query)
        counts = {topic: sum(line.topic is topic for line in lines) for topic in Topic}
    else:
        shown = comparison.shown(choice.show)
        lines = comparison.lines([difference for found in shown.values() for difference in found[:limit]])
        counts = {topic: len(found) for topic, found in shown.items()}
    for topic, count in counts.items():
        if count:
            rows = tuple(_row(comparison, line) for line in [line for line in lines if line.topic is topic][:limit])
            more = "" if choice.show == topic else replace(choice, show=topic).url(comparison.cluster)
            yield Group(str(TOPICS[topic]), count, rows, count - len(rows), more)


def _row(comparison: Comparison, line: Line) -> Row:
    cluster = comparison.cluster
    moments = comparison.moments
    page = subject_href(cluster, line.subject)
    exists = line.subject in moments.new.state
    last_moment = None if moments.is_until_now else moments.until
    href = with_moment(page, last_moment if exists else moments.since)
    icon = comparison.wording.icon(line.subject)
    if line.at is None:
        return Row(line, icon, href, "", "")
    then = page if exists else reverse("cluster", args=[cluster.slug])
    return Row(line, icon, href, time_text(cluster, line.at, "j M, H:i"), with_moment(then, line.at))
