"""Finds out whether a console uses the database, because a restore must not replace it then.

SQLite: each console holds a shared lock on a file beside the database, and a restore needs that lock for itself.
PostgreSQL: each console keeps at least one connection open.
"""

import fcntl
import logging
import os
import sqlite3
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from django.core.management.base import CommandError
from django.db import DatabaseError, connection

from clustermgr.server.backups import unfinished

log = logging.getLogger(__name__)

PASSING_SECONDS = 1.0
"""PostgreSQL briefly lists connections that have just ended, and new ones of this process without their name."""


def mark_in_use() -> None:
    """Mark the database as used for as long as this process lives. Raises CommandError during a restore."""
    if connection.vendor == "sqlite":
        log.info("SQLite %s", sqlite3.sqlite_version)
        if _lock(fcntl.LOCK_SH) is None:
            raise CommandError("A backup is being restored. Start the console when that is done.")
    with suppress(DatabaseError):  # a console may start before its database
        if unfinished.find():
            raise CommandError("A restore has not finished. If it was interrupted, run `manage.py restore` again.")
        if connection.vendor != "sqlite":
            connection.close()  # back to the pool, which keeps it open


@contextmanager
def exclusive_use() -> Iterator[None]:
    """Ensure that no console uses the database. With SQLite, none can start inside the block. Raises CommandError."""
    if connection.vendor != "sqlite":
        if _other_programs():
            time.sleep(PASSING_SECONDS)
        if programs := _other_programs():
            raise CommandError(f"Other programs use the database: {programs}. Stop them, then restore.")
        yield
        return
    lock = _lock(fcntl.LOCK_EX)
    if lock is None:
        raise CommandError("A console is running on this database. Stop every console, then restore.")
    try:
        yield
    finally:
        os.close(lock)


def _lock(kind: int) -> int | None:
    """Return the descriptor that holds the lock, or None if another process has it."""
    descriptor = os.open(f"{connection.settings_dict['NAME']}.lock", os.O_RDWR | os.O_CREAT, 0o600)
    try:
        fcntl.flock(descriptor, kind | fcntl.LOCK_NB)
    except BlockingIOError:
        os.close(descriptor)
        return None
    return descriptor


def _other_programs() -> str:
    """Return the names of the other programs that are connected as the same user."""
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT string_agg(DISTINCT coalesce(nullif(application_name, ''), 'unnamed'), ', ') FROM pg_stat_activity"
            " WHERE datname = current_database() AND usename = current_user"
            " AND application_name <> current_setting('application_name')"
        )
        (names,) = cursor.fetchone()
    return names or ""
