"""Finds the objects that changed after a sequence number. Every row has the number of its last change.

This is one query for all tables, because every page runs it after each commit.
"""

from collections.abc import Mapping
from functools import cache

from django.db import connection
from django.db.models import Model

from clusters.ledger import mapping
from clusters.models import Incident, LogEntry, Operation, PatchingRun, Source, ValidationRun

SOURCE = "source"
"""The pseudo-kind of changes in the sources of a cluster: one stopped responding, or responds again."""

Changed = Mapping[str, Mapping[str, bool]]
"""For each kind, the keys of the changed objects, and whether each was deleted."""

_PERMANENT: dict[str, tuple[type[Model], str]] = {
    "operation": (Operation, "key"),
    "event": (LogEntry, "id"),
    "incident": (Incident, "id"),
    "patching": (PatchingRun, "id"),
    "validation": (ValidationRun, "id"),
    SOURCE: (Source, "name"),
}
"""Other tables with sequence numbers and the columns of their keys. Their rows are never marked as deleted."""


def changes_since(cluster: int, seq: int) -> Changed:
    """Return all objects of the cluster that changed after this sequence number."""
    statement, tables = _statement()
    changed: dict[str, dict[str, bool]] = {}
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            # psycopg would write the numbers into the text, too, but examine so long a text again at each call.
            cursor.execute(statement % ((int(cluster), int(seq)) * tables))
        else:
            cursor.execute(statement, [cluster, seq] * tables)
        for kind, key, gone in cursor.fetchall():
            changed.setdefault(kind, {})[key] = bool(gone)
    return changed


@cache
def _statement() -> tuple[str, int]:
    """Return the query and the number of its tables."""
    quote = connection.ops.quote_name
    observed = [(table.item.kind, table.model, quote("key"), quote("gone")) for table in mapping.mappings()]
    permanent = [
        # PostgreSQL refuses a union of numbers and texts.
        (kind, model, f"CAST({quote(column)} AS varchar(255))", "FALSE")
        for kind, (model, column) in _PERMANENT.items()
    ]
    selects = [
        # Kinds, tables and columns are constants of the program; values are parameters.
        f"SELECT '{kind}', {key}, {gone} FROM {quote(model._meta.db_table)} WHERE cluster_id = %s AND seq > %s"  # noqa: S608
        for kind, model, key, gone in (*observed, *permanent)
    ]
    return " UNION ALL ".join(selects), len(selects)
