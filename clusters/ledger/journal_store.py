"""Stores what a backend has sent for each operation in progress, for clusters that have no place for it."""

import asyncio
import logging
from collections.abc import Callable
from functools import partial

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.operations import OPEN
from clusters.domain.operations import Operation as OpenOperation
from clusters.domain.requests.restarts import as_sent, operation_key, sent_key
from clusters.ledger import interruptions, lease, processes, windows_reports
from clusters.ledger.database.faults import ERRORS, is_outage
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.models import Blob, Ledger, Operation

PREFIX = "journal/"  # followed by the id of the operation
TEMPORARY = f"{PREFIX}temporary/"  # followed by the name of a change that the backend must restore
RETRY_SECONDS = 1.0

log = logging.getLogger(__name__)


class JournalStore:
    """The journals of one cluster. Only the process that controls the cluster loads and saves them."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self._saving = asyncio.Lock()  # a thousand operations must not occupy all threads of the database

    async def load(self) -> list[tuple[OpenOperation, bytes | None]]:
        """Return the operations that were handed to the backend and have not ended, with their journals."""
        return await in_database_thread(self._load)

    async def save(self, key: str, journal: bytes) -> bool:
        """Return False if the operation has ended, or another process controls the cluster now."""
        return await self._persistently(key, partial(self._save, key, journal))

    async def save_report(self, key: str, suffix: str, packed: bytes) -> bool:
        """Keep the report of an operation beyond its end. Returns like `save`."""
        write = partial(windows_reports.save, self._cluster_id, suffix=suffix, packed=packed)
        return await self._persistently(key, partial(self._write, key, write))

    async def load_temporary(self) -> dict[str, bytes]:
        """Return the temporary changes that are not restored yet, by name. They outlast their operations."""
        return await in_database_thread(self._load_temporary)

    async def save_temporary(self, name: str, body: bytes | None) -> bool:
        """Store a temporary change, or delete it with None. Return False if another process controls the cluster."""
        return await self._persistently(name, partial(self._save_temporary, name, body))

    async def _persistently(self, key: str, save: Callable[[], bool]) -> bool:
        async with self._saving:
            while True:
                try:
                    return await in_database_thread(save)
                except ERRORS as error:
                    if not is_outage(error):
                        raise
                    # Giving up would leave the work half done.
                    log.warning(
                        "cluster %s: the journal of %s is saved later: %r", log_name(self._cluster_id), key, error
                    )
                await asyncio.sleep(RETRY_SECONDS)

    async def delete_ended(self) -> set[str]:
        """Delete the journals of operations that have ended, and return the keys of those in progress."""
        return await in_database_thread(self._delete_ended)

    def _load(self) -> list[tuple[OpenOperation, bytes | None]]:
        if not self._lease().exists():
            return []
        journals = {name: bytes(body) for name, body in self._journals().values_list("name", "body")}
        loaded = []
        overdue = interruptions.overdue_operations(self._cluster_id, timezone.now())
        for row in self._open_operations().filter(submitted_at__isnull=False).order_by("id"):
            try:
                command = codec.decode(row.command)
            except codec.Unreadable:
                continue  # the ledger ends its operation as failed
            operation = OpenOperation(
                row.key, command, cancel_requested=row.cancel_requested, deadline=row.deadline,
                is_overdue=row.key in overdue, has_stopped=row.has_stopped,
            )  # fmt: skip
            loaded.append((as_sent(operation), journals.get(_journal_name(row.pk, row.has_stopped))))
        return loaded

    def _save(self, key: str, journal: bytes) -> bool:
        return self._write(key, partial(self._save_journal, journal=journal, is_start=key != operation_key(key)))

    def _write(self, key: str, write: Callable[[int], None]) -> bool:
        with transaction.atomic():
            # The regular renewal skips a lease whose row is locked, which it is during many saves in a row.
            holds_lease = lease.extend(self._cluster_id, processes.own_name(), lease.clock())
            rows = self._open_operations().filter(key=operation_key(key))
            operation = rows.values_list("pk", flat=True).first()
            if not holds_lease or operation is None:
                return False
            write(operation)
            return True

    def _save_journal(self, operation: int, journal: bytes, is_start: bool) -> None:
        values = {"at": timezone.now(), "body": journal}
        name = _journal_name(operation, is_start)
        Blob.objects.update_or_create(cluster_id=self._cluster_id, name=name, defaults=values)

    def _load_temporary(self) -> dict[str, bytes]:
        if not self._lease().exists():
            return {}
        blobs = Blob.objects.filter(cluster_id=self._cluster_id, name__startswith=TEMPORARY)
        return {blob.name.removeprefix(TEMPORARY): bytes(blob.body) for blob in blobs}

    def _save_temporary(self, name: str, body: bytes | None) -> bool:
        with transaction.atomic():
            if not lease.extend(self._cluster_id, processes.own_name(), lease.clock()):
                return False
            if body is None:
                Blob.objects.filter(cluster_id=self._cluster_id, name=TEMPORARY + name).delete()
            else:
                values = {"at": timezone.now(), "body": body}
                Blob.objects.update_or_create(cluster_id=self._cluster_id, name=TEMPORARY + name, defaults=values)
            return True

    def _delete_ended(self) -> set[str]:
        # The journals first: one that is saved meanwhile belongs to an operation that is read afterwards, or stays.
        stored = dict(self._journals().values_list("name", "pk"))
        rows = list(self._open_operations().values_list("pk", "key", "has_stopped"))
        needed = {_journal_name(operation, has_stopped) for operation, _key, has_stopped in rows}
        if ended := [blob for name, blob in stored.items() if name not in needed]:
            Blob.objects.filter(pk__in=ended).delete()
        return {sent_key(key, has_stopped) for _operation, key, has_stopped in rows}

    def _lease(self) -> QuerySet[Ledger]:
        return Ledger.objects.filter(cluster_id=self._cluster_id, lease_holder=processes.own_name())

    def _journals(self) -> QuerySet[Blob]:
        blobs = Blob.objects.filter(cluster_id=self._cluster_id, name__startswith=PREFIX)
        return blobs.exclude(name__startswith=TEMPORARY)

    def _open_operations(self) -> QuerySet[Operation]:
        return Operation.objects.filter(cluster_id=self._cluster_id, status__in=list(OPEN))


def _journal_name(operation: int, has_stopped: bool) -> str:
    return sent_key(f"{PREFIX}{operation}", has_stopped)
