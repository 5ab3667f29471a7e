"""Returns new items and changed copies of items.

`dataclasses.replace` does the same, but takes several times as long, and a forecast needs thousands of copies.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import fields, make_dataclass
from functools import cache
from operator import attrgetter
from typing import Any

from clusters.domain.values.legible import Named

Getter = Callable[[Any], tuple[Any, ...]]


def changed[T](item: T, **values: Any) -> T:
    """Return a copy of an item with other values for some fields. Raises KeyError for an unknown field."""
    kind: type = type(item)
    values_of, draft, names = _access(kind)
    copy = draft(*values_of(item))
    for name, value in values.items():
        setattr(copy, names[name], value)
    if "name" in values and issubclass(kind, Named):
        copy.__post_init__()
    copy.__class__ = kind
    result: T = copy
    return result


def made[T](kind: type[T], values: Iterable[Any]) -> T:
    """Return the item with these values for all its fields, in their order. This is faster than its constructor."""
    item_class: type = kind
    item = _access(item_class)[1](*values)
    if issubclass(kind, Named):
        item.__post_init__()
    item.__class__ = kind
    result: T = item
    return result


def updated[T](item: T, **values: Any) -> T:
    """Return the item itself if it has these values, otherwise a copy with them."""
    different = {name: value for name, value in values.items() if getattr(item, name) != value}
    return changed(item, **different) if different else item


@cache
def _access(kind: type) -> tuple[Getter, Callable[..., Any], Mapping[str, str]]:
    """Return what reads all fields of a class, a subclass whose objects can change, and the names of the fields.

    A frozen class needs a call for each field that it sets. The subclass does not, and has the same slots, so that its
    finished objects can get the frozen class.
    """
    names = [field.name for field in fields(kind)]
    members = {
        "__slots__": (), "__init__": vars(make_dataclass(kind.__name__, names))["__init__"],
        "__setattr__": object.__setattr__, "__delattr__": object.__delattr__,
    }  # fmt: skip
    return attrgetter(*names), type(f"{kind.__name__}Draft", (kind,), members), {name: name for name in names}
