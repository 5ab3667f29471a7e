"""Places incidents and drains on a time axis, so that neither their symbols nor their labels overlap.

Places and widths are in percent of the axis.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from clusters.presenters.dashboard.activity import Activity

SYMBOL_WIDTH = 5
LETTER_WIDTH = 1.45


@dataclass(frozen=True, slots=True)
class Flag:
    """Entries that are close together, the most important first. `side` is that of the label; "" if it has no room."""

    entries: tuple[Activity, ...]
    place: float
    width: float
    side: str = ""

    @property
    def first(self) -> Activity:
        return self.entries[0]

    @property
    def label(self) -> str:
        title = self.first.title
        return f"{title} +{len(self.entries) - 1}" if len(self.entries) > 1 else title


def place_flags(entries: Iterable[Activity], start: datetime, end: datetime) -> tuple[Flag, ...]:
    """Return the flags of what began in this time, the oldest first."""

    def place(at: datetime) -> float:
        return round(min(100.0, 100 * ((at - start) / (end - start))), 1)

    flags: list[Flag] = []
    for entry in sorted((entry for entry in entries if entry.at >= start), key=_importance, reverse=True):
        at = place(entry.at)
        near = next((index for index, flag in enumerate(flags) if abs(flag.place - at) < SYMBOL_WIDTH), None)
        if near is None:
            flags.append(Flag((entry,), at, max(0.0, place(entry.until or entry.at) - at)))
        else:
            flags[near] = replace(flags[near], entries=(*flags[near].entries, entry))
    return tuple(sorted(_labelled(flags), key=lambda flag: flag.place))


def _importance(entry: Activity) -> tuple[bool, bool, bool, datetime]:
    return bool(entry.tone), entry.symbol in ("s-crit", "s-power"), entry.is_worst, entry.at


def _labelled(flags: Sequence[Flag]) -> list[Flag]:
    """Give each flag in turn a side on which its label has room."""
    taken = [(flag.place - SYMBOL_WIDTH / 2, flag.place + SYMBOL_WIDTH / 2) for flag in flags]
    found = list(flags)
    for index, flag in enumerate(flags):
        (left, right), width = taken[index], len(flag.label) * LETTER_WIDTH
        for side, begin, end in (("before", left - width, left), ("after", right, right + width)):
            if begin >= 0 and end <= 100 and all(end <= low or begin >= high for low, high in taken):
                taken.append((begin, end))
                found[index] = replace(flag, side=side)
                break
        if flag.first.tone and not found[index].side:
            break  # the label of something less important would seem to be the news
    return found
