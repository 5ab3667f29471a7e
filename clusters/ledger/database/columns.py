"""The objects of one kind as columns, from which thousands of items are made in a few milliseconds.

Most objects have the same values in most fields, so each different value is stored and decoded once. A cell contains a
text, whole number or truth value as it is, and every other value as JSON text.
"""

import json
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, ValuesView
from dataclasses import MISSING, dataclass, fields, make_dataclass
from functools import cache, cached_property, lru_cache, partial
from itertools import compress, repeat
from typing import Any, get_type_hints

from clusters.domain import codec
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.state import SearchableItems
from clusters.ledger import mapping

Columns = dict[str, list[Any]]
"""The cells by the name of their field."""
Changed = Mapping[str, str | None]
"""By id: the JSON text of the object after its last change, or None if it was deleted."""

MAX_CELLS = 20_000  # decoded cells that are kept, because most are the same at the next moment
_PLAIN = (str, int, bool, str | None, int | None, bool | None)


@dataclass(frozen=True, slots=True)
class Field:
    """`default` is stored data, for the changes of versions without this field. `read` is None for plain cells."""

    name: str
    default: codec.Json
    read: Callable[[str], Any] | None


@cache
def fields_of(kind: str) -> tuple[Field, ...]:
    """Return the fields of a kind of object."""
    item: Any = mapping.of(kind).item
    hints = get_type_hints(item)
    found = []
    for field in fields(item):
        default = field.default if field.default_factory is MISSING else field.default_factory()
        hint = hints[field.name]
        read: Callable[[Any], Any] | None
        if hint in _PLAIN:
            read = None
        elif hint == tuple[str, ...]:
            read = _read_texts
        else:
            read = partial(_read, hint)
        found.append(Field(field.name, None if default is MISSING else codec.encode(default), read))
    return tuple(found)


@lru_cache(maxsize=MAX_CELLS)
def _read(hint: Any, cell: str) -> Any:
    return codec.decode_as(hint, json.loads(cell))


@lru_cache(maxsize=MAX_CELLS)
def _read_texts(cell: str) -> tuple[str, ...]:
    return tuple(json.loads(cell))


@lru_cache(maxsize=MAX_CELLS)
def _written(text: str) -> str:
    return json.dumps(text)


def pack(columns: Columns) -> bytes:
    """Return the columns as they are stored: the different cells of each, and which of them each object has."""
    packed = {}
    for name, cells in columns.items():
        places = {cell: place for place, cell in enumerate(dict.fromkeys(cells))}
        packed[name] = [list(places), list(map(places.get, cells)) if 1 < len(places) < len(cells) else None]
    return zlib.compress(json.dumps(packed, separators=(",", ":")).encode(), 3)


def unpack(kind: str, body: bytes, changed: Changed) -> Columns:
    """Return the columns from the result of `pack` (empty: no objects), after these changes."""
    columns = _StoredColumns(kind, body, changed)
    return {field.name: columns[field.name] for field in fields_of(kind)}


class _StoredColumns(Columns):
    """Each column is unpacked when it is first used."""

    def __init__(self, kind: str, body: bytes, changed: Changed) -> None:
        self._fields = {field.name: field for field in fields_of(kind)}
        self._text = zlib.decompress(body).decode() if body else ""
        self._changed = changed
        self._decoded: dict[str, list[Any]] = {}

    def __missing__(self, name: str) -> list[Any]:
        cells, places = self._packed(name)
        if places:
            cells = list(map(cells.__getitem__, places))
        elif len(cells) != len(self._ids):
            cells = cells * len(self._ids)
        if self._changed:
            cells = [*compress(cells, self._is_kept), *_cells(self._fields[name], self._rows)]
        self[name] = cells
        return cells

    def cell(self, name: str, place: int) -> Any:
        """Return one cell, without unpacking its column."""
        if name in self:
            return self[name][place]
        if place >= len(self._kept):
            return _cells(self._fields[name], [self._rows[place - len(self._kept)]])[0]
        (cells, places), stored = self._packed(name), self._kept[place]
        if places:
            return cells[places[stored]]
        return cells[stored if len(cells) > 1 else 0]

    def _packed(self, name: str) -> tuple[list[Any], list[int] | None]:
        if not self._text:
            return [], None
        if name not in self._decoded:
            # Quotation marks within cells are escaped, so this finds only the name of a column.
            start = self._text.index(f'"{name}":[[') + len(f'"{name}":')
            self._decoded[name] = json.JSONDecoder().raw_decode(self._text, start)[0]
        cells, places = self._decoded[name]
        return cells, places

    @property
    def _ids(self) -> list[str]:
        return self._packed("id")[0]

    @cached_property
    def _kept(self) -> Sequence[int]:
        """The stored places of the objects that did not change."""
        places = range(len(self._ids))
        return list(compress(places, self._is_kept)) if self._changed else places

    @cached_property
    def _is_kept(self) -> list[bool]:
        return [identity not in self._changed for identity in self._ids]

    @cached_property
    def _rows(self) -> list[dict[str, codec.Json]]:
        texts = (text for text in self._changed.values() if text is not None)
        return list(map(_present_form, json.loads(f"[{','.join(texts)}]")))


