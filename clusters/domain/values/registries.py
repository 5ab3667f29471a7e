"""Registries to which other apps add. Only an `Extension` can, at the start; any other change raises TypeError.

They are built-in containers, so that reading them costs nothing.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any, NoReturn


@dataclass(frozen=True, slots=True)
class Registration:
    """Something that an app adds to an earlier one. Making this value changes nothing yet, and installing it a second
    time adds nothing."""

    install: Callable[[], object]


def _refuse(*arguments: Any, **options: Any) -> NoReturn:
    raise TypeError("This registry is read-only. Add to it with `register` in the extension.py of an app.")


class Registry[K, V](dict[K, V]):
    """Values by key."""

    __setitem__ = __delitem__ = __ior__ = clear = pop = popitem = setdefault = update = _refuse

    def register(self, entries: Mapping[K, V]) -> Registration:
        """Return the registration of these entries. They replace entries with the same key."""
        return Registration(partial(dict.update, self, entries))

    def register_unique(self, entries: Mapping[K, V]) -> Registration:
        """Return the same for keys that must be unique: the start fails with ValueError if one has another value."""

        def install() -> None:
            for key, value in entries.items():
                if dict.setdefault(self, key, value) is not value:
                    raise ValueError(f"two entries are called {key}")

        return Registration(install)


class ListRegistry[V](list[V]):
    """Values in an order."""

    __setitem__ = __delitem__ = __iadd__ = __imul__ = _refuse
    append = clear = extend = insert = pop = remove = reverse = sort = _refuse

    def register(self, *entries: V, at: int | None = None) -> Registration:
        """Return the registration of these entries: at the end, or before the entry with the index `at`."""

        def install() -> None:
            place = len(self) if at is None else at
            list.__setitem__(self, slice(place, place), [entry for entry in entries if entry not in self])

        return Registration(install)


class SetRegistry[V](set[V]):
    """Values without an order."""

    __iand__ = __ior__ = __isub__ = __ixor__ = add = clear = discard = pop = remove = update = _refuse
    difference_update = intersection_update = symmetric_difference_update = _refuse

    def register(self, *members: V) -> Registration:
        """Return the registration of these members."""
        return Registration(partial(set.update, self, members))
