"""Checks the stored audit log, also while entries are added and old ones are deleted."""

from collections.abc import Iterable
from datetime import datetime
from itertools import islice

from django.db.models import Min

from clustermgr.auditlog.domain.findings import MAX_FINDINGS, Inspection, SealFault, SealFinding
from clustermgr.auditlog.services import sealing
from clusters.audit import entries
from clusters.domain.audit.entry import AuditRecord
from clusters.domain.audit.seals import ChainLink, End, content_parts
from clusters.models import AuditChain, AuditEntry

BATCH = 2000


class Check:
    """One check of all entries that were sealed when it began. Call `advance` until it returns False."""

    def __init__(self) -> None:
        self._keys = entries.keys()
        self._ends = sealing.chain()
        self.last = sealing.last_link(self._ends)
        self.inspection = Inspection(self._keys, sealing.deleted_link(self._ends))

    def advance(self) -> bool:
        """Check the next entries, and return whether more follow."""
        rest = AuditEntry.objects.filter(number__gt=self.inspection.reached.number, number__lte=self.last.number)
        first = rest.aggregate(number=Min("number"))["number"]
        # By a range instead of a count, so that two entries with the same number are both read.
        span = (first or 0, min((first or 0) + BATCH, self.last.number))
        rows = entries.read(AuditEntry.objects.filter(number__range=span).order_by("number", "pk")) if first else []
        ends = sealing.chain()  # after the rows, in case old ones were deleted meanwhile
        if ends.deleted_number > self.inspection.reached.number:
            self.inspection.reached = sealing.deleted_link(ends)
            return True
        self.inspection.follow(rows)
        if not rows:
            self._check_ends(ends)
            self._check_others()
        return bool(rows)

    def compare(self, copy: Iterable[ChainLink]) -> int:
        """Compare the seals of a copy with the stored ones, and return how many were compared."""
        links = iter(copy)
        compared = 0
        wrong = set[tuple[int, SealFault]]()
        while batch := set(islice(links, 500)):
            rows = AuditEntry.objects.filter(number__in={link.number for link in batch})
            stored = dict(rows.values_list("number", "seal"))
            ends = sealing.chain()
            stored[ends.deleted_number] = ends.deleted_seal
            for link in (link for link in batch if link.number >= ends.deleted_number):
                compared += 1
                if stored.get(link.number) != link.seal:
                    wrong.add(
                        (link.number, SealFault.DIFFERS_FROM_COPY if link.number in stored else SealFault.MISSING)
                    )
        known = tuple(finding for finding in self.inspection.findings if finding.kind is SealFault.MISSING)
        for number, kind in sorted(wrong):
            if not any(finding.first <= number <= finding.last for finding in known):
                self.inspection.add(kind, number)
        return compared

    def store(self, now: datetime) -> None:
        """Store the result for the pages."""
        found = [[finding.kind.value, finding.first, finding.last] for finding in self.inspection.findings]
        AuditChain.objects.bulk_create([AuditChain(pk=1)], ignore_conflicts=True)
        AuditChain.objects.filter(pk=1).update(checked_at=now, checked_number=self.last.number, findings=found)

    def _check_ends(self, ends: AuditChain) -> None:
        inspection = self.inspection
        inspection.require_up_to(self.last.number)
        if inspection.reached.number == self.last.number and inspection.reached != self.last:
            inspection.add(SealFault.MISPLACED, self.last.number)
        proofs = {
            End.DELETED: (ends.deleted_proof, sealing.deleted_link(ends)),
            End.LAST: (self._ends.last_proof, self.last),
        }
        for end, (proof, link) in proofs.items():
            if not self._keys.verifies_end(proof, end, link):
                is_of_other_key = "." in proof and not self._keys.knows(proof)
                inspection.add(SealFault.UNKNOWN_KEY if is_of_other_key else SealFault.FORGED_END, link.number)

    def _check_others(self) -> None:
        """Check the entries outside the chain: before it, after it, and without a seal."""
        before = sealing.chain()
        numbers = AuditEntry.objects.order_by("number").values_list("number", flat=True)
        early = list(numbers.filter(number__lte=before.deleted_number)[:MAX_FINDINGS])
        late = list(numbers.filter(number__gt=before.last_number)[:MAX_FINDINGS])
        last = sealing.chain().last_number  # entries may have been sealed meanwhile
        for number in (*early, *(number for number in late if number and number > last)):
            self.inspection.add(SealFault.MISPLACED, number or 0)
        for pk, *values in AuditEntry.objects.filter(number=None).values_list("pk", *entries.FIELDS).iterator():
            entry = AuditRecord(*values)
            if not self._keys.verifies(entry.signature, content_parts(entry)):
                self.inspection.add(SealFault.FORGED_UNSEALED, pk)


def check_all() -> Check:
    """Return a completed check."""
    check = Check()
    while check.advance():
        pass
    return check


def stored_findings(ends: AuditChain) -> list[SealFinding]:
    """Return the findings of the last check."""
    return [SealFinding(SealFault(kind), first, last) for kind, first, last in ends.findings]
