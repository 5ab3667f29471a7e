"""The next state, while it is being built."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import cast

from clusters.domain.items import Item, Limits
from clusters.domain.keys import Key
from clusters.domain.state import State


class Draft:
    """The items of a cluster. An item is replaced only by one that differs, so that states share all others.

    It begins with the items that were last seen. They are what remains of an object until its source has been read.
    """

    def __init__(self, last_seen: State) -> None:
        # Limits depend on the account, not on the tables.
        limits = last_seen.kinds.get(Limits.kind, {})
        self._state = last_seen.with_changes((key, None) for key in limits) if limits else last_seen
        self._items: defaultdict[str, dict[str, Item]] = defaultdict(dict)
        self._touched: dict[tuple[str, str], None] = {}
        for kind, items in self._state.kinds.items():
            self._items[kind] = {item.id: item for item in items.values()}

    def find[T: Item](self, kind: type[T], identity: str) -> T | None:
        return cast("T | None", self._items[kind.kind].get(identity))

    def all[T: Item](self, kind: type[T]) -> tuple[T, ...]:
        return tuple(cast(Iterable[T], self._items[kind.kind].values()))

    def put(self, item: Item) -> None:
        items = self._items[item.kind]
        old = items.get(item.id)
        if old is not item and old != item:
            items[item.id] = item
            self._touched[item.kind, item.id] = None

    def remove(self, kind: type[Item], identity: str) -> None:
        if self._items[kind.kind].pop(identity, None) is not None:
            self._touched[kind.kind, identity] = None

    def keep_only(self, kind: type[Item], identities: Collection[str]) -> None:
        for identity in [identity for identity in self._items[kind.kind] if identity not in identities]:
            self.remove(kind, identity)

    def replace_all[T: Item](self, kind: type[T], items: Iterable[T]) -> None:
        """Make these the only items of their kind. Of several with the same id, the last one counts."""
        by_id = {item.id: item for item in items}
        self.keep_only(kind, by_id)
        for item in by_id.values():
            self.put(item)

    def state(self) -> State:
        """Return the items as a state: the same object as before if they have not changed."""
        touched = ((Key(kind, identity), self._items[kind].get(identity)) for kind, identity in self._touched)
        changes = [(key, item) for key, item in touched if self._state.get(key) != item]
        self._touched = {}
        if changes:
            self._state = self._state.with_changes(changes)
        return self._state
