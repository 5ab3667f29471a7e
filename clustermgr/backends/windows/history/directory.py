"""Finds the objects that events name."""

from collections.abc import Iterable, Iterator

from clusters.domain.items import Disk, Interface, Item, Network, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange
from clusters.domain.values.legible import legible

MACHINE = "vm"
"""The kind of virtual machines. Events name one by its name or its GUID, and belong to the role with the same id."""
KINDS = frozenset({Node.kind, Role.kind, Resource.kind, Network.kind, Interface.kind, Disk.kind, MACHINE})


class Directory:
    """The keys of the objects of a cluster, by kind and name."""

    def __init__(self) -> None:
        self._keys: dict[tuple[str, str], Key] = {}

    def update(self, changes: Iterable[ItemChange]) -> None:
        for change in changes:
            if change.key.kind not in KINDS:
                continue
            for name in _names(change.before):
                if self._keys.get((change.key.kind, name)) == change.key:
                    del self._keys[change.key.kind, name]
            for name in _names(change.after):
                self._keys[change.key.kind, name] = change.key

    def find(self, kind: str, name: str) -> Key | None:
        """Return the object with this name, without regard to capital letters and to the domain of a node."""
        name = legible(name).casefold()
        other = name.partition(".")[0] if kind == Node.kind else name.strip("{}")
        key = self._keys.get((kind, name)) or self._keys.get((kind, other))
        return Key(Role.kind, key.id) if key and kind == MACHINE else key

    def id_of(self, kind: str, name: str) -> str:
        """Return the id of the object with this name, or ""."""
        key = self.find(kind, name)
        return key.id if key else ""


def _names(item: Item | None) -> Iterator[str]:
    if item is not None:
        yield item.name.casefold()
        if uuid := getattr(item, "uuid", ""):
            yield uuid.casefold()
