"""Marks a database whose restore has not finished: it still has the access and the open work of its backup.

The mark is a table. It arrives together with the data of the backup, and goes in the transaction that applies the
rules. It names the file with the previous database, from which the next restore learns what has ended since.
"""

from dataclasses import dataclass
from pathlib import Path

from django.db import connection

TABLE = "unfinished_restore"


@dataclass(frozen=True, slots=True)
class UnfinishedRestore:
    """`former` is None if no previous database was kept, or if its file is not on this computer."""

    former: Path | None


def marking_script(former: Path | None) -> str:
    """Return the SQL that marks a database, for both SQLite and PostgreSQL."""
    text = str(former.absolute() if former else "").replace("'", "''")
    return f"DROP TABLE IF EXISTS {TABLE}; CREATE TABLE {TABLE} AS SELECT CAST('{text}' AS text) AS former;"


def find() -> UnfinishedRestore | None:
    """Return the mark of the database. Raises DatabaseError."""
    if TABLE not in connection.introspection.table_names():
        return None
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT former FROM {TABLE}")  # noqa: S608 (a name from our code)
        former = Path(cursor.fetchone()[0])
    return UnfinishedRestore(former if former.is_file() else None)


def remove_mark() -> None:
    with connection.cursor() as cursor:
        cursor.execute(f"DROP TABLE {TABLE}")
