"""The time bar of a page of an earlier moment (`history/timebar.html`)."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from urllib.parse import parse_qsl
from zoneinfo import ZoneInfo

from django.utils.functional import Promise
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.history.presenters.timebar import changes, drawing, episodes
from clustermgr.history.presenters.timebar.changes import Stop
from clustermgr.history.presenters.timebar.drawing import SCREENS, Lane, Scene, percent
from clustermgr.history.presenters.timebar.gaps import Gap, gaps
from clusters.domain.times.moments import parse_moment, whole_second
from clusters.domain.times.timebar.counts import Tally
from clusters.domain.times.timebar.layout import WIDE, Episode
from clusters.domain.times.timebar.windows import LENGTHS, LONGEST, length_named, window_around, window_of
from clusters.ledger import snapshots
from clusters.ledger.change_counts import stored_tallies
from clusters.ledger.past import states as past
from clusters.models import Cluster
from clusters.presenters.moment_urls import LENGTH, START, page_of
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.names import names_of
from clusters.presenters.words.states import StateMark

LENGTH_NAMES: dict[str, Promise] = {
    "90d": lazy("90 days"), "7d": lazy("7 days"), "1d": lazy("1 day"),
    "1h": lazy("1 hour"), "10m": lazy("10 min"), "1m": lazy("1 min"),
}  # fmt: skip
EDGE = 0.08  # of the bar: there the time is beside the line, not around it
FRIDAY = 4
END_OF_WORK = 17


@dataclass(frozen=True, slots=True)
class Link:
    text: str
    href: str
    is_current: bool = False


@dataclass(frozen=True, slots=True)
class Step:
    """Where a step leads. `second` counts from 1970."""

    href: str
    second: str
    text: str = ""


@dataclass(frozen=True, slots=True)
class Entry:
    """A line of the list. `kind` is "change", "incident" or "operation"."""

    kind: str
    step: Step
    time: str
    mark: StateMark
    detail: str
    is_current: bool = False


@dataclass(frozen=True, slots=True)
class Content:
    """What a bar shows of one cluster or of several. `steps` has the names of the buttons that lead somewhere."""

    lanes: Sequence[Lane]
    counts: Sequence[Tally]
    all_counts: Sequence[Tally]  # of the lower bar
    entries: Sequence[Entry]
    last: Stop | None
    steps: dict[str, Step]
    gaps: Sequence[Gap] = ()
    all_gaps: Sequence[Gap] = ()


@dataclass(frozen=True, slots=True)
class Bar:
    """The content of `history/timebar.html`. `figures` are for its script, and `places` for its drawing."""

    scene: Scene
    content: Content
    figures: dict[str, str]
    places: dict[str, str]
    texts: dict[str, str]
    lengths: Sequence[Link]
    columns: dict[str, SafeString]
    all_columns: SafeString
    axis: Sequence[tuple[str, str]]
    shortcuts: Sequence[Link]
    gaps: Sequence[tuple[str, str]]
    all_gaps: Sequence[tuple[str, str]]


def present_bar(cluster: Cluster, moment: past.PastMoment, url: str) -> Bar:
    """Return the bar of the page with this URL, which is a path with its query."""
    at = moment.at
    first = past.first_moment(cluster.pk) or at
    now = past.present_moment(cluster.pk) or at
    scene = scene_of(url, at, first, now, ZoneInfo(shown_zone(cluster)))
    window = scene.window
    known = (moment.snapshot.state, snapshots.current(cluster.pk).state)
    counts, stops = changes.read_changes(cluster, window, known)
    incidents = episodes.incidents(cluster, window, scene.now)
    work = [*episodes.operations(cluster, window, scene.now, names_of(known[1])), *episodes.moves(counts, window)]
    whole = window_around(LONGEST, at, scene.now)
    missing = gaps(cluster, moment.snapshot, window, scene.now)
    stops += [_without_data(gap, scene) for gap in missing]
    present = next((gap for gap in missing if gap.began < at and moment.end <= gap.ended), None)
    content = Content(
        lanes=(
            drawing.lane(_("Incidents"), incidents, scene, episodes.incidents_name),
            drawing.lane(_("Operations"), work, scene, episodes.operations_name),
        ),
        counts=counts,
        all_counts=counts if window == whole else stored_tallies([cluster.pk], whole),
        entries=entries(scene, stops, incidents, work),
        last=_without_data(present, scene) if present else changes.last_stop(cluster, at, known),
        steps=steps([cluster], scene),
        gaps=missing,
        all_gaps=gaps(cluster, moment.snapshot, whole, scene.now),
    )
    return bar_of(scene, content)


def _without_data(gap: Gap, scene: Scene) -> Stop:
    until = _("The console could not observe the cluster until %(end)s.") % {"end": scene.time_text(gap.ended)}
    return Stop(whole_second(gap.began), StateMark("unknown", "unk", _("No data")), until)


def scene_of(url: str, at: datetime, first: datetime, now: datetime, zone: ZoneInfo) -> Scene:
    """Return the part of the history that the URL asks for."""
    asked = dict(parse_qsl(url.partition("?")[2]))
    window = window_of(length_named(asked.get(LENGTH, "")), at, now, parse_moment(asked.get(START, "")))
    return Scene(page_of(url), window, at, max(now, at), min(first, at), zone)


def steps(clusters: Sequence[Cluster], scene: Scene) -> dict[str, Step]:
    """Return the steps to the nearest change and incident of these clusters, if there are any."""
    found: dict[str, list[tuple[datetime | None, str]]] = {}
    for cluster in clusters:
        earlier, later = episodes.neighbours(cluster, scene.at, scene.now)
        found.setdefault("previous_change", []).append((changes.change_before(cluster, scene.at), ""))
        found.setdefault("next_change", []).append((changes.change_after(cluster, scene.at), ""))
        for name, episode in (("previous_incident", earlier), ("next_incident", later)):
            found.setdefault(name, []).append((episode.moment, episode.name) if episode else (None, ""))
    nearest = {}
    for name, candidates in found.items():
        possible = [(at, text) for at, text in candidates if at and scene.possible(whole_second(at)) != scene.at]
        if possible:
            nearest[name] = _step(scene, *(min(possible) if name.startswith("next") else max(possible)))
    return nearest


def entries(scene: Scene, stops: Iterable[Stop], incidents: Iterable[Episode], work: Iterable[Episode]) -> list[Entry]:
    """Return the lines of the list, oldest first. The last change until the moment is the current one."""
    found = [("change", stop) for stop in stops]
    for kind, word, shown in (("incident", _("Incident"), incidents), ("operation", _("Operation"), work)):
        name_of_many = episodes.incidents_name if kind == "incident" else episodes.operations_name
        for episode in shown:
            if episode.began < scene.window.end and episode.ended >= scene.window.start:
                tone, shape = drawing.tone_and_shape(episode.weight)
                mark = StateMark(shape, tone, episode.name or name_of_many(episode.count))
                found.append((kind, Stop(whole_second(episode.moment), mark, word)))
    found.sort(key=lambda pair: (pair[1].at, pair[0] == "change"))
    lines = [
        Entry(kind, _step(scene, stop.at), scene.time_text(stop.at), stop.mark, stop.detail) for kind, stop in found
    ]
    if passed := sum(stop.at <= scene.at for _kind, stop in found):
        lines[passed - 1] = replace(lines[passed - 1], is_current=True)
    return lines


def bar_of(scene: Scene, content: Content) -> Bar:
    """Return the bar that shows this content."""
    window = scene.window
    at = scene.at
    whole = window_around(LONGEST, at, scene.now)
    times = {"at": at, "start": window.start, "end": window.end, "first": scene.first, "now": scene.now}
    times |= {"all_start": whole.start, "all_end": whole.end}
    shown = max(whole.share(window.end) - whole.share(window.start), 0.004)
    if window.share(at) < EDGE:
        edge = "at-start"
    elif window.share(at) > 1 - EDGE:
        edge = "at-end"
    else:
        edge = ""
    return Bar(
        scene,
        content,
        figures={name: _second(time) for name, time in times.items()},
        places={
            "at": percent(window.share(at)),
            "edge": edge,
            "all_at": percent(min(whole.share(window.start), 1 - shown)),
            "all_width": percent(shown),
        },
        texts=_texts(scene, content.last),
        lengths=[
            Link(
                str(LENGTH_NAMES[length.name]),
                scene.page.url(at, window_around(length, at, scene.now, window.share(at))),
                length is window.length,
            )
            for length in LENGTHS
        ],
        columns={css: drawing.columns(content.counts, window, screen) for css, screen in SCREENS.items()},
        all_columns=drawing.columns(content.all_counts, whole, WIDE),
        gaps=drawing.without_data(content.gaps, window, scene),
        all_gaps=drawing.without_data(content.all_gaps, whole, scene),
        axis=drawing.axis(scene),
        shortcuts=[Link(text, scene.url(time)) for text, time in _shortcuts(scene) if time >= scene.first],
    )


def _texts(scene: Scene, last: Stop | None) -> dict[str, str]:
    fields = {"at_field": scene.at, "first_field": scene.first}
    days = {"day": scene.at, "start": scene.window.start, "end": scene.window.end, "first": scene.first}
    return {
        "time": scene.time_text(scene.at),
        "last": scene.time_text(last.at) if last else "",
        "zone": str(scene.zone),
        "address": scene.url(scene.at),
        **{name: scene.time_text(time, with_day=True) for name, time in days.items()},
        **{name: f"{time.astimezone(scene.zone):%Y-%m-%dT%H:%M:%S}" for name, time in fields.items()},
    }


def _shortcuts(scene: Scene) -> Iterator[tuple[str, datetime]]:
    local = scene.now.astimezone(scene.zone)
    friday = local.replace(hour=END_OF_WORK, minute=0, second=0) - timedelta(days=(local.weekday() - FRIDAY) % 7)
    yield _("1 hour ago"), scene.now - timedelta(hours=1)
    yield _("Yesterday at this time"), local - timedelta(days=1)
    yield _("Friday 17:00"), friday if friday < local else friday - timedelta(days=7)
    yield _("Beginning of the history"), scene.first


def _step(scene: Scene, at: datetime, text: str = "") -> Step:
    return Step(scene.url(at), _second(scene.possible(at)), text)


def _second(at: datetime) -> str:
    return str(int(at.timestamp()))
