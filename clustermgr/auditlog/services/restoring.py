"""Keeps the entries that are newer than a backup when it is restored. Otherwise a restore would erase who did what."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from itertools import islice
from tempfile import TemporaryFile
from typing import IO, Any

from django.conf import settings
from django.db import DatabaseError, transaction

from clustermgr.auditlog.services import sealing
from clusters.audit import entries
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.audit.seals import ChainLink
from clusters.models import AuditChain, AuditEntry

BATCH = 500


class KeptLog:
    """The audit log of the database that is replaced."""

    def __init__(self, file: IO[str]) -> None:
        self._file = file
        self._ends: AuditChain | None = None

    def read(self) -> None:
        """Copy the entries from the database, unless it is damaged."""
        try:
            ends = sealing.chain()
            for row in AuditEntry.objects.order_by("pk").values(*entries.FIELDS).iterator():
                self._file.write(f"{json.dumps(row, default=datetime.isoformat)}\n")
        except DatabaseError:
            return
        self._ends = ends

    @transaction.atomic
    def continue_restored(self, backup: str) -> bool:
        """Add the newer entries to the restored log, if they continue it. Return whether that was possible."""
        restored = sealing.last_link(sealing.chain())
        ends = self._ends
        is_continued = self.continues(restored)
        if ends and is_continued:
            newer = (row for row in self._rows() if row["number"] is None or row["number"] > restored.number)
            while batch := list(islice(newer, BATCH)):
                # The backup may have some of them without their seals.
                AuditEntry.objects.filter(key__in=[row["key"] for row in batch]).delete()
                AuditEntry.objects.bulk_create(AuditEntry(**row) for row in batch)
            AuditEntry.objects.filter(number__lte=ends.deleted_number).delete()
            ends.check_begun_at = None
            ends.save()
        previous = str(ends) if ends and ends.last_number else ""
        record(AuditEvent.BACKUP_RESTORED, None, backup, newer_entries_kept=is_continued, previous_seal=previous)
        return is_continued

    def continues(self, restored: ChainLink) -> bool:
        """Return whether this log continues the one that ends with that link."""
        if self._ends is None:
            return False
        if restored == ChainLink() or restored == sealing.deleted_link(self._ends):
            return True
        return any(ChainLink(row["number"], row["seal"]) == restored for row in self._rows())

    def _rows(self) -> Iterator[dict[str, Any]]:
        self._file.seek(0)
        return map(json.loads, self._file)


@contextmanager
def kept_log() -> Iterator[KeptLog]:
    """Return a place for the entries: a private file, because a million of them do not fit into memory."""
    with TemporaryFile("w+", encoding="ascii", dir=settings.VAR_DIR) as file:
        yield KeptLog(file)
