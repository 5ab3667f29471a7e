"""Tables to which other apps add entries. Only an `Extension` can add, at the start; any other change raises TypeError.

They are built-in containers, so that reading them costs nothing.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any, NoReturn, TypeVar

K = TypeVar("K")
V = TypeVar("V")


@dataclass(frozen=True, slots=True)
class Addition:
    """Something that an app adds to an earlier one. Making this value changes nothing yet, and installing it a second
    time adds nothing."""

    install: Callable[[], object]


def _refuse(*arguments: Any, **options: Any) -> NoReturn:
    raise TypeError("This table is read-only. Add to it with `plus` in the extension.py of an app.")


class Table(dict[K, V]):
    """Values by key."""

    __setitem__ = __delitem__ = __ior__ = clear = pop = popitem = setdefault = update = _refuse

    def plus(self, entries: Mapping[K, V]) -> Addition:
        """Return the addition of these entries. They replace entries with the same key."""
        return Addition(partial(dict.update, self, entries))

    def plus_new(self, entries: Mapping[K, V]) -> Addition:
        """Return the same for keys that must be unique: the start fails with ValueError if one has another value."""

        def install() -> None:
            for key, value in entries.items():
                if dict.setdefault(self, key, value) is not value:
                    raise ValueError(f"two entries are called {key}")

        return Addition(install)


class Rows(list[V]):
    """Values in an order."""

    __setitem__ = __delitem__ = __iadd__ = __imul__ = _refuse
    append = clear = extend = insert = pop = remove = reverse = sort = _refuse

    def plus(self, *rows: V, at: int | None = None) -> Addition:
        """Return the addition of these rows: at the end, or before the row with the index `at`."""

        def install() -> None:
            place = len(self) if at is None else at
            list.__setitem__(self, slice(place, place), [row for row in rows if row not in self])

        return Addition(install)


class Members(set[V]):
    """Values without an order."""

    __iand__ = __ior__ = __isub__ = __ixor__ = add = clear = discard = pop = remove = update = _refuse
    difference_update = intersection_update = symmetric_difference_update = _refuse

    def plus(self, *members: V) -> Addition:
        """Return the addition of these members."""
        return Addition(partial(set.update, self, members))
