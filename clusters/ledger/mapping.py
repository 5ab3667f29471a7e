"""Converts items to database rows and back, by the names of their fields.

Apps add their kinds with `register_kind`. The item's `id` is stored in the column `key`, enumerations by value, and
JSON columns through the codec. All other values are stored unchanged.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from collections.abc import Mapping as TMapping
from dataclasses import MISSING, dataclass, fields
from enum import Enum
from functools import cache, partial
from operator import attrgetter
from types import UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

from django.db import connection
from django.db.models import DateTimeField, JSONField, QuerySet

from clusters.domain import codec
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.observing.json_texts import json_texts
from clusters.domain.values.registries import Registration, Registry
from clusters.models import Observed
from clusters.models.query_internals import Prepared

Convert = Callable[[Any], Any]
ConvertColumn = Callable[[Iterable[Any]], Iterable[Any]]
Origin = TMapping[Key, str]


@dataclass(frozen=True, slots=True)
class Mapping:
    """How one kind is stored.

    `volatile` fields, such as progress, are not recorded in the history when only they change, and are written only
    when the first of them has changed. `has_history` says whether former values are kept.
    """

    item: type[Item]
    model: type[Observed]
    volatile: tuple[str, ...]
    has_history: bool
    columns: tuple[str, ...]
    stored: tuple[ConvertColumn | None, ...]
    read: tuple[Convert | None, ...]

    def rows(self, items: Sequence[Item]) -> Iterator[tuple[Any, ...]]:
        """Return the values of each item in the order of the columns, as they are stored."""
        # Column by column, which takes half the time.
        plain = (map(attrgetter("id" if column == "key" else column), items) for column in self.columns)
        pairs = zip(self.stored, plain, strict=True)
        return zip(*(convert(values) if convert else values for convert, values in pairs), strict=True)

    def items(self, rows: QuerySet[Any]) -> Iterator[Item]:
        """Return the rows as items. Reads tuples, not model instances, because there may be thousands."""
        # In chunks, so that not all rows are in memory twice, as tuples and as items.
        return self._items(rows.values_list(*self.columns).iterator(chunk_size=2000))

    def changed_items(self, cluster_id: int, since: int) -> Iterator[Item]:
        """Return the items of the cluster that were added or changed after this sequence number."""
        return self._items(_changed_rows(self.model, self.columns)(cluster_id, since))

    def _items(self, rows: Iterable[tuple[Any, ...]]) -> Iterator[Item]:
        read = self.read
        for values in rows:
            pairs = zip(read, values, strict=True)
            yield self.item(*[convert(value) if convert else value for convert, value in pairs])


@cache
def _changed_rows(model: type[Observed], columns: tuple[str, ...]) -> Prepared[Any]:
    present = model._default_manager.filter(gone=False)
    return Prepared(lambda cluster, since: present.filter(cluster_id=cluster, seq__gt=since).values_list(*columns))


_MAPPINGS: Registry[str, Mapping] = Registry()


def register_kind(
    item: type[Item], model: type[Observed], *, volatile: Sequence[str] = (), has_history: bool = True
) -> Registration:
    """Return the registration that stores items of this class in this model. The codec must know their parts."""
    return Registration(lambda: _MAPPINGS.register({item.kind: _mapping(item, model, volatile, has_history)}).install())


def _mapping(item: type[Item], model: type[Observed], volatile: Sequence[str], has_history: bool) -> Mapping:
    hints = get_type_hints(item)
    own = fields(item)  # type: ignore[arg-type]  # a protocol cannot say that its classes are dataclasses
    columns = tuple("key" if field.name == "id" else field.name for field in own)
    pairs = zip(own, columns, strict=True)
    converters = [_converters(hints[field.name], model, column, field.default) for field, column in pairs]
    stored, read = zip(*converters, strict=True)
    return Mapping(item, model, tuple(volatile), has_history, columns, stored, read)


def of(kind: str) -> Mapping:
    """Return the mapping of a kind. Raises KeyError if no app added it."""
    return _MAPPINGS[kind]


def is_observed(kind: str) -> bool:
    """Return whether objects of this kind are observed, unlike operations and events."""
    return kind in _MAPPINGS


def mappings() -> tuple[Mapping, ...]:
    """Return all mappings in the order in which they were added."""
    return tuple(_MAPPINGS.values())


def _converters(
    hint: Any, model: type[Observed], column: str, default: Any
) -> tuple[ConvertColumn | None, Convert | None]:
    """Return the functions that convert a column for storing, and a value after reading; None if it stays unchanged."""
    field = model._meta.get_field(column)
    if isinstance(field, JSONField):
        return _json_column, _json_reader(hint, default)
    if isinstance(field, DateTimeField):
        return _time_column, None
    if get_origin(hint) in (Union, UnionType):
        hint = next(part for part in get_args(hint) if part is not type(None))
        return (partial(map, _optional(attrgetter("_value_"))), _optional(hint)) if _is_enum(hint) else (None, None)
    return (partial(map, attrgetter("_value_")), hint) if _is_enum(hint) else (None, None)


def _optional(convert: Convert) -> Convert:
    return lambda value: None if value is None else convert(value)


def _json_column(values: Iterable[Any]) -> list[str | None]:
    return [None if text == "null" else text for text in json_texts(list(values))]


def _time_column(times: Iterable[Any]) -> Iterator[Any]:
    """`upsert` bypasses Django's models, which would convert times for the database."""
    return map(cache(connection.ops.adapt_datetimefield_value), times)


def _json_reader(hint: Any, default: Any) -> Convert:
    plain = MISSING if default is MISSING else codec.encode(default)
    return lambda data: default if data == plain else codec.decode_as(hint, data)


def _is_enum(hint: Any) -> bool:
    return isinstance(hint, type) and issubclass(hint, Enum)
