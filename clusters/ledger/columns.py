"""The objects of one kind as columns, from which thousands of items are made in a few milliseconds.

Most objects have the same values in most fields, so each different value is stored and decoded once. A cell contains a
text, whole number or truth value as it is, and every other value as JSON text.
"""

import json
import zlib
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence, ValuesView
from dataclasses import MISSING, dataclass, fields
from functools import cache, cached_property, lru_cache, partial
from itertools import compress, repeat
from typing import Any, get_type_hints

from clusters.domain import codec
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.legible import Named, legible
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
    hints, found = get_type_hints(item), []
    for field in fields(item):
        default = field.default if field.default_factory is MISSING else field.default_factory()
        hint = hints[field.name]
        read = None if hint in _PLAIN else _read_texts if hint == tuple[str, ...] else partial(_read, hint)
        found.append(Field(field.name, None if default is MISSING else codec.encode(default), read))
    return tuple(found)


@lru_cache(maxsize=MAX_CELLS)
def _read(hint: Any, cell: str) -> Any:
    return codec.decode_as(hint, json.loads(cell))


@lru_cache(maxsize=MAX_CELLS)
def _read_texts(cell: str) -> tuple[str, ...]:
    return tuple(json.loads(cell))


def pack(columns: Columns) -> bytes:
    """Return the columns as they are stored: the different cells of each, and which of them each object has."""
    packed = {}
    for name, cells in columns.items():
        places = {cell: place for place, cell in enumerate(dict.fromkeys(cells))}
        packed[name] = [list(places), list(map(places.get, cells)) if 1 < len(places) < len(cells) else None]
    return zlib.compress(json.dumps(packed, separators=(",", ":")).encode(), 3)


def unpack(kind: str, body: bytes, changed: Changed) -> Columns:
    """Return the columns from the result of `pack` (empty: no objects), after these changes."""
    packed = json.loads(zlib.decompress(body)) if body else {field.name: [[], None] for field in fields_of(kind)}
    count = len(packed["id"][0])
    columns: Columns = {
        name: list(map(cells.__getitem__, places)) if places else cells if len(cells) == count else cells * count
        for name, (cells, places) in packed.items()
    }
    if not changed:
        return columns
    is_kept = [identity not in changed for identity in columns["id"]]
    rows = [_present_form(json.loads(text)) for text in changed.values() if text is not None]
    return {field.name: [*compress(columns[field.name], is_kept), *_cells(field, rows)] for field in fields_of(kind)}


def _present_form(row: dict[str, codec.Json]) -> dict[str, codec.Json]:
    upcast = codec.UPCASTS.get(row["$"])
    return upcast(row) if upcast else row


def _cells(field: Field, rows: Sequence[dict[str, codec.Json]]) -> list[Any]:
    name, default = field.name, field.default
    values = [row.get(name, default) for row in rows]
    if field.read is None:
        return values
    usual = json.dumps(default)
    return [usual if value == default else json.dumps(value) for value in values]


class StoredItems(Mapping[Key, Item]):
    """The objects of one kind. They are made when they are first used, because most pages show few kinds, and only
    one virtual machine."""

    def __init__(self, kind: str, body: bytes, changed: Changed) -> None:
        self._kind, self._body, self._changed = kind, body, changed
        self._made: dict[str, Item] = {}

    def __getitem__(self, key: Key) -> Item:
        if key.id not in self._made:
            place = self._places[key.id]
            if "_all" in vars(self):
                return self._all[key.id]
            cells = ((field.read, self._columns[field.name][place]) for field in fields_of(self._kind))
            self._made[key.id] = mapping.of(self._kind).item(*(read(cell) if read else cell for read, cell in cells))
        return self._made[key.id]

    def __contains__(self, key: object) -> bool:
        return isinstance(key, Key) and key.kind == self._kind and key.id in self._places

    def __iter__(self) -> Iterator[Key]:
        return map(Key, repeat(self._kind), self._columns["id"])

    def __len__(self) -> int:
        return len(self._columns["id"])

    def values(self) -> ValuesView[Item]:
        """Return all objects. This is much faster than asking for each."""
        return self._all.values()

    def items(self) -> Any:
        """Return all objects with their keys."""
        return self._by_key.items()

    def having(self, name: str) -> Mapping[Key, Item]:
        """Return the objects in which this field, whose cells are JSON text, is not None."""
        ids = compress(self._columns["id"], map("null".__ne__, self._columns[name]))
        keys = [Key(self._kind, identity) for identity in ids]
        return self if len(keys) > len(self) // 4 else {key: self[key] for key in keys}

    @cached_property
    def _columns(self) -> Columns:
        return unpack(self._kind, self._body, self._changed)

    @cached_property
    def _places(self) -> dict[str, int]:
        return {identity: place for place, identity in enumerate(self._columns["id"])}

    @cached_property
    def _by_key(self) -> dict[Key, Item]:
        return dict(zip(self, self.values(), strict=True))

    @cached_property
    def _all(self) -> dict[str, Item]:
        item = mapping.of(self._kind).item
        made = list(map(object.__new__, repeat(item, len(self))))
        # Field by field, which is five times as fast as the constructor of a frozen class.
        for field in fields_of(self._kind):
            cells: Any = self._columns[field.name]
            if field.read:
                cells = map({cell: field.read(cell) for cell in set(cells)}.get, cells)
            elif field.name == "name" and issubclass(item, Named):
                cells = map(legible, cells)
            deque(map(getattr(item, field.name).__set__, made, cells), maxlen=0)
        return dict(zip(self._columns["id"], made, strict=True))
