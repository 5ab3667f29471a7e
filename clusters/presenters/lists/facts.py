"""Facts, notes, meters and tables, which most tabs consist of."""

from dataclasses import dataclass
from datetime import datetime

from clusters.presenters.lists.definition import Cell
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class StateLink:
    """A state with a link."""

    mark: StateMark
    href: str


@dataclass(frozen=True, slots=True)
class Meter:
    """A bar in percent: used, added and leaving. Above the limit it changes colour."""

    label: str
    text: str
    used: int
    added: int = 0
    leaving: int = 0

    @property
    def total(self) -> int:
        return min(100, self.used + self.added)

    @property
    def over(self) -> bool:
        return self.used + self.added > 90


@dataclass(frozen=True, slots=True)
class Fact:
    """A label with a text or a time; `hint` follows in a lighter colour. A `long` text is placed under its label."""

    label: str
    text: str = ""
    href: str = ""
    at: datetime | None = None
    show: str = "both"
    mark: StateMark | None = None
    hint: str = ""
    long: bool = False
    meter: Meter | None = None
    slug: str = ""  # the time leads to its moment in this cluster
    has_lines: bool = False  # the text keeps its line breaks


@dataclass(frozen=True, slots=True)
class Note:
    """A message at the top of a tab, in tone "warn", "crit" or "". `action_href` is the URL of a useful action, or
    of a page if `opens_page`. With `posts`, the click requests the action without a dialog."""

    title: str
    text: str
    tone: str = ""
    action_href: str = ""
    action_label: str = ""
    opens_page: bool = False
    posts: bool = False


@dataclass(frozen=True, slots=True)
class Facts:
    """The content of `clusters/details/_facts.html`: notes, two columns of facts, and meters."""

    columns: tuple[tuple[Fact, ...], ...]
    notes: tuple[Note, ...] = ()
    meters: tuple[Meter, ...] = ()


@dataclass(frozen=True, slots=True)
class TableRow:
    """A row of a table. `href` makes the first cell a link; `menu_href` is the URL of its context menu."""

    cells: tuple[Cell, ...]
    href: str = ""
    menu_href: str = ""


@dataclass(frozen=True, slots=True)
class FactTable:
    """The content of `clusters/details/_table.html`."""

    label: str
    heads: tuple[str, ...]
    rows: tuple[TableRow, ...]
    empty: str = ""
    more: str = ""
    more_href: str = ""


def percent(part: int, whole: int) -> int:
    """Return the share in whole percent; 0 if `whole` is 0."""
    return round(100 * part / whole) if whole else 0
