"""Backup and restore of an SQLite database, also while the console writes to it.

A restored database never meets the write-ahead log of the former one: SQLite would apply that log to the new file and
destroy it. The former database is renamed together with its log and stays complete.
"""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from itertools import count
from pathlib import Path

from django.core.management.base import CommandError

from clustermgr.server.backups import unfinished
from clustermgr.server.backups.files import complete_or_absent
from clustermgr.server.backups.unfinished import UnfinishedRestore

FORMER = ".before-restore"
HEADER = b"SQLite format 3\0"
LOCK_WAIT_SECONDS = 20
_DRAFT = ".restored"
_PARTS = ("", "-wal", "-shm")  # the database first: see `finish_renaming`


def save(database: Path, backup: Path) -> None:
    """Copy the database into a new file, without sessions. Raises CommandError."""
    with complete_or_absent(backup) as draft, _reported():
        _copy(database, draft)


def restore(backup: Path, database: Path, interrupted: UnfinishedRestore | None = None) -> Path | None:
    """Replace the database with the backup, marked as unfinished. Return the former database. Raises CommandError."""
    aside = _former(database, _free_number(database))
    former = aside if database.exists() else None
    if interrupted:
        former = interrupted.former
    for part in _PARTS[1:]:  # a log without its database
        _with_part(aside, part).unlink(missing_ok=True)
    if not database.exists():  # `finish_renaming` would give its log to another database
        _rename(database, aside)
    draft = _with_part(database, _DRAFT)
    draft.unlink(missing_ok=True)
    with complete_or_absent(draft) as new, _reported():
        _copy(backup, new)
        with closing(_opened(new)) as copy:
            copy.executescript(unfinished.marking_script(former))
    _rename(database, aside)
    draft.rename(database)
    return former


def finish_renaming(database: Path) -> None:
    """Put the draft in place, if a restore was interrupted after it had renamed the database."""
    draft = _with_part(database, _DRAFT)
    if draft.exists() and not database.exists():
        _rename(database, _former(database, max(1, _free_number(database) - 1)))
        draft.rename(database)


def is_database(file: Path) -> bool:
    """Return whether the file begins like a database of SQLite. Raises CommandError."""
    try:
        with file.open("rb") as opened:
            return opened.read(len(HEADER)) == HEADER
    except OSError as error:
        raise CommandError(f"{file} cannot be read: {error.strerror or error}.") from error


def migrations(backup: Path) -> set[tuple[str, str]]:
    """Return the migrations in the backup, as app and name. Raises CommandError."""
    try:
        with closing(_opened(backup)) as stored:
            return set(stored.execute("SELECT app, name FROM django_migrations"))
    except sqlite3.Error as error:
        raise CommandError(f"{backup} is not a backup of the console's SQLite database ({error}).") from error


def rows(backup: Path, table: str) -> list[dict[str, str]]:
    """Return the values of each row as text, without NULL. An older backup may lack the table. Raises CommandError."""
    with _reported(), closing(_opened(backup)) as stored:
        if not stored.execute("SELECT 1 FROM sqlite_master WHERE name = ?", [table]).fetchone():
            return []
        stored.row_factory = sqlite3.Row
        found = map(dict, stored.execute(f"SELECT * FROM {table}"))  # noqa: S608 (a name from our code)
        return [{name: str(value) for name, value in row.items() if value is not None} for row in found]


def _copy(source: Path, target: Path) -> None:
    with closing(_opened(source)) as stored, closing(sqlite3.connect(target, isolation_level=None)) as copy:
        stored.backup(copy)
        copy.execute("PRAGMA journal_mode=DELETE")  # the copy is one file
        problems = [str(text) for (text,) in copy.execute("PRAGMA integrity_check(3)") if text != "ok"]
        if problems:
            raise CommandError(f"The database {source} is damaged: {'; '.join(problems)}.")
        # Session keys would also remain readable in pages that are no longer used: VACUUM writes the file again.
        copy.execute("DELETE FROM django_session")
        copy.execute("VACUUM")


def _opened(path: Path) -> sqlite3.Connection:
    if not path.is_file():
        raise CommandError(f"{path} does not exist.")
    # Through a URI, because `connect` would make an empty database where there is none.
    return sqlite3.connect(f"{path.absolute().as_uri()}?mode=rw", uri=True, timeout=LOCK_WAIT_SECONDS)


def _free_number(database: Path) -> int:
    """Return the number for the next former database. Those of earlier restores stay: one may be the original."""
    return next(number for number in count(1) if not _former(database, number).exists())


def _rename(database: Path, target: Path) -> None:
    for part in _PARTS:
        if _with_part(database, part).exists():
            _with_part(database, part).rename(_with_part(target, part))


def _former(database: Path, number: int) -> Path:
    return _with_part(database, FORMER if number == 1 else f"{FORMER}-{number}")


def _with_part(file: Path, part: str) -> Path:
    return file.with_name(file.name + part)


@contextmanager
def _reported() -> Iterator[None]:
    try:
        yield
    except sqlite3.Error as error:
        raise CommandError(f"SQLite reports: {error}.") from error