def _present_form(row: dict[str, codec.Json]) -> dict[str, codec.Json]:
    upcast = codec.UPCASTS.get(row["$"])
    return upcast(row) if upcast else row


def _cells(field: Field, rows: Sequence[dict[str, codec.Json]]) -> list[Any]:
    name = field.name
    default = field.default
    values = [row.get(name, default) for row in rows]
    if field.read is None:
        return values
    usual = json.dumps(default)
    cells = []
    for value in values:
        if value == default:
            cells.append(usual)
        elif isinstance(value, str):
            cells.append(_written(value))
        else:
            cells.append(json.dumps(value))
    return cells


class StoredItems(SearchableItems):
    """The objects of one kind. They are made when they are first used, because most pages show few kinds, and only
    one virtual machine."""

    def __init__(self, kind: str, body: bytes, changed: Changed) -> None:
        self._kind = kind
        self._body = body
        self._changed = changed
        self._made: dict[int, Item] = {}

    def __getitem__(self, key: Key) -> Item:
        return self._at(self._places[key.id])

    def __contains__(self, key: object) -> bool:
        return isinstance(key, Key) and key.kind == self._kind and key.id in self._places

    def __iter__(self) -> Iterator[Key]:
        return map(Key, repeat(self._kind), self._columns["id"])

    def __len__(self) -> int:
        return len(self._columns["id"])

    def values(self) -> ValuesView[Item]:
        """Return all objects. This is much faster than asking for each."""
        return self._by_id.values()

    def items(self) -> Any:
        """Return all objects with their keys."""
        return self._by_key.items()

    def where(self, field: str, value: str) -> Iterable[Item]:
        """Return the objects that have this text in the field, which has plain cells."""
        return [self._at(place) for place, cell in enumerate(self._columns[field]) if cell == value]

    def having(self, field: str) -> Iterable[Item]:
        """Return the objects in which the field, whose cells are JSON text, is not None."""
        places = [place for place, cell in enumerate(self._columns[field]) if cell != "null"]
        return map(self._all.__getitem__ if len(places) > len(self) // 4 else self._at, places)

    def _at(self, place: int) -> Item:
        if place not in self._made:
            if "_all" in vars(self):
                return self._all[place]
            cells = ((field.read, self._columns.cell(field.name, place)) for field in fields_of(self._kind))
            self._made[place] = mapping.of(self._kind).item(*(read(cell) if read else cell for read, cell in cells))
        return self._made[place]

    @cached_property
    def _columns(self) -> _StoredColumns:
        return _StoredColumns(self._kind, self._body, self._changed)

    @cached_property
    def _places(self) -> dict[str, int]:
        return dict(zip(self._columns["id"], range(len(self)), strict=True))

    @cached_property
    def _by_key(self) -> dict[Key, Item]:
        return dict(zip(self, self.values(), strict=True))

    @cached_property
    def _by_id(self) -> dict[str, Item]:
        return dict(zip(self._columns["id"], self._all, strict=True))

    @cached_property
    def _all(self) -> list[Item]:
        item = mapping.of(self._kind).item
        made = list(map(_unfrozen(item), *map(self._values, fields_of(self._kind)), strict=False))
        for one in made:
            one.__class__ = item
        return made

    def _values(self, field: Field) -> Iterable[Any]:
        cells = self._columns[field.name]
        if field.read is None or not cells:
            return cells
        if cells.count(cells[0]) == len(cells):
            return repeat(field.read(cells[0]), len(cells))
        return map({cell: field.read(cell) for cell in set(cells)}.get, cells)


@cache
def _unfrozen(item: Any) -> Any:
    """Return a class with the same slots that is not frozen. Its constructor is ten times as fast."""
    return make_dataclass(item.__name__, [field.name for field in fields(item)], bases=item.__bases__, slots=True)
