"""Finds the objects that changed after a sequence number. Every row has the number of its last change.

This is one query for all tables, because every page runs it after each commit.
"""

from collections.abc import Mapping
from functools import cache
from weakref import WeakSet

from django.db import connection
from django.db.models import Model

from clusters.domain.values.registries import Registry
from clusters.ledger import mapping
from clusters.models import Incident, LogEntry, Operation, Source
from clusters.models.run import RUN_MODELS

SOURCE = "source"
"""The pseudo-kind of changes in the sources of a cluster: one stopped responding, or responds again."""

CHANGING_ROWS: Registry[str, type[Model]] = Registry()
"""By kind: further models with `cluster` and `seq`, which other apps add."""

Changed = Mapping[str, Mapping[str, bool]]
"""For each kind, the keys of the changed objects, and whether each was deleted."""

_PERMANENT: dict[str, tuple[type[Model], str]] = {
    "operation": (Operation, "key"),
    "event": (LogEntry, "id"),
    "incident": (Incident, "id"),
    SOURCE: (Source, "name"),
}
"""Other tables with sequence numbers and the columns of their keys. Their rows are never marked as deleted."""

_prepared_in = WeakSet[object]()  # connections to PostgreSQL


def changes_since(cluster: int, seq: int) -> Changed:
    """Return all objects of the cluster that changed after this sequence number."""
    changed: dict[str, dict[str, bool]] = {}
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            # PostgreSQL takes five times as long to plan this query as to run it. It keeps the plan of a prepared one.
            if connection.connection not in _prepared_in:
                cursor.execute(f"PREPARE changes_since (bigint, bigint) AS {_statement('$1', '$2')}")
                _prepared_in.add(connection.connection)
            cursor.execute("EXECUTE changes_since (%s, %s)", [cluster, seq])
        else:
            cursor.execute(_statement("%(cluster)s", "%(seq)s"), {"cluster": cluster, "seq": seq})
        for kind, key, gone in cursor.fetchall():
            changed.setdefault(kind, {})[key] = bool(gone)
    return changed


@cache
def _statement(cluster: str, seq: str) -> str:
    """Return the query, with these placeholders for its two values."""
    quote = connection.ops.quote_name
    observed = [(table.item.kind, table.model, quote("key"), quote("gone")) for table in mapping.mappings()]
    runs = {kind: (model, "id") for kind, model in {**RUN_MODELS, **CHANGING_ROWS}.items()}
    permanent = [
        # PostgreSQL refuses a union of numbers and texts.
        (kind, model, f"CAST({quote(column)} AS varchar(255))", "FALSE")
        for kind, (model, column) in {**_PERMANENT, **runs}.items()
    ]
    changed = f"cluster_id = {cluster} AND seq > {seq}"
    return " UNION ALL ".join(
        # Kinds, tables and columns are constants of the program; values are parameters.
        f"SELECT '{kind}', {key}, {gone} FROM {quote(model._meta.db_table)} WHERE {changed}"  # noqa: S608
        for kind, model, key, gone in (*observed, *permanent)
    )
