"""Returns changed copies of items.

`dataclasses.replace` does the same, but takes more than twice as long, and a forecast needs thousands of copies.
"""

from collections.abc import Callable, Mapping
from dataclasses import fields
from functools import cache
from operator import attrgetter
from typing import Any, TypeVar

from clusters.domain.legible import Named

T = TypeVar("T")

Getter = Callable[[Any], tuple[Any, ...]]
Setter = Callable[[Any, Any], None]


def changed(item: T, **values: Any) -> T:
    """Return a copy of an item with other values for some fields. Raises KeyError for an unknown field."""
    kind: type = type(item)
    values_of, setters = _access(kind)
    copy: T = object.__new__(kind)
    for setter, value in zip(setters.values(), values_of(item), strict=True):
        setter(copy, value)
    for name, value in values.items():
        setters[name](copy, value)
    if isinstance(copy, Named) and "name" in values:
        copy.__post_init__()
    return copy


def updated(item: T, **values: Any) -> T:
    """Return the item itself if it has these values, otherwise a copy with them."""
    different = {name: value for name, value in values.items() if getattr(item, name) != value}
    return changed(item, **different) if different else item


@cache
def _access(kind: type) -> tuple[Getter, Mapping[str, Setter]]:
    """Return what reads all fields of a class, and what sets each. Items are immutable, so only slots can."""
    names = [field.name for field in fields(kind)]
    return attrgetter(*names), {name: getattr(kind, name).__set__ for name in names}
