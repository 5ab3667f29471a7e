"""Changes among the objects of one kind between successive observations, to update counts and sorted lists.

Comparing two states reads all their objects, so it is done once for all callers. A caller passes the number of the
observation that it knows and gets one net change for each object that differs since, so it never sees a state in
between. After too many changes it has to start from the full state.
"""

from collections import deque
from collections.abc import Iterable, Mapping
from itertools import chain, islice
from threading import Lock

from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange, between
from clusters.domain.state import State

MAX_OBSERVATIONS = 64
MANY = 8  # if more than one object in eight has changed, starting from the full state is faster
NEVER = -1

Items = Mapping[Key, Item]


class ChangeHistory:
    """The objects of the last observation, and the changes of the last few observations."""

    def __init__(self, kind: str) -> None:
        self._kind = kind
        self._items: Items = {}
        self._steps: deque[tuple[ItemChange, ...]] = deque(maxlen=MAX_OBSERVATIONS)
        self._number = 0

    def observe(self, state: State) -> int:
        """Record the current objects and return the number of this observation."""
        items = state.kinds.get(self._kind, {})
        if items is not self._items:
            changes = tuple(between(self._items, state, self._kind))
            if len(changes) > len(items) // MANY:
                self._steps.clear()
            else:
                self._steps.append(changes)
            self._items = items
            self._number = self._number + 1
        return self._number

    def since(self, number: int) -> tuple[ItemChange, ...] | None:
        """Return the net changes since that observation; None if the caller has to use the full state."""
        missed = self._number - number
        if not 0 <= missed <= len(self._steps):
            return None
        changes = _net(chain.from_iterable(islice(self._steps, len(self._steps) - missed, None)))
        return changes if len(changes) <= len(self._items) // MANY else None


def _net(changes: Iterable[ItemChange]) -> tuple[ItemChange, ...]:
    """Return one change for each object, from its first state to its last. There is none if these are equal."""
    net: dict[Key, ItemChange] = {}
    for change in changes:
        first = net.get(change.key, change)
        net[change.key] = ItemChange(change.key, first.before, change.after)
    return tuple(change for change in net.values() if change.before != change.after)


_histories: dict[tuple[int, str], ChangeHistory] = {}
_LOCK = Lock()  # pages and websocket updates are rendered in different threads


def changes_since(
    cluster: int, kind: str, state: State, since: int = NEVER
) -> tuple[int, tuple[ItemChange, ...] | None]:
    """Return the number of this observation, and the net changes since an earlier one."""
    with _LOCK:
        history = _histories.setdefault((cluster, kind), ChangeHistory(kind))
        return history.observe(state), history.since(since)


def forget(cluster: int) -> None:
    """Forget a cluster that was removed."""
    with _LOCK:
        for name in [name for name in _histories if name[0] == cluster]:
            del _histories[name]
