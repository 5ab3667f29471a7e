"""The differences between two observations. A missed observation is corrected by the next one.

`apply(a, diff(a, b)) == b` holds for all states.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import compress, repeat
from operator import is_not

from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.state import State

Items = Mapping[Key, Item]


@dataclass(frozen=True, slots=True)
class ItemChange:
    """A changed object. `before` is None if it is new, `after` if it is gone."""

    key: Key
    before: Item | None
    after: Item | None


def diff(old: State, new: State) -> tuple[ItemChange, ...]:
    """Return all changes from old to new, by kind. Objects that both states share are skipped, so that the time depends
    on the number of changes."""
    kinds = {**new.kinds, **old.kinds}
    return tuple(change for kind in kinds for change in between(old.kinds.get(kind, {}), new, kind))


def apply(old: State, changes: Iterable[ItemChange]) -> State:
    """Return the state after the changes."""
    return old.with_changes((change.key, change.after) for change in changes)


def between(old: Items, state: State, kind: str) -> Iterator[ItemChange]:
    """Return the changes from these objects of one kind to those of the state."""
    new = state.kinds.get(kind, {})
    if old is new:
        return
    if not old:
        yield from map(ItemChange, new, repeat(None), new.values())
        return
    before, after = _different(old, new, state.touched(kind, old))
    for key, item in after.items():
        former = old.get(key)
        # Compare fields only if it is not the same object.
        if former is not item and former != item:
            yield ItemChange(key, former, item)
    for key, item in before.items():
        if key not in new:
            yield ItemChange(key, item, None)


def _different(old: Items, new: Items, touched: Iterable[Key] | None) -> tuple[Items, Items]:
    """Return the objects that may differ. For consecutive states these are few."""
    if touched is not None:
        return {key: old[key] for key in touched if key in old}, {key: new[key] for key in touched if key in new}
    return _unshared(old, new) if len(old) == len(new) else (old, new)


def _unshared(old: Items, new: Items) -> tuple[Items, Items]:
    """Return the objects that differ, compared by position. Consecutive states have the same order."""
    differ = bytes(map(is_not, old.values(), new.values(), strict=False))
    return {key: old[key] for key in compress(old, differ)}, {key: new[key] for key in compress(new, differ)}
