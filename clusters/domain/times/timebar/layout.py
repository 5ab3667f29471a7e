"""Where the columns, marks and names of the time bar are.

The server does not know how wide the bar is. Places are therefore shares of its width, and distances in pixels apply
to a usual screen and to a phone.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from math import log2

from clusters.domain.times.timebar.counts import Tally, Weight
from clusters.domain.times.timebar.windows import Window

MIN_HEIGHT = 4
MAX_HEIGHT = 22
MIN_MARK = 6
MIN_DISTANCE = 24
# pixels; around a name are its shape and some space.
LETTER = 6.5
AROUND_NAME = 30
LAST_FIFTH = 0.8


@dataclass(frozen=True, slots=True)
class BarSize:
    """The width of the bar in pixels, and how many columns become one."""

    pixels: int
    joined: int


WIDE = BarSize(1200, 1)
PHONE = BarSize(360, 3)


@dataclass(frozen=True, slots=True)
class Column:
    """The changes of one period."""

    left: float
    width: float
    height: int
    weight: Weight


def height(count: int, highest: int) -> int:
    """Return the height of a column. It is logarithmic, so that thousands of changes do not flatten a single one."""
    return max(MIN_HEIGHT, round(MAX_HEIGHT * log2(1 + count) / log2(1 + highest)))


def columns(counts: Iterable[Tally], window: Window, screen: BarSize) -> list[Column]:
    """Return the columns that have changes, from left to right."""
    slots = window.slots
    joined: dict[int, Tally] = {}
    for tally in counts:
        if tally.slot in slots:
            place = (tally.slot - slots.start) // screen.joined
            joined[place] = joined[place].plus(tally) if place in joined else tally
    highest = max((tally.count for tally in joined.values()), default=1)
    width = screen.joined / len(slots)
    return [
        Column(place * width, width, height(tally.count, highest), tally.weight)
        for place, tally in sorted(joined.items())
    ]


@dataclass(frozen=True, slots=True)
class Episode:
    """An incident or operation, or `count` of them. `last_began` is the beginning of the last one."""

    began: datetime
    ended: datetime
    last_began: datetime
    weight: Weight
    name: str = ""
    count: int = 1
    seen: datetime | None = None

    @property
    def moment(self) -> datetime:
        """When pages show it first. A node is declared down some seconds after its last heartbeat."""
        return max(self.began, self.seen or self.began)


def grouped(episodes: Iterable[Episode], window: Window, screen: BarSize) -> list[Episode]:
    """Return the episodes of the window from left to right. Those that begin close to each other become one.

    A group has a name only if one member is worse than all others.
    """
    groups: list[Episode] = []
    shown = (episode for episode in episodes if episode.began < window.end and episode.ended >= window.start)
    for episode in sorted(shown, key=lambda episode: episode.began):
        last = groups[-1] if groups else None
        if last and (window.share(episode.began) - window.share(last.began)) * screen.pixels < MIN_DISTANCE:
            groups[-1] = replace(
                last,
                ended=max(last.ended, episode.ended),
                last_began=max(last.last_began, episode.last_began),
                weight=max(last.weight, episode.weight),
                name="" if last.weight == episode.weight else max(last, episode, key=lambda one: one.weight).name,
                count=last.count + episode.count,
            )
        else:
            groups.append(episode)
    return groups


class Side(StrEnum):
    """Where the name of a mark is."""

    INSIDE = "inside"
    RIGHT = "right"
    LEFT = "left"
    NOWHERE = ""


@dataclass(frozen=True, slots=True)
class EpisodeMark:
    """The place of an episode. One that begins during a worse one `is_thin`, and leaves that its colour and name."""

    left: float
    right: float
    side: Side
    is_thin: bool = False


def marks(episodes: Sequence[Episode], window: Window, screen: BarSize) -> list[EpisodeMark]:
    """Return the place of each episode and of its name. The episodes are those of `grouped`, with names."""
    least = MIN_MARK / screen.pixels
    lefts = [min(window.share(episode.began), 1 - least) for episode in episodes]
    thin = [any(_covers(other, episode) for other in episodes) for episode in episodes]
    limits = [left for left, is_thin in zip(lefts, thin, strict=True) if not is_thin]
    following = iter(limits[1:])
    found = []
    taken = 0.0
    for episode, left, is_thin in zip(episodes, lefts, thin, strict=True):
        right = max(window.share(episode.ended), left + least)
        if is_thin:
            found.append(EpisodeMark(left, right, Side.NOWHERE, is_thin))
            continue
        limit = next(following, 1.0)
        room = (len(episode.name) * LETTER + AROUND_NAME) / screen.pixels
        if left + room <= min(right, limit):
            side = Side.INSIDE
            end = left + room
        elif left < LAST_FIFTH and right + room <= limit:
            side = Side.RIGHT
            end = right + room
        else:
            side = Side.LEFT if limit >= LAST_FIFTH and left - room >= taken else Side.NOWHERE
            end = min(right, limit)
        found.append(EpisodeMark(left, right, side))
        taken = end
    return found


def _covers(worse: Episode, episode: Episode) -> bool:
    return worse.weight > episode.weight and worse.began <= episode.began < worse.ended
