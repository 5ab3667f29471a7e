"""Changes with their cause, and events, until the console has stored them.

Changes are recorded where an item is replaced, so that none is missed. Entries are numbered without end.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime

from clusters.domain.items import Item, key_of
from clusters.domain.keys import Key
from clusters.domain.log import ChangeReason, Level, LogEntry, Transition, field_text
from vms.domain.setting_specs import RECORDED

RECORDED_FIELDS: dict[str, tuple[str, ...]] = {
    "cluster": ("name", "has_quorum", "forced", "current_host"),
    "node": ("state", "paused", "drain", "current_vote"),
    "network": ("state",),
    "interface": ("state",),
    "disk": ("state", "owner", "use"),
    "access": ("state",),
    "witness": ("state", "vote"),
    "role": ("owner", "status"),
    "resource": ("state", "depends_on", "depends_on_any"),
    "vm": ("power", "owner", *RECORDED),
    "guest-service": ("state", "owner"),
}
"""The fields of each kind of item whose changes are recorded."""


@dataclass
class Journal:
    """`count` is the number of the latest entry. Only entries that are not stored yet are kept."""

    count: int = 0
    transitions: dict[int, Transition] = field(default_factory=dict)
    log: dict[int, LogEntry] = field(default_factory=dict)

    def record_changes(self, before: Item | None, after: Item, at: datetime, why: ChangeReason) -> None:
        """Record what changed between two versions of an item."""
        # A new item is no change; the ledger has its first value.
        if before is None:
            return
        for what in RECORDED_FIELDS.get(after.kind, ()):
            if getattr(before, what) is getattr(after, what):
                continue
            old = field_text(getattr(before, what))
            new = field_text(getattr(after, what))
            if old != new:
                self.add(Transition(at, key_of(after), what, old, new, why.cause, why.evidence, why.operation))

    def add(self, transition: Transition) -> None:
        self.count += 1
        self.transitions[self.count] = transition

    def add_event(
        self, at: datetime, level: Level, code: int, subject: Key | None, node: str, params: dict[str, str]
    ) -> None:
        """Add an event. Its native id is its number, so that it is the same after a replay."""
        self.count += 1
        entry = LogEntry(at, level, code, subject, tuple(sorted(params.items())), node, f"sim-{self.count}")
        self.log[self.count] = entry

    def since(self, cursor: int) -> tuple[tuple[Transition, ...], tuple[LogEntry, ...]]:
        """Return the entries after that number."""
        return tuple(_after(self.transitions, cursor)), tuple(_after(self.log, cursor))

    def forget(self, cursor: int) -> None:
        """Delete the entries up to that number, which are stored."""
        for entries in (self.transitions, self.log):
            for number in [number for number in entries if number <= cursor]:
                del entries[number]


def _after[T](entries: dict[int, T], cursor: int) -> Iterator[T]:
    return (entry for number, entry in entries.items() if number > cursor)
