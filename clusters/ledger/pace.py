"""Limits how often progress is stored: at most once a second for each object.

Nothing is lost: a postponed change is still a difference from the stored state, so the next observation finds it again.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta

from clusters.domain.items import Limits
from clusters.domain.keys import Key
from clusters.domain.observing.changes import ItemChange
from clusters.domain.operations import OPEN, Operation
from clusters.domain.times import pauses
from clusters.ledger import mapping

MIN_INTERVAL = timedelta(seconds=1)  # each write sends a frame to every browser


def is_volatile(change: ItemChange) -> bool:
    """Return whether only volatile fields changed, such as progress."""
    before = change.before
    after = change.after
    if before is None or after is None:
        return False
    table = mapping.of(change.key.kind)
    names = ("id" if column == "key" else column for column in table.columns)
    lasting = (name for name in names if name not in table.volatile)
    return bool(table.volatile) and all(getattr(before, name) == getattr(after, name) for name in lasting)


class Pace:
    """When the progress of each object was last written. Each controller has one."""

    def __init__(self) -> None:
        self.progress_commit = 0
        """The number of the last commit that contained only progress."""
        self._written: dict[Key, datetime] = {}

    def is_due(self, change: ItemChange, now: datetime, updated: Iterable[Operation] = ()) -> bool:
        """Return whether the change may be written now, together with these operations."""
        if not is_volatile(change):
            return True
        if change.key.kind == Limits.kind and any(operation.status not in OPEN for operation in updated):
            return True  # otherwise the next request would be refused because of the operation that has ended
        measure = mapping.of(change.key.kind).volatile[0]
        has_changed = getattr(change.before, measure) != getattr(change.after, measure)
        return has_changed and self._has_waited(change.key, now)

    def is_operation_due(self, key: str, now: datetime) -> bool:
        """Return whether the progress of this operation may be written now."""
        return self._has_waited(Key("operation", key), now)

    def record(self, keys: list[Key], now: datetime) -> None:
        """Remember that the progress of these objects was written."""
        self._written = {key: at for key, at in self._written.items() if not pauses.is_over(MIN_INTERVAL, at, now)}
        self._written.update(dict.fromkeys(keys, now))

    def _has_waited(self, key: Key, now: datetime) -> bool:
        written = self._written.get(key)
        return written is None or pauses.is_over(MIN_INTERVAL, written, now)
