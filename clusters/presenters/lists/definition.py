"""What a list consists of: columns, quick filters and texts. `kinds` has the lists themselves."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import datetime
from operator import attrgetter
from typing import Any

from django.utils.functional import Promise

from clusters.presenters.words.names import Names
from clusters.presenters.words.states import StateMark

STATE = "shown state"
"""In the order of a column: the state by its displayed text, which for a node is more than one field."""


@dataclass(frozen=True, slots=True)
class Cell:
    """One cell of a list or table; `css` names its column where the width matters."""

    text: str = ""
    css: str = ""
    icon: str = ""
    mark: StateMark | None = None
    at: datetime | None = None
    show: str = "clock"  # "wall" if the time is by the console's clock, not by the cluster's
    processors: str = ""  # the id of a node whose processor use the page requests
    slug: str = ""  # in tables: the time leads to its moment in this cluster
    href: str = ""  # this and the following only in rows of lists
    title: str = ""
    percent: int | None = None  # of a bar in `tone`
    tone: str = ""
    shows_use: bool = False  # the page fills in the processor use of the row's machine
    since: datetime | None = None  # the page counts the time since then


@dataclass(frozen=True, slots=True)
class Width:
    """The room of a column, as a track of a CSS grid. `static/clusters/css/lists/columns.css` is made from these."""

    track: str
    _: KW_ONLY
    dutch: str = ""  # if the Dutch texts need another one
    default_above: int = 0  # in a narrower window, the user has to switch it on; in pixels
    dutch_default_above: int = 0
    is_optional: bool = False  # the user has to switch it on in every window


BESIDE_PANES = 1700
"""Up to this width of the window, the tree and the actions leave no room for columns that the details also show."""
ANY_WIDTH = Width("minmax(100px, 1fr)")


@dataclass(frozen=True, slots=True)
class Column:
    """A column with the function that makes its cells.

    `content` gets the object and the names of nodes, and returns a text, a state, or a whole Cell. `order` names the
    fields to sort by, with "-" for descending; without it, users cannot sort by the column. `fields` names all fields
    that the cell depends on, if many objects have the same values there: such a cell is computed only once.

    With `of_extras`, the functions get the value from `extras` instead of the object. Such a column is sorted by
    `rank`, which returns None for an unknown value, or by its readings. Its `order` is then only "+" or "-".
    With `prefers_extra`, an extra is the mark that replaces that of its object."""

    name: str
    label: Promise
    content: Callable[[Any, Names], str | StateMark | Cell]
    order: tuple[str, ...] = ()
    css: str = ""
    fields: tuple[str, ...] = ()
    is_measured: bool = False  # its figures are readings, which rows do not contain
    of_extras: bool = False
    prefers_extra: bool = False
    rank: Callable[[Any, Names], Any] | None = None
    part_of: str = ""  # the column of released versions that it was split from
    width: Width = ANY_WIDTH  # tables in details do not use it

    def cell(self, item: Any, names: Names) -> Cell:
        """Return the cell of this object."""
        content = "" if item is None else self.content(item, names)
        if isinstance(content, str):
            return Cell(content, self.css)
        return Cell(css=self.css, mark=content) if isinstance(content, StateMark) else content

    def cells(self, items: Sequence[Any], names: Names) -> list[Cell]:
        """Return the cell of each object. Those with the same values in `fields` share one."""
        if not self.fields or not all(items):
            return [self.cell(item, names) for item in items]
        values = list(map(attrgetter(*self.fields), items))
        examples = dict(zip(values, items, strict=True))
        cells = {value: self.cell(item, names) for value, item in examples.items()}
        return [cells[value] for value in values]


@dataclass(frozen=True, slots=True)
class Chip:
    """A quick filter, hidden while it matches nothing. `label` contains the count.

    It shows the objects that have one of `values` in `field`; without `values`, those that have anything there."""

    name: str
    label: Promise
    field: str
    values: tuple[int | str, ...]
    shape: str
    tone: str

    def shows(self, item: object) -> bool:
        """Return whether the filter shows this object."""
        value = getattr(item, self.field)
        return value in self.values if self.values else bool(value)

    def count(self, items: Iterable[object]) -> int:
        """Return how many of these objects the filter shows."""
        values = map(attrgetter(self.field), items)
        return sum(map(self.values.__contains__ if self.values else bool, values))


def _name(item: Any, names: Names) -> str:
    name: str = item.name
    return name


@dataclass(frozen=True, slots=True)
class ListKind:
    """All that lists of one kind of objects have in common."""

    title: Promise
    page: str  # name of its URL
    columns: tuple[Column, ...]
    sort: str  # column that it is sorted by at first
    search: tuple[str, ...]  # fields that the filter searches
    searched: Promise  # says the same to users
    empty: tuple[Promise, Promise]  # title and text of a list without objects
    is_calm: Callable[[Any], bool]  # whether the row is displayed without emphasis
    chips: tuple[Chip, ...] = ()
    combines_chips: bool = False  # whether several quick filters can be selected together
    key: str = "id"  # field that identifies a row
    name: Callable[[Any, Names], str] = _name
    file_columns: tuple[Column, ...] = ()  # of CSV files, if those are not the columns of the page
