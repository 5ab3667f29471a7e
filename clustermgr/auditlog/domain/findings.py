"""Finds changed, removed and inserted entries."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from enum import StrEnum

from clusters.domain.audit.entry import AuditRecord
from clusters.domain.audit.events import AuditEvent
from clusters.domain.audit.seals import ChainLink, Keys, content_parts, seal_parts

MAX_FINDINGS = 100


class SealFault(StrEnum):
    """What is wrong. The values are stored."""

    CHANGED = "changed"  # or inserted: the content does not have its signature
    MISPLACED = "misplaced"  # the seal does not follow from the previous one
    MISSING = "missing"
    UNKNOWN_KEY = "unknown-key"
    FORGED_UNSEALED = "forged-unsealed"  # its numbers are ids of rows
    FORGED_END = "forged-end"
    DIFFERS_FROM_COPY = "differs-from-copy"


@dataclass(frozen=True, slots=True)
class SealFinding:
    """The same fault of the entries from `first` to `last`."""

    kind: SealFault
    first: int
    last: int


class Inspection:
    """Follows the chain from a link. Entries are passed in the order of their numbers."""

    def __init__(self, keys: Keys, start: ChainLink) -> None:
        self._keys = keys
        self.reached = start
        self.count = 0
        self.findings: list[SealFinding] = []

    def follow(self, entries: Iterable[AuditRecord]) -> None:
        """Check the next sealed entries."""
        for entry in entries:
            number = entry.number or 0
            self.require_up_to(number - 1)
            if kind := self._fault(entry, number):
                self.add(kind, number)
            self.reached = ChainLink(number, entry.seal)
            self.count += 1

    def require_up_to(self, number: int) -> None:
        """Note that the entries after the reached one are missing, up to this number."""
        if number > self.reached.number:
            self.add(SealFault.MISSING, self.reached.number + 1, number)

    def add(self, kind: SealFault, first: int, last: int | None = None) -> None:
        """Note a finding. It is joined with the previous one if it continues it."""
        last = first if last is None else last
        previous = self.findings[-1] if self.findings else None
        if previous and previous.kind is kind and previous.first <= first <= previous.last + 1:
            self.findings[-1] = replace(previous, last=max(last, previous.last))
        elif len(self.findings) < MAX_FINDINGS:
            self.findings.append(SealFinding(kind, first, last))

    def _fault(self, entry: AuditRecord, number: int) -> SealFault | None:
        if not self._keys.verifies(entry.signature, content_parts(entry)):
            is_of_other_key = "." in entry.signature and not self._keys.knows(entry.signature)
            return SealFault.UNKNOWN_KEY if is_of_other_key else SealFault.CHANGED
        if entry.event == AuditEvent.CHAIN_BROKEN:
            return SealFault.FORGED_END
        # After a gap, the previous seal is unknown, and the gap is the finding.
        if number <= self.reached.number + 1 and not has_valid_seal(self._keys, self.reached, entry):
            return (
                SealFault.UNKNOWN_KEY if "." in entry.seal and not self._keys.knows(entry.seal) else SealFault.MISPLACED
            )
        return None


def has_valid_seal(keys: Keys, previous: ChainLink, entry: AuditRecord) -> bool:
    """Return whether the console has sealed the entry directly after this link."""
    number = previous.number + 1
    parts = seal_parts(previous.seal, number, entry.sealed_at, entry.signature)
    return entry.number == number and keys.verifies(entry.seal, parts)
