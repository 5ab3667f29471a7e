"""Turns the layout of a time bar into the values of its drawing. Lengths are texts, which no language formats."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta, tzinfo

from django.utils.dateformat import format as format_date
from django.utils.html import format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from clustermgr.history.presenters.timebar.gaps import Gap
from clusters.domain.times.moments import end_of
from clusters.domain.times.timebar import layout
from clusters.domain.times.timebar.counts import CHANGES, Tally, Weight
from clusters.domain.times.timebar.layout import PHONE, WIDE, BarSize, Episode, Side
from clusters.domain.times.timebar.windows import DAY, MINUTE, Window, separating, ticks, window_around
from clusters.presenters.moment_urls import Page

LANE_HEIGHT = 24
SCREENS = {"on-wide": WIDE, "on-phone": PHONE}


@dataclass(frozen=True, slots=True)
class Scene:
    """What all parts of one bar have in common."""

    page: Page
    window: Window
    at: datetime
    now: datetime
    first: datetime
    zone: tzinfo

    def url(self, at: datetime) -> str:
        """Return the URL of another moment, or of the nearest one that can be shown."""
        return self.page.url(self.possible(at), self.window)

    def possible(self, at: datetime) -> datetime:
        """Return the nearest moment that can be shown."""
        return max(self.first, min(at, self.now))

    def time_text(self, at: datetime, with_day: bool = False) -> str:
        """Return a time of the cluster; with the day if the bar is long, or the day is not that of the moment."""
        local = at.astimezone(self.zone)
        text = f"{local:%H:%M:%S}"
        if local.replace(fold=0).utcoffset() != local.replace(fold=1).utcoffset():
            text = f"{text} {local.tzname()}"
        if with_day or self.window.length.seconds > DAY or local.date() != self.at.astimezone(self.zone).date():
            return f"{format_date(local, 'j M')}, {text}"
        return text


@dataclass(frozen=True, slots=True)
class Mark:
    """An incident or operation in a lane, or several. Only the mark of several is a link; every name is one."""

    x: str
    width: str
    tone: str
    shape: str
    name: str
    title: str
    side: Side
    name_x: str
    href: str
    is_group: bool
    is_thin: bool


@dataclass(frozen=True, slots=True)
class Lane:
    """A lane with its marks by the class of the screen. `href` is where its label leads."""

    label: str
    marks: dict[str, list[Mark]]
    href: str = ""


def percent(share: float) -> str:
    """Return a share of the width of the bar as a length."""
    return f"{share * 100:.2f}%"


def lane(label: str, episodes: Sequence[Episode], scene: Scene, name_of_many: Callable[[int], str]) -> Lane:
    """Return a lane of incidents or operations."""
    marks = {}
    for css, screen in SCREENS.items():
        groups = layout.grouped(episodes, scene.window, screen)
        named = [replace(group, name=_name(group) or name_of_many(group.count)) for group in groups]
        places = layout.marks(named, scene.window, screen)
        marks[css] = [_mark(episode, place, scene, screen) for episode, place in zip(named, places, strict=True)]
    return Lane(label, marks)


def _name(group: Episode) -> str:
    return f"{group.name} (+{group.count - 1})" if group.name and group.count > 1 else group.name


def tone_and_shape(weight: Weight) -> tuple[str, str]:
    """Return how an incident or operation looks."""
    return (weight.name.lower(),) * 2 if weight else ("work", "moving")


def _mark(episode: Episode, place: layout.EpisodeMark, scene: Scene, screen: BarSize) -> Mark:
    times = {"name": episode.name, "begin": scene.time_text(episode.began), "end": scene.time_text(episode.ended)}
    is_open = episode.ended >= scene.now
    title = _("%(name)s, since %(begin)s") if is_open else _("%(name)s, from %(begin)s to %(end)s")
    is_least = (place.right - place.left) * screen.pixels <= layout.MIN_MARK + 0.5
    return Mark(
        percent(place.left),
        str(layout.MIN_MARK) if is_least else percent(place.right - place.left),
        *tone_and_shape(episode.weight),
        episode.name,
        title % times,
        place.side,
        percent(place.right if place.side is Side.RIGHT else place.left),
        _closer(episode, scene) if episode.count > 1 else scene.url(episode.moment),
        episode.count > 1,
        place.is_thin,
    )


def _closer(group: Episode, scene: Scene) -> str:
    """Return the URL of a bar that shows the members of a group apart."""
    at = scene.possible(group.began)
    length = separating(at, group.last_began, scene.window.length)
    return scene.page.url(at, window_around(length, at, scene.now, share=0.1))


def columns(counts: Iterable[Tally], window: Window, screen: BarSize) -> SafeString:
    """Draw the columns of the changes. A template would take too long for hundreds of them."""
    shapes = (
        (one.weight.name.lower(), percent(one.left), LANE_HEIGHT - one.height, percent(one.width * 0.8), one.height)
        for one in layout.columns((tally for tally in counts if tally.kind == CHANGES), window, screen)
    )
    return format_html_join("", '<rect class="{}" x="{}" y="{}" width="{}" height="{}"/>', shapes)


def without_data(gaps: Iterable[Gap], window: Window, scene: Scene) -> list[tuple[str, str]]:
    """Return the place and width of these gaps, of the time before the history, and of the future."""
    periods = [(window.start, scene.first), *((gap.began, gap.ended) for gap in gaps), (end_of(scene.now), window.end)]
    shares = ((window.share(began), window.share(ended)) for began, ended in periods)
    return [(percent(left), percent(right - left)) for left, right in shares if left < right]


def axis(scene: Scene) -> list[tuple[str, str]]:
    """Return the place and the text of each label of the axis."""
    every = scene.window.length.label_every
    if every >= DAY:
        pattern = "j M"
    elif every >= MINUTE:
        pattern = "H:i"
    else:
        pattern = "H:i:s"
    last = scene.window.end - timedelta(seconds=scene.window.length.seconds / 30)  # a later label would be cut off
    found = (at for at in ticks(scene.window, scene.zone) if at <= last)
    return [(percent(scene.window.share(at)), format_date(at, pattern)) for at in found]
