"""Writes many observed rows with one prepared statement, because thousands of objects may change in one commit.

Django's `bulk_create` takes ten times as long, because it creates a model instance for each row.
"""

from collections.abc import Sequence
from functools import cache
from typing import Any

from django.db import connection
from django.db.models import Model

from clusters.domain.items import Item
from clusters.ledger.mapping import Mapping
from clusters.models import Observed

LEDGER_COLUMNS = ("cluster", "seq", "source", "gone")


def upsert(mapping: Mapping, cluster_id: int, seq: int, items: Sequence[tuple[Item, str]]) -> None:
    """Insert or replace the rows of these items. Each item comes with the name of its source."""
    stored = zip(items, mapping.rows([item for item, _ in items]), strict=True)
    rows = [(cluster_id, seq, source, False, *values) for (_, source), values in stored]
    if rows:
        with connection.cursor() as cursor:
            cursor.executemany(_statement(mapping.model, mapping.columns), rows)


def insert(model: type[Model], columns: Sequence[str], rows: Sequence[Sequence[Any]]) -> None:
    """Insert rows of any table, except those that exist. Times and JSON must have the form of the database."""
    if rows:
        quote = connection.ops.quote_name
        names, placeholders = ", ".join(map(quote, columns)), ", ".join(["%s"] * len(columns))
        statement = f"INSERT INTO {quote(model._meta.db_table)} ({names}) VALUES ({placeholders})"  # noqa: S608
        with connection.cursor() as cursor:
            cursor.executemany(f"{statement} ON CONFLICT DO NOTHING", rows)


@cache
def _statement(model: type[Observed], columns: Sequence[str]) -> str:
    """Return the statement that inserts or replaces one row."""
    fields = (model._meta.get_field(column) for column in (*LEDGER_COLUMNS, *columns))
    names = [connection.ops.quote_name(str(getattr(field, "column", ""))) for field in fields]
    unique = [connection.ops.quote_name(column) for column in ("cluster_id", "key")]
    updates = ", ".join(f"{name} = excluded.{name}" for name in names if name not in unique)
    placeholders = ", ".join(["%s"] * len(names))
    table = connection.ops.quote_name(model._meta.db_table)
    # All names are columns of the models; all values are parameters.
    return (
        f"INSERT INTO {table} ({', '.join(names)}) VALUES ({placeholders}) "  # noqa: S608
        f"ON CONFLICT ({', '.join(unique)}) DO UPDATE SET {updates}"
    )
