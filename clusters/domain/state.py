"""A whole cluster at one moment: an immutable mapping from key to item.

States share the items that did not change, so comparing them is fast.
"""

from abc import abstractmethod
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import chain, count
from operator import attrgetter
from typing import cast

from clusters.domain.items import ClusterInfo, Item, Node, Resource, Role, key_of
from clusters.domain.keys import Key

FINDS_BEFORE_INDEX = 500


class SearchableItems(Mapping[Key, Item]):
    """Objects of one kind that can be searched faster than by reading each."""

    @abstractmethod
    def where(self, field: str, value: str) -> Iterable[Item]:
        """Return the objects that have this text in the field."""

    @abstractmethod
    def having(self, field: str) -> Iterable[Item]:
        """Return the objects in which the field is not None."""


class State(Mapping[Key, Item]):
    """The objects of a cluster. Do not change a state; `with_changes` returns a new one."""

    __slots__ = ("_indexes", "_kinds", "_steps")

    def __init__(self, items: Mapping[Key, Item] | None = None) -> None:
        self._kinds: dict[str, dict[Key, Item]] = {}
        # By kind: the objects of the previous state, and the keys that may differ. With them `diff` need not compare
        # thousands of objects.
        self._steps: dict[str, tuple[Mapping[Key, Item], Mapping[Key, object]]] = {}
        # By kind and field. None: it was asked for once, and one search is faster than making an index.
        self._indexes: dict[tuple[str, str], Mapping[str, Sequence[Item]] | None] = {}
        for key, item in (items or {}).items():
            self._kinds.setdefault(key.kind, {})[key] = item

    @classmethod
    def of(cls, items: Iterable[Item]) -> State:
        return cls({key_of(item): item for item in items})

    @classmethod
    def of_kinds(cls, kinds: Mapping[str, Mapping[Key, Item]]) -> State:
        """Return the state with these objects by kind, without reading them."""
        state = cls()
        state._kinds = cast("dict[str, dict[Key, Item]]", dict(kinds))  # `with_changes` changes only its own copies
        return state

    def with_changes(self, changes: Iterable[tuple[Key, Item | None]]) -> State:
        """Return a state with these objects replaced, or removed where the item is None."""
        after = State()
        after._kinds, after._steps = dict(self._kinds), dict(self._steps)
        touched: dict[str, dict[Key, Item | None]] = {}
        for key, item in changes:
            # Copied once per kind and call, however many of its objects changed.
            if key.kind not in touched:
                before = self._kinds.get(key.kind, {})
                touched[key.kind], after._kinds[key.kind] = {}, dict(before)
                after._steps[key.kind] = before, touched[key.kind]
            items = after._kinds[key.kind]
            touched[key.kind][key] = item
            if item is None:
                items.pop(key, None)
            else:
                items[key] = item
        after._indexes = {name: index for name, index in self._indexes.copy().items() if name[0] not in touched}
        return after

    def __getitem__(self, key: Key) -> Item:
        return self._kinds[key.kind][key]

    def __iter__(self) -> Iterator[Key]:
        return chain.from_iterable(self._kinds.values())

    def __len__(self) -> int:
        return sum(map(len, self._kinds.values()))

    @property
    def kinds(self) -> Mapping[str, Mapping[Key, Item]]:
        """The objects by kind. Kinds without a change are the same object in consecutive states."""
        return self._kinds

    def touched(self, kind: str, since: Mapping[Key, Item]) -> Iterable[Key] | None:
        """Return the keys that may differ from `since`, the objects of an earlier state; None if all may."""
        before, keys = self._steps.get(kind, (None, {}))
        return keys if before is since else None

    def find[T: Item](self, kind: type[T], identity: str) -> T | None:
        """Return the item of that class with that id, or None."""
        return cast("T | None", self._kinds.get(kind.kind, {}).get(Key(kind.kind, identity)))

    def finder[T: Item](self, kind: type[T]) -> Callable[[str], T | None]:
        """Return `find` for a caller that may ask for one item or for thousands. For these, it makes an index."""
        index: dict[str, T] = {}
        calls = count()

        def find(identity: str) -> T | None:
            if not index and next(calls) == FINDS_BEFORE_INDEX:
                index.update({item.id: item for item in self.all(kind)})
            return index.get(identity) if index else self.find(kind, identity)

        return find

    def all[T: Item](self, kind: type[T]) -> tuple[T, ...]:
        """Return all items of a class, in any order."""
        return tuple(cast(Iterable[T], self._kinds.get(kind.kind, {}).values()))

    def where(self, kind: str, field: str, value: str) -> Iterable[Item]:
        """Return the objects of a kind that have this text in the field, in any order."""
        items = self._kinds.get(kind, {})
        if isinstance(items, SearchableItems):
            return items.where(field, value)
        if (index := self._index(kind, field)) is not None:
            return index.get(value, ())
        read = attrgetter(field)
        return [item for item in items.values() if read(item) == value]

    def _index(self, kind: str, field: str) -> Mapping[str, Sequence[Item]] | None:
        """Return the objects by the value of the field, from the second question on.

        The simulator's subclass changes in place, so it has no indexes.
        """
        if type(self) is not State:
            return None
        if (kind, field) not in self._indexes:
            self._indexes[kind, field] = None
        elif self._indexes[kind, field] is None:
            index = defaultdict[str, list[Item]](list)
            for item in self._kinds.get(kind, {}).values():
                index[getattr(item, field)].append(item)
            self._indexes[kind, field] = index
        return self._indexes[kind, field]

    def limited_resources(self) -> Iterable[Resource]:
        """The resources that have a list of possible owners, in any order."""
        items = self._kinds.get(Resource.kind, {})
        if isinstance(items, SearchableItems):
            return cast("Iterable[Resource]", items.having("possible_owners"))
        return (resource for resource in self.all(Resource) if resource.possible_owners is not None)

    @property
    def cluster(self) -> ClusterInfo:
        """The cluster's own item; an empty one before the first observation."""
        return self.find(ClusterInfo, "self") or ClusterInfo("self", "", has_quorum=None)

    def nodes(self) -> tuple[Node, ...]:
        """All nodes by name."""
        return tuple(sorted(self.all(Node), key=lambda node: node.name))

    def resources_of(self, role: str) -> tuple[Resource, ...]:
        """The resources of one role, by id."""
        resources = cast("Iterable[Resource]", self.where(Resource.kind, "role", role))
        return tuple(sorted(resources, key=lambda resource: resource.id))

    def roles_on(self, node: str) -> tuple[Role, ...]:
        """The roles a node owns, by id."""
        return tuple(sorted(cast("Iterable[Role]", self.where(Role.kind, "owner", node)), key=lambda role: role.id))


def for_last_state[Answer](compute: Callable[[State], Answer]) -> Callable[[State], Answer]:
    """Keep the answer for the state that was last asked about. A request for many objects asks once for each.

    The simulator's subclass changes in place, so its answers are not kept.
    """
    last: list[tuple[State, Answer]] = []

    def answer(state: State) -> Answer:
        for known, found in last:
            if known is state:
                return found
        found = compute(state)
        if type(state) is State:
            last[:] = [(state, found)]
        return found

    return answer
