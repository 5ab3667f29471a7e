"""Records that the audit log was changed. The app `alerts` sends an alert for these entries."""

from collections.abc import Sequence
from hashlib import sha256

from clustermgr.auditlog.domain.findings import SealFinding
from clustermgr.auditlog.services import sealing
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.audit.seals import ChainLink
from clusters.models import AuditChain, AuditEntry


def record_findings(findings: Sequence[SealFinding]) -> None:
    """Record what a check has found, unless the last such entry says the same: every later check finds it again."""
    text = ", ".join(f"{finding.kind.value} {finding.first}-{finding.last}" for finding in findings)
    last = AuditEntry.objects.filter(event=AuditEvent.SEAL_BROKEN).order_by("pk").last()
    digest = sha256(text.encode()).hexdigest()[:16]  # the text may be cut off
    if last is None or not isinstance(last.details, dict) or last.details.get("digest") != digest:
        record(AuditEvent.SEAL_BROKEN, None, reason=text, digest=digest)


def follow_end(seen: ChainLink) -> ChainLink:
    """Return the last seal. Record if the log no longer has the one that was seen before.

    Seals alone cannot show that the whole log was emptied, or replaced by an older state.
    """
    ends = sealing.chain()
    last = sealing.last_link(ends)
    if seen == last or not seen.number or AuditEntry.objects.filter(number=seen.number, seal=seen.seal).exists():
        return last
    if seen.number > sealing.chain().deleted_number:
        record(AuditEvent.CHAIN_BROKEN, None, stored_end=last.number, last_entry=seen.number)
        AuditChain.objects.update(check_begun_at=None)
    return last
