"""Reads the rows and the structure of a console's database."""

import re
import sqlite3
from contextlib import closing

CHANGED_BY_MIGRATE = {"django_migrations", "sqlite_sequence"}
REPLACED = {"clusters_apitoken": {"release"}, "clusters_limitedpermission": {"release"}}
"""Columns whose meaning a migration has moved to another one. test_powers.py checks that meaning."""


def rows_of(folder):
    """Return the rows of every table by their primary key, each as names and values."""
    with closing(sqlite3.connect(folder / "console.sqlite3")) as database:
        database.row_factory = sqlite3.Row
        tables = [name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        return {table: _rows(database, table) for table in tables if table not in CHANGED_BY_MIGRATE}


def _rows(database, table):
    (key,) = database.execute("SELECT name FROM pragma_table_info(?) WHERE pk", (table,)).fetchone()
    return {row[key]: dict(row) for row in database.execute(f'SELECT * FROM "{table}"')}  # noqa: S608


def lost_rows(before, after):
    """Return the table and key of each row that is gone, or has lost or changed a value."""
    return [
        f"{table} {key}"
        for table, rows in before.items()
        for key, row in rows.items()
        if _lost_columns(row, after.get(table, {}).get(key, {})) - REPLACED.get(table, set())
    ]


def _lost_columns(before, after):
    return {name for name, _value in before.items() - after.items()}


def structure_of(folder):
    """Return the migrations, and the definitions of all tables and indexes. The order of columns does not count."""
    with closing(sqlite3.connect(folder / "console.sqlite3")) as database:
        definitions = database.execute("SELECT name, sql FROM sqlite_master WHERE sql IS NOT NULL")
        parts = {name: sorted(re.split(r", | \(|\)$", sql)) if " TABLE " in sql else sql for name, sql in definitions}
        for name in ("unique_primary_email", "unique_verified_email"):
            parts[name] = parts[name].removesuffix(" = 1")  # Django 5.2 wrote the same condition without it
        return parts, set(database.execute("SELECT app, name FROM django_migrations"))
