"""Several clusters at an earlier moment: a lane for each of those with the worst incidents, and what was open then."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from django.db.models import Count, Max, Q
from django.urls import reverse
from django.utils.translation import ngettext

from clustermgr.history.presenters.timebar import bar, changes, drawing, episodes
from clustermgr.history.presenters.timebar.drawing import Scene
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.times.moments import end_of, parse_moment
from clusters.domain.times.timebar.layout import Episode
from clusters.domain.times.timebar.windows import LENGTHS, LONGEST, window_around
from clusters.ledger import snapshots
from clusters.ledger.change_counts import stored_tallies
from clusters.ledger.past import states as past
from clusters.models import Cluster, Incident
from clusters.presenters.moment_urls import Page
from clusters.presenters.person_zone import person_zone
from clusters.presenters.words.states import StateMark

MAX_LANES = 5
MAX_ON_BAR = 16  # each needs a dozen queries
SAME_MOMENT = timedelta(minutes=1)  # clusters are not observed at the same second


@dataclass(frozen=True, slots=True)
class ClusterThen:
    """A cluster with the incidents that were open at the moment. Without `href`, its history has no such moment."""

    name: str
    href: str
    incidents: Sequence[StateMark]
    ends: str = ""  # the time that is shown instead, if the history ends before the moment


@dataclass(frozen=True, slots=True)
class ClustersThen:
    """The content of `history/clusters.html`."""

    bar: bar.Bar
    lines: Sequence[ClusterThen]
    on_bar: int = 0  # the number of clusters, if the bar leaves others out


def present_clusters(clusters: Sequence[Cluster], text: str, url: str) -> ClustersThen | None:
    """Return the moment of this text, or the latest one; None if no cluster has a history."""
    shown, others = _worst_first(clusters, text) if clusters[MAX_ON_BAR:] else (clusters, ())
    periods = {
        cluster: (first, now)
        for cluster in shown
        if (first := past.first_moment(cluster.pk)) and (now := past.present_moment(cluster.pk))
    }
    if not periods:
        return None
    zone = _zone_of(clusters if others else periods)
    first = min(period[0] for period in periods.values())
    now = max(period[1] for period in periods.values())
    at = max(first, min(parse_moment(text, zone) or now, now))
    scene = bar.scene_of(url, at, first, now, ZoneInfo(person_zone() or zone.key))
    incidents = {cluster: _incidents(cluster, scene, periods[cluster][1]) for cluster in periods}
    ranked = sorted(periods, key=lambda cluster: -max((one.weight for one in incidents[cluster]), default=0))
    lines = [_line(cluster, scene, periods[cluster]) for cluster in ranked]
    content = _content({one: incidents[one] for one in ranked}, scene)
    return ClustersThen(
        bar.bar_of(scene, content), [*lines, *_with_incidents(others, scene)], len(shown) if others else 0
    )


def _zone_of(clusters: Iterable[Cluster]) -> ZoneInfo:
    zones = {cluster.time_zone for cluster in clusters}
    return ZoneInfo(zones.pop() if len(zones) == 1 else "UTC")


def _worst_first(clusters: Sequence[Cluster], text: str) -> tuple[Sequence[Cluster], Sequence[Cluster]]:
    """Return the clusters for the bar, and the others. Open incidents count most, and then the latest earlier ones."""
    at = parse_moment(text, _zone_of(clusters))
    rows = Incident.objects.filter(cluster__in=clusters, **({"began_at__lt": end_of(at)} if at else {})).order_by()
    level = Max("highest_level", filter=_is_open(at))
    found = {
        pk: (worst or 0, last.timestamp())
        for pk, worst, last in rows.values_list("cluster").annotate(level=level, last=Max("began_at"))
    }
    ranked = sorted(clusters, key=lambda cluster: found.get(cluster.pk, (0, 0.0)), reverse=True)
    return ranked[:MAX_ON_BAR], ranked[MAX_ON_BAR:]


def _is_open(at: datetime | None) -> Q:
    return Q(ended_at=None) | Q(ended_at__gte=end_of(at)) if at else Q(ended_at=None)


def _with_incidents(clusters: Sequence[Cluster], scene: Scene) -> Iterator[ClusterThen]:
    """Yield those of the clusters that had open incidents, with one query."""
    rows = Incident.objects.filter(_is_open(scene.at), cluster__in=clusters, began_at__lt=end_of(scene.at)).order_by()
    counted = rows.values_list("cluster").annotate(level=Max("highest_level"), count=Count("pk"))
    found = {pk: (level, count) for pk, level, count in counted}
    for cluster in (one for one in clusters if one.pk in found):
        level, count = found[cluster.pk]
        tone = "crit" if level == IncidentLevel.CRITICAL else "warn"
        yield ClusterThen(cluster.name, _url(cluster, scene), [StateMark(tone, tone, episodes.incidents_name(count))])


def _incidents(cluster: Cluster, scene: Scene, now: datetime) -> list[Episode]:
    found = episodes.incidents(cluster, scene.window, now)
    return [one for one in found if one.began < scene.window.end and one.ended >= scene.window.start]


def _line(cluster: Cluster, scene: Scene, period: tuple[datetime, datetime]) -> ClusterThen:
    if scene.at < period[0]:
        return ClusterThen(cluster.name, "", ())
    ends = scene.time_text(period[1]) if scene.at - period[1] > SAME_MOMENT else ""
    scene = replace(scene, at=min(scene.at, period[1]))
    near = episodes.incidents(cluster, window_around(LENGTHS[-1], scene.at, period[1]), end_of(period[1]))
    marks = [
        StateMark(one.weight.name.lower(), one.weight.name.lower(), one.name or episodes.incidents_name(one.count))
        for one in near
        if one.moment < end_of(scene.at) <= one.ended
    ]
    return ClusterThen(cluster.name, _url(cluster, scene), marks, ends)


def _url(cluster: Cluster, scene: Scene) -> str:
    return Page(reverse("roles", args=[cluster.slug]), ()).url(scene.at, scene.window)


def _content(incidents: dict[Cluster, list[Episode]], scene: Scene) -> bar.Content:
    clusters = list(incidents)
    own = clusters[:MAX_LANES]
    others = clusters[MAX_LANES:]
    lanes = [
        replace(drawing.lane(one.name, incidents[one], scene, episodes.incidents_name), href=_url(one, scene))
        for one in own
    ]
    if others:
        label = ngettext("%(count)s more cluster", "%(count)s more clusters", len(others)) % {"count": len(others)}
        rest = [episode for cluster in others for episode in _named(cluster, incidents[cluster])]
        lanes.append(drawing.lane(label, rest, scene, episodes.incidents_name))
    counts = [tally for cluster in clusters for tally in changes.read_counts(cluster, scene.window)]
    named = [episode for cluster in clusters for episode in _named(cluster, incidents[cluster])]
    return bar.Content(
        lanes,
        counts,
        stored_tallies([cluster.pk for cluster in clusters], window_around(LONGEST, scene.at, scene.now)),
        bar.entries(scene, changes.counted_stops(counts), named, ()),
        _last_stop(clusters, scene),
        bar.steps(clusters, scene),
    )


def _named(cluster: Cluster, incidents: Sequence[Episode]) -> list[Episode]:
    return [replace(one, name=f"{cluster.name}: {one.name or episodes.incidents_name(one.count)}") for one in incidents]


def _last_stop(clusters: Sequence[Cluster], scene: Scene) -> changes.Stop | None:
    last = {cluster: at for cluster in clusters if (at := changes.change_before(cluster, end_of(scene.at)))}
    if not last:
        return None
    cluster = max(last, key=last.__getitem__)
    stop = changes.last_stop(cluster, scene.at, [snapshots.current(cluster.pk).state])
    return stop and replace(stop, mark=replace(stop.mark, word=f"{cluster.name}: {stop.mark.word}"))
