"""Compares two states field by field."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from clusters.domain.items import Item, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange, between
from clusters.domain.observing.identities import parts_of
from clusters.domain.state import State
from clusters.domain.times.comparison.fields import COMPARED, EXISTENCE, PARENTS, UNREAD, Topic, topic_of, values_of


@dataclass(frozen=True, slots=True, eq=False)
class FieldDifference:
    """A field with two values. `item` is the later object or, if it was removed, the earlier one."""

    item: Item
    field: str
    before: Any
    after: Any

    @property
    def key(self) -> Key:
        return key_of(self.item)

    @property
    def subject(self) -> Key:
        """The object under which it is listed: for a resource its role."""
        return subject_of(self.item)

    @property
    def topic(self) -> Topic:
        return topic_of(self.item.kind, self.field)

    @property
    def is_unread(self) -> bool:
        """Whether one of the values is unknown, so that they may be equal."""
        return self.before is UNREAD or self.after is UNREAD


def subject_of(item: Item) -> Key:
    """Return the object that the item is a part of, or its own key."""
    kind, field = PARENTS.get(item.kind, (item.kind, "id"))
    return Key(kind, getattr(item, field)) if getattr(item, field) else key_of(item)


def differences(old: State, new: State) -> list[FieldDifference]:
    """Return what differs. An object that was added or removed is one difference, with all its parts."""
    found = (
        difference
        for kind in COMPARED
        for change in between(old.kinds.get(kind, {}), new, kind)
        for difference in of_change(change)
        if difference.subject == change.key or (difference.subject in old and difference.subject in new)
    )
    # A setting of a role is often stored in each of its resources.
    distinct: dict[object, FieldDifference] = {}
    everywhere = {node.id for node in new.nodes()}
    for difference in found:
        if difference.field == "possible_owners" and difference.before is None and everywhere <= set(difference.after):
            continue  # Windows lists them all once they are read
        if difference.field == EXISTENCE and _is_instance_of_clone(difference.item, new):
            continue  # it comes and goes with its node
        is_shared = difference.field in ("possible_owners", "name")
        values = (difference.subject, difference.field, difference.before, difference.after)
        distinct.setdefault(values if is_shared else difference, difference)
    # The adapters of a node go down and come up with it.
    nodes = {one.key for one in distinct.values() if (one.item.kind, one.field) == ("node", "state")}
    return [one for one in distinct.values() if not (one.item.kind == "interface" and _follows(one, nodes))]


def with_replaced(old: State, new: State, ended: Iterable[str]) -> tuple[State, list[FieldDifference]]:
    """Return the earlier state without the `ended` roles whose ids others have in the later one, and what differs.

    Each of them was removed, and the other one added.
    """
    replaced = [old[key] for role in sorted(ended) if (key := Key(Role.kind, role)) in old and key in new]
    if parts := [part for role in replaced for part in parts_of(role.id, old) if part in old]:
        old = old.with_changes(dict.fromkeys(parts).items())
    return old, [*(FieldDifference(role, EXISTENCE, True, False) for role in replaced), *differences(old, new)]


def _is_instance_of_clone(item: Item, state: State) -> bool:
    role = state.find(Role, item.role) if isinstance(item, Resource) and item.owner else None
    return role is not None and not role.owner and "@" in item.id


def _follows(difference: FieldDifference, nodes: set[Key]) -> bool:
    return difference.field == "state" and difference.subject in nodes


def of_change(change: ItemChange) -> Iterator[FieldDifference]:
    """Yield the differences between two values of one object."""
    if change.before is None or change.after is None:
        if item := change.after or change.before:
            yield FieldDifference(item, EXISTENCE, change.before is not None, change.after is not None)
        return
    before = values_of(change.before)
    after = values_of(change.after)
    for field in before | after:
        if before.get(field) != after.get(field):
            yield FieldDifference(change.after, field, before.get(field), after.get(field))
