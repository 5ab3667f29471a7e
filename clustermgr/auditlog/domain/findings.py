"""Finds changed, removed and inserted entries."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from enum import StrEnum

from clusters.domain.audit.entry import Entry
from clusters.domain.audit.events import AuditEvent
from clusters.domain.audit.seals import Keys, Link, content_parts, seal_parts

MAX_FINDINGS = 100


class Kind(StrEnum):
    """What is wrong. The values are stored."""

    CHANGED = "changed"  # or inserted: the content does not have its signature
    MISPLACED = "misplaced"  # the seal does not follow from the previous one
    MISSING = "missing"
    UNKNOWN_KEY = "unknown-key"
    FORGED_UNSEALED = "forged-unsealed"  # its numbers are ids of rows
    FORGED_END = "forged-end"
    DIFFERS_FROM_COPY = "differs-from-copy"


@dataclass(frozen=True, slots=True)
class Finding:
    """The same fault of the entries from `first` to `last`."""

    kind: Kind
    first: int
    last: int


class Inspection:
    """Follows the chain from a link. Entries are passed in the order of their numbers."""

    def __init__(self, keys: Keys, start: Link) -> None:
        self._keys = keys
        self.reached = start
        self.count = 0
        self.findings: list[Finding] = []

    def follow(self, entries: Iterable[Entry]) -> None:
        """Check the next sealed entries."""
        for entry in entries:
            number = entry.number or 0
            self.require_up_to(number - 1)
            if kind := self._fault(entry, number):
                self.add(kind, number)
            self.reached = Link(number, entry.seal)
            self.count += 1

    def require_up_to(self, number: int) -> None:
        """Note that the entries after the reached one are missing, up to this number."""
        if number > self.reached.number:
            self.add(Kind.MISSING, self.reached.number + 1, number)

    def add(self, kind: Kind, first: int, last: int | None = None) -> None:
        """Note a finding. It is joined with the previous one if it continues it."""
        last = first if last is None else last
        previous = self.findings[-1] if self.findings else None
        if previous and previous.kind is kind and previous.first <= first <= previous.last + 1:
            self.findings[-1] = replace(previous, last=max(last, previous.last))
        elif len(self.findings) < MAX_FINDINGS:
            self.findings.append(Finding(kind, first, last))

    def _fault(self, entry: Entry, number: int) -> Kind | None:
        if not self._keys.verifies(entry.signature, content_parts(entry)):
            is_of_other_key = "." in entry.signature and not self._keys.knows(entry.signature)
            return Kind.UNKNOWN_KEY if is_of_other_key else Kind.CHANGED
        if entry.event == AuditEvent.CHAIN_BROKEN:
            return Kind.FORGED_END
        # After a gap, the previous seal is unknown, and the gap is the finding.
        if number <= self.reached.number + 1 and not has_valid_seal(self._keys, self.reached, entry):
            return Kind.UNKNOWN_KEY if "." in entry.seal and not self._keys.knows(entry.seal) else Kind.MISPLACED
        return None


def has_valid_seal(keys: Keys, previous: Link, entry: Entry) -> bool:
    """Return whether the console has sealed the entry directly after this link."""
    number = previous.number + 1
    parts = seal_parts(previous.seal, number, entry.sealed_at, entry.signature)
    return entry.number == number and keys.verifies(entry.seal, parts)
