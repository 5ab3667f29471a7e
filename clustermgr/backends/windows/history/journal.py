"""Changes and events, until the console has stored them."""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass

from clustermgr.backends.windows.history.cursor import (
    Cursor,
    NodeLog,
    Position,
    cursor_numbers,
    format_cursor,
    format_positions,
)
from clusters.domain.log import LogEntry, Transition

MAX_EVENTS = 2000  # after so many, a report ends: the first reads of a large cluster must not hold up its state


@dataclass(frozen=True, slots=True)
class HistoryReport:
    """All that follows a cursor. `explained` are transitions of earlier reports, now with their cause."""

    transitions: tuple[Transition, ...]
    explained: tuple[Transition, ...]
    log: tuple[LogEntry, ...]
    cursor: str
    has_more: bool  # more events are waiting for the next report


@dataclass(frozen=True, slots=True)
class _Batch:
    """The new events of one reply, and the position of their log after them."""

    log: NodeLog
    position: Position
    entries: Sequence[LogEntry]


class ChangeLog:
    """Numbers changes and batches of events, so that each follows exactly one cursor."""

    def __init__(self, stored: Cursor) -> None:
        self._stored_change = stored.change
        self._stored_batch = stored.batch
        self._positions = dict(stored.positions)
        self._positions_text = format_positions(self._positions)
        # Each with whether it is new. The others explain one that was added before.
        self._changes: deque[tuple[Transition, bool]] = deque()
        self._batches: deque[_Batch] = deque()

    def add(self, transition: Transition) -> None:
        self._changes.append((transition, True))

    def explain(self, transition: Transition) -> None:
        """Add a transition again, now with its cause."""
        self._changes.append((transition, False))

    def add_events(self, log: NodeLog, position: Position, entries: Sequence[LogEntry]) -> None:
        self._batches.append(_Batch(log, position, entries))

    def report(self, cursor: str) -> HistoryReport:
        """Return what follows this cursor, and forget what is before it."""
        self._forget(*cursor_numbers(cursor))
        batches = self._next_batches()
        positions = {batch.log: batch.position for batch in batches}
        text = format_positions(self._positions | positions) if batches else self._positions_text
        return HistoryReport(
            *self._transitions(),
            tuple(entry for batch in batches for entry in batch.entries),
            format_cursor(self._stored_change + len(self._changes), self._stored_batch + len(batches), text),
            len(batches) < len(self._batches),
        )

    def _forget(self, change: int, batch: int) -> None:
        changes = change - self._stored_change
        batches = batch - self._stored_batch
        if not (0 <= changes <= len(self._changes) and 0 <= batches <= len(self._batches)):
            return  # an older cursor, or that of another journal
        self._stored_change = change
        self._stored_batch = batch
        for _ in range(changes):
            self._changes.popleft()
        if stored := [self._batches.popleft() for _ in range(batches)]:
            self._positions |= {batch.log: batch.position for batch in stored}
            self._positions_text = format_positions(self._positions)

    def _next_batches(self) -> list[_Batch]:
        batches = []
        count = 0
        for batch in self._batches:
            if count >= MAX_EVENTS:
                break
            batches.append(batch)
            count += len(batch.entries)
        return batches

    def _transitions(self) -> tuple[tuple[Transition, ...], tuple[Transition, ...]]:
        """Return the new transitions with all that is known of them, and the explanations of earlier ones."""
        new: dict[object, Transition] = {}
        explained = []
        for transition, is_new in self._changes:
            fact = transition.at, transition.key, transition.what, transition.after
            if is_new:
                new.pop(fact, None)  # the last change of an object must come last
            if is_new or fact in new:
                new[fact] = transition
            else:
                explained.append(transition)
        return tuple(new.values()), tuple(explained)
