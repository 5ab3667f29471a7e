"""A cache that is limited by the size of its HTML.

A limit on the number of entries would not limit the memory: a row has a few hundred characters, and a board a million.
"""

from collections.abc import Callable, Hashable

ENTRY_CHARACTERS = 500  # stands for the key of an entry, which also takes memory


class RecentHtml[T]:
    """Keeps what was used within the last `characters` of HTML, and at most twice as much.

    Threads need no lock: at worst, an entry is rendered twice.
    """

    def __init__(self, characters: int, length_of: Callable[[T], int]) -> None:
        self._characters = characters
        self._length_of = length_of
        self._newer: dict[Hashable, T] = {}
        self._older: dict[Hashable, T] = {}
        self._filled = 0

    def get(self, key: Hashable, render: Callable[[], T]) -> T:
        """Return the entry of this key, or render and keep it."""
        found = self._newer.get(key)
        if found is not None:
            return found
        found = self._older.get(key)
        if found is None:
            found = render()
        if self._filled >= self._characters:
            self._older = self._newer
            self._newer = {}
            self._filled = 0
        self._newer[key] = found
        self._filled += self._length_of(found) + ENTRY_CHARACTERS
        return found

    def clear(self) -> None:
        """Forget all entries."""
        self._older = {}
        self._newer = {}
        self._filled = 0
