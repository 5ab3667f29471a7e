"""The sample cluster, stored as a controller does. With SQLite, each further test inserts the same rows again, which is
much faster."""

from dataclasses import dataclass, replace
from typing import Any
from uuid import uuid4

from django.apps import apps
from django.db import connection, transaction
from django.utils import timezone

from clusters.ledger import snapshots
from clusters.ledger.snapshots import Snapshot
from clusters.models import AuditEntry, Cluster, Ledger, Source
from clusters.operations import services
from tests.support import sample_cluster


@dataclass(frozen=True)
class StoredCluster:
    """The rows by `INSERT` statement, and the snapshot that pages read."""

    rows: tuple[tuple[str, list[tuple[Any, ...]]], ...]
    snapshot: Snapshot


_stored: StoredCluster | None = None


def add() -> Cluster:
    """Store the sample cluster in an empty database, and return it."""
    global _stored
    if _stored is not None:
        return _insert(_stored)
    cluster = services.add_cluster("ams", "hv-ams", "simulator")
    sample_cluster.store(cluster)
    if connection.vendor == "sqlite":
        _stored = StoredCluster(tuple(_rows()), snapshots.current(cluster.pk))
    return cluster


def _rows() -> Any:
    tables = {
        model._meta.db_table for label in ("clusters", "vms") for model in apps.get_app_config(label).get_models()
    }
    with connection.cursor() as cursor:
        for table in sorted(tables - {AuditEntry._meta.db_table}):  # a test may have entries already
            columns = [column.name for column in connection.introspection.get_table_description(cursor, table)]
            # As an expression, a value stays as it is stored: SQLite converts only plain columns.
            values = ", ".join(f'coalesce("{name}", NULL)' for name in columns)
            found = cursor.execute(f'SELECT {values} FROM "{table}"').fetchall()  # noqa: S608
            if found:
                yield f'INSERT INTO "{table}" VALUES ({", ".join(["%s"] * len(columns))})', found  # noqa: S608


def _insert(stored: StoredCluster) -> Cluster:
    # In one transaction, because rows refer to others that are inserted later.
    with transaction.atomic(), connection.cursor() as cursor:
        for statement, rows in stored.rows:
            cursor.executemany(statement, rows)
    # What is cached for an earlier test belongs to another history.
    now, epoch = timezone.now(), uuid4().hex
    Ledger.objects.update(epoch=epoch, read_at=now)
    Source.objects.update(seen_at=now)
    cluster = Cluster.objects.get()
    snapshots._snapshots[cluster.pk] = replace(stored.snapshot, epoch=epoch, read_at=now)
    return cluster
