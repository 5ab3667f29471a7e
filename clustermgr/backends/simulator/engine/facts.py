"""The items that the cluster knows, with indexes, so that the loss of a node costs only as much as its own roles.

`Facts` is a `State` that changes in place; the domain reads it directly, and `snapshot` returns an immutable copy.
Items are replaced, never changed.
"""

from collections.abc import Iterable, Set
from operator import attrgetter
from typing import cast

from clusters.domain.bookings import Bookings
from clusters.domain.items import Item, Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.state import State

IN_ORDER = attrgetter("kind", "id")  # the order of keys; comparing them takes three times as long


class Facts(State):
    """The items of one cluster, which only the engine changes."""

    __slots__ = ("_by_owner", "_by_role", "_changed_keys", "_last_snapshot", "bookings", "dirty", "texts")

    def __init__(self, items: Iterable[Item] = ()) -> None:
        super().__init__()
        self._by_owner: dict[str, set[str]] = {}  # node -> roles
        self._by_role: dict[str, tuple[Key, ...]] = {}  # role -> resources
        self.bookings = Bookings()
        self._last_snapshot = State()  # the latest snapshot
        self._changed_keys: set[Key] = set()  # what changed after it
        self.dirty: set[Key] = set()
        self.texts: dict[Key, str] = {}  # how checkpoints contain the items that have not changed since the last one
        self._fill(items)

    def _fill(self, items: Iterable[Item]) -> None:
        """Add the first items. This has the result of `put` for each, but builds each index only once."""
        for item in items:
            self._kinds.setdefault(item.kind, {})[key_of(item)] = item
        for of_kind in self._kinds.values():
            self._changed_keys.update(of_kind)
        for role in self.all(Role):
            self._update_indexes(None, role)
        resources = cast("dict[Key, Resource]", self._kinds.get(Resource.kind, {}))
        by_role: dict[str, list[tuple[Key, Resource]]] = {}
        for key, resource in sorted(resources.items(), key=lambda pair: pair[0].id):
            by_role.setdefault(resource.role, []).append((key, resource))
        for identity, pairs in by_role.items():
            self._by_role[identity], own = zip(*pairs, strict=True)
            self.bookings.allow(identity, own)

    def branch(self) -> Facts:
        """Return a copy that can change on its own; items and the latest snapshot are shared."""
        branch = Facts()
        branch._kinds = {kind: dict(items) for kind, items in self._kinds.items()}
        branch._by_owner = {node: set(roles) for node, roles in self._by_owner.items()}
        branch._by_role = dict(self._by_role)
        branch.bookings = self.bookings.copy()
        branch._last_snapshot = self._last_snapshot
        branch._changed_keys, branch.dirty = set(self._changed_keys), set(self.dirty)
        return branch

    def put(self, item: Item) -> None:
        """Add or replace an item."""
        key = key_of(item)
        items = self._kinds.setdefault(key.kind, {})
        before = items.get(key)
        items[key] = item
        self._mark_changed(key)
        if isinstance(item, Role):
            self._update_indexes(before if isinstance(before, Role) else None, item)
        elif isinstance(item, Resource):
            if before is None:
                self._by_role[item.role] = tuple(sorted({*self._by_role.get(item.role, ()), key}))
            self.bookings.allow(item.role, self.resources_of(item.role))

    def remove(self, key: Key) -> None:
        item = self._kinds[key.kind].pop(key)
        self._mark_changed(key)
        if isinstance(item, Role):
            self._update_indexes(item, None)
        elif isinstance(item, Resource):
            self._by_role[item.role] = tuple(other for other in self._by_role[item.role] if other != key)
            self.bookings.allow(item.role, self.resources_of(item.role))

    def resources_of(self, role: str) -> tuple[Resource, ...]:
        """Return the resources of a role, by id."""
        # The keys are stored, because this is called for each step of each role.
        resources = self._kinds.get(Resource.kind, {})
        return tuple([cast(Resource, resources[key]) for key in self._by_role.get(role, ())])

    def roles_on(self, node: str) -> tuple[Role, ...]:
        """Return the roles that a node owns, by id."""
        return tuple(self.role(identity) for identity in sorted(self.role_ids_on(node)))

    def role_ids_on(self, node: str) -> Set[str]:
        """Return the ids of the roles that a node owns."""
        return self._by_owner.get(node, frozenset())

    def node(self, identity: str) -> Node:
        """Return a node that exists."""
        return cast(Node, self._kinds["node"][Key("node", identity)])

    def role(self, identity: str) -> Role:
        """Return a role that exists."""
        return cast(Role, self._kinds["role"][Key("role", identity)])

    def resource(self, identity: str) -> Resource:
        """Return a resource that exists."""
        return cast(Resource, self._kinds["resource"][Key("resource", identity)])

    def snapshot(self) -> State:
        """Return the present state, immutable; it shares unchanged kinds of items with the snapshot before."""
        if self._changed_keys:
            changes = ((key, self._kinds[key.kind].get(key)) for key in sorted(self._changed_keys, key=IN_ORDER))
            self._last_snapshot = self._last_snapshot.with_changes(changes)
            self._changed_keys.clear()
        return self._last_snapshot

    def _mark_changed(self, key: Key) -> None:
        self.dirty.add(key)
        self._changed_keys.add(key)
        self.texts.pop(key, None)

    def _update_indexes(self, before: Role | None, after: Role | None) -> None:
        if before:
            self._by_owner.get(before.owner, set()).discard(before.id)
            self.bookings.add(before, -1)
        if after:
            if after.owner:
                self._by_owner.setdefault(after.owner, set()).add(after.id)
            self.bookings.add(after)
