"""Seals stored entries, and deletes old ones.

Entries get their numbers here, in the order in which they become visible. The lock on the row of the chain lets one
process seal at a time, while requests store further entries without waiting.
"""

from datetime import datetime, timedelta
from itertools import takewhile

from django.db import connection, transaction
from django.db.models import Max

from clustermgr.auditlog.domain.findings import has_valid_seal
from clusters.audit import entries
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.audit.seals import ChainLink, End, end_parts, seal_parts
from clusters.ledger import retentions
from clusters.models import AuditChain, AuditEntry
from clusters.models.query_internals import any_row_without

BATCH = 1000
MAX_DELETED = 10_000  # in one transaction


def chain() -> AuditChain:
    """Return the stored ends of the chain, or those of an empty one."""
    return AuditChain.objects.filter(pk=1).first() or AuditChain(pk=1)


def last_link(ends: AuditChain) -> ChainLink:
    """Return the newest sealed entry."""
    return ChainLink(ends.last_number, ends.last_seal)


def deleted_link(ends: AuditChain) -> ChainLink:
    """Return the newest entry that was deleted because of its age."""
    return ChainLink(ends.deleted_number, ends.deleted_seal)


def seal(now: datetime) -> int:
    """Seal the oldest entries that have no seal, and return their number. Without such entries, this is one query."""
    if not any_row_without(AuditEntry, "number"):
        return 0
    waiting = AuditEntry.objects.filter(number=None)
    keys = entries.keys()
    now = now.replace(microsecond=now.microsecond // 1000 * 1000)
    with transaction.atomic():
        ends = _locked_chain()
        link = _continued_link(ends)
        stored_at = connection.ops.adapt_datetimefield_value(now)
        sealed = []
        for pk, signature in waiting.order_by("pk").values_list("pk", "signature")[:BATCH]:
            link = ChainLink(link.number + 1, keys.sign(seal_parts(link.seal, link.number + 1, now, signature)))
            sealed.append((link.number, stored_at, link.seal, pk))
        with connection.cursor() as cursor:  # `bulk_update` takes twenty times as long
            cursor.executemany("UPDATE clusters_auditentry SET number=%s, sealed_at=%s, seal=%s WHERE id=%s", sealed)
        ends.last_number, ends.last_seal, ends.last_proof = link.number, link.seal, keys.sign(end_parts(End.LAST, link))
        ends.save(update_fields=["last_number", "last_seal", "last_proof"])
    return len(sealed)


def seal_all(now: datetime) -> None:
    """Seal all entries that have no seal."""
    while seal(now) == BATCH:
        pass


def delete_old(now: datetime) -> int:
    """Delete the oldest entries that have exceeded their time, keep their last seal, and return their number."""
    start = deleted_link(chain())
    proven = _old_link(start, now - timedelta(days=retentions.audit_days()))
    if proven == start:
        return 0
    with transaction.atomic():
        ends = _locked_chain()
        if deleted_link(ends) != start:  # another process was faster
            return 0
        count = AuditEntry.objects.filter(number__lte=proven.number).delete()[0]
        ends.deleted_number = proven.number
        ends.deleted_seal = proven.seal
        ends.deleted_proof = entries.keys().sign(end_parts(End.DELETED, proven))
        ends.save(update_fields=["deleted_number", "deleted_seal", "deleted_proof"])
        record(AuditEvent.ENTRIES_DELETED, None, count=count, last_number=proven.number, last_seal=proven.seal)
    return count


def _old_link(start: ChainLink, limit: datetime) -> ChainLink:
    """Return up to which entry to delete next.

    Only a valid seal proves an age. Otherwise somebody could change a date to have the console delete entries.
    """
    keys = entries.keys()
    link = start
    proven = start
    while proven.number - start.number < MAX_DELETED:
        rows = entries.read(AuditEntry.objects.filter(number__gt=link.number).order_by("number")[:BATCH])
        old = list(takewhile(lambda entry: entry.sealed_at is None or entry.sealed_at < limit, rows))
        for entry in old:
            is_valid = has_valid_seal(keys, link, entry)
            link = ChainLink(entry.number or 0, entry.seal)
            proven = link if is_valid else proven
        if len(old) < BATCH:
            break
    return proven


def _locked_chain() -> AuditChain:
    AuditChain.objects.bulk_create([AuditChain(pk=1)], ignore_conflicts=True)
    return AuditChain.objects.select_for_update().get(pk=1)


def _continued_link(ends: AuditChain) -> ChainLink:
    """Return the link after which to seal. If somebody has moved the end, record that: its new proof would hide it."""
    link = last_link(ends)
    highest = AuditEntry.objects.aggregate(number=Max("number"))["number"] or 0
    if highest > link.number or not entries.keys().verifies_end(ends.last_proof, End.LAST, link):
        record(AuditEvent.CHAIN_BROKEN, None, stored_end=link.number, last_entry=highest)
    return ChainLink(max(link.number, highest), link.seal)
