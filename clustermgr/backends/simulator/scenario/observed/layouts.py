"""Layouts say which words a line has, and what each is if the line leaves it out.

Writer and reader use the same layouts, so a line that is written without its usual values is read with them again.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import MISSING, dataclass, field, fields
from datetime import datetime
from functools import cached_property
from operator import attrgetter, itemgetter
from typing import Any, get_type_hints

from clustermgr.backends.simulator.scenario.observed.names import Names
from clustermgr.backends.simulator.scenario.observed.notations import Notation, of_type
from clusters.domain.items import Disk, Item
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.domain.values.item_copies import made
from clusters.domain.versions.profiles import Profile

Values = dict[str, Any]
"""By word. An indented line also has the values of the line above, as "parent"."""


@dataclass
class Scene:
    """The cluster that is written or read. While it is read, `state` has the objects of the earlier layouts."""

    state: State
    at: datetime
    profile: Profile
    names: Names = field(default_factory=Names)
    repeated: dict[Any, Any] = field(default_factory=dict)  # parts that many machines have, and their lines
    pairs: dict[Any, str] = field(default_factory=dict)  # the written name=value, by verb, word and value

    @cached_property
    def first_volume(self) -> str:
        """The id of the first shared volume, or "". Only layouts after that of volumes can use it."""
        return next((disk.id for disk in self.state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME), "")


Usual = Callable[[Values, Scene], Any]


class Shape:
    """The fields of one class as words. `words` renames fields, and `without` are those that a set-up does not have."""

    def __init__(
        self,
        item: Any,
        words: Mapping[str, str] | None = None,
        notations: Mapping[str, Notation] | None = None,
        without: Collection[str] = (),
    ) -> None:
        self.item = item
        kept = [part for part in fields(item) if part.name not in without]
        self._fields = {(words or {}).get(part.name, part.name): part.name for part in kept}
        self._notations = notations or {}
        self._read = attrgetter(*self._fields.values())
        self._left_out = {part.name: part.default for part in fields(item) if part.name in without}
        self._values_of = itemgetter(*self._fields)
        order = [*self._fields.values(), *self._left_out]
        self._in_order = itemgetter(*(order.index(part.name) for part in fields(item)))
        pairs = zip(self._fields, kept, strict=True)
        self.defaults = {word: part.default for word, part in pairs if part.default is not MISSING}

    def notations(self, skipped: Collection[str]) -> dict[str, Notation]:
        """Return how each word is written: as given, or by the type of its field."""
        hints = get_type_hints(self.item)
        return {
            word: self._notations.get(word) or of_type(hints[name], name.endswith("_mb"))
            for word, name in self._fields.items()
            if word not in skipped
        }

    def values(self, item: object) -> Values:
        return dict(zip(self._fields, self._read(item), strict=True))

    def make(self, values: Values, **others: Any) -> Any:
        """Return the object. `others` are values for fields that a set-up does not have."""
        return made(self.item, self._in_order((*self._values_of(values), *(self._left_out | others).values())))


@dataclass(frozen=True, slots=True)
class LayoutPart:
    """Indented lines, whose objects are the value of `word`. Without such lines, the objects are `usual`."""

    word: str
    layout: VerbLayout
    usual: Usual = lambda values, scene: ()


class VerbLayout:
    """One verb. `usual` has constants, functions that may use the words before them, and `...` for required words.

    `title` is the word after the verb. `always` are written first, also with their usual value, and `implied` never.
    `select` returns the values of the objects to write, and `build` the objects of a line. Under its `kinds`,
    other lines refer to the object.
    """

    def __init__(
        self,
        verb: str,
        *shapes: Shape,
        usual: Mapping[str, Any] | None = None,
        extra: Mapping[str, Notation] | None = None,
        title: str = "name",
        always: Iterable[str] = (),
        implied: Collection[str] = (),
        parts: Iterable[LayoutPart] = (),
        select: Callable[[Scene], Iterable[Values]] | None = None,
        build: Callable[[Values, Scene], Iterable[Item]] | None = None,
        kinds: Iterable[str] | None = None,
    ) -> None:
        self.verb = verb
        self.shape = shapes[0]
        self.title = title
        self.always = tuple(always)
        self.parts = tuple(parts)
        self.select = select or (lambda scene: map(self.shape.values, scene.state.all(self.shape.item)))
        self.build = build or (lambda values, scene: [self.shape.make(values)])
        self.kinds = tuple(kinds) if kinds is not None else (getattr(self.shape.item, "kind", ""),)
        skipped = {*implied, *(part.word for part in self.parts)}
        self.notations = {word: how for shape in shapes for word, how in shape.notations(skipped).items()}
        self.notations |= extra or {}
        # Ids are long and seldom of interest, so they are last.
        others = (word for word in self.notations if word not in {title, *self.always})
        ordered = sorted(others, key=lambda word: word in ("id", "uuid"))
        given: dict[str, Any] = {"id": same_as("name")} if "id" in self.notations and title == "name" else {}
        given |= usual or {}
        self.derived: dict[str, Usual] = {word: value for word, value in given.items() if callable(value)}
        defaults = {word: value for shape in shapes for word, value in shape.defaults.items()} | given
        self.constants = {word: value for word, value in defaults.items() if not (callable(value) or value is ...)}
        self.optional = tuple(ordered)
        self.expected = {word: self.constants.get(word, ...) for word in ordered}
        self.required = [word for word in self.notations if word not in {title, *self.constants, *self.derived}]


def same_as(word: str) -> Usual:
    """Return that the usual value is that of another word."""
    return lambda values, scene: values[word]


def of_parent(word: str) -> Usual:
    """Return that the usual value is that of the line above."""
    return lambda values, scene: values["parent"][word]
