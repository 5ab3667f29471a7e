"""Stops commands that would work in a wrong folder, or on the SQLite database that a move has left behind.

This happens before the settings are read, because they would create a new installation.
"""

import sqlite3
import sys
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from clustermgr.server import database_in_use
from clustermgr.server.configuration import databases, folders
from clustermgr.server.configuration.environment import SettingError, text
from clustermgr.server.configuration.folders import (
    AUDIT_KEYS_FILE,
    DATABASE_FILE,
    DATABASE_IN_USE_FILE,
    MOVED_DATABASE_FILE,
    SECRET_KEY_FILE,
)

NEED_DATABASE = frozenset("backup checkupgrade clearsessions dbshell dumpdata runcontroller serve".split())
"""With DATABASE_URL, they also work on a computer that has no folder yet."""
NEED_DATABASE_AND_KEYS = frozenset(
    "addcluster changepassword checkaudit copycluster createsuperuser createtoken createvm firststart loaddata "
    "loaddemo removedemo resetcluster resetfactor rotatekeys selftest validatecluster".split()
)
WORK_ON_DATABASE = NEED_DATABASE | NEED_DATABASE_AND_KEYS | {"flush", "migrate", "run", "shell"}
"""Not `restore`, which replaces the database: a backup of SQLite can only be restored without DATABASE_URL."""


def require_installation(arguments: Sequence[str]) -> None:
    """Raise SettingError if the command in these arguments would work on a missing or an abandoned installation."""
    name = "".join(arguments[:1])
    folder = folders.data()
    if only_asks_for_help(arguments):
        return
    try:
        if name in WORK_ON_DATABASE and not text("DATABASE_URL"):
            _require_sqlite_in_use(folder)
        elif name in WORK_ON_DATABASE or name == "restore":
            _warn_of_other_database(folder)
        if name in NEED_DATABASE | NEED_DATABASE_AND_KEYS:
            _require_files(name, folder)
    except OSError as error:
        raise SettingError(f"CLUSTERMGR_VAR_DIR: {folder} cannot be used: {error.strerror}") from error


def only_asks_for_help(arguments: Sequence[str]) -> bool:
    return bool({"-h", "--help", "--version"} & set(arguments))


def _require_sqlite_in_use(folder: Path) -> None:
    advice = "Set the variable as the console has it (docs/run/processes.md). To return to SQLite instead"
    if used := database_in_use.recorded(folder):
        raise SettingError(
            f"DATABASE_URL: the variable is not set, but the console in {folder} last ran on {used}. "
            f"{advice}, delete the file {folder / DATABASE_IN_USE_FILE}"
        )
    if (folder / MOVED_DATABASE_FILE).exists() and _missing_database(folder):
        raise SettingError(
            f"DATABASE_URL: the variable is not set, but the data in {folder} was moved to another database. "
            f"{advice}, rename {folder / MOVED_DATABASE_FILE} to {DATABASE_FILE}, or remove it to start without data"
        )


def _warn_of_other_database(folder: Path) -> None:
    """Only warn: a move begins like this, and one database can have several addresses, such as that of a pooler."""
    try:
        used = database_in_use.recorded(folder)
        url = text("DATABASE_URL")
        named = databases.configuration(url) if url else databases.sqlite(folder / DATABASE_FILE)
    except OSError, ValueError:  # the settings report what keeps the command from working
        return
    if used and used != databases.description(named):
        sys.stderr.write(f"Warning: the console in {folder} last ran on {used}. DATABASE_URL does not name it now.\n")


def _require_files(command: str, folder: Path) -> None:
    advice = "Set the variable to the folder that the console uses."
    if text("DATABASE_URL"):
        missing = _missing_keys(command, folder)
    else:
        missing = _missing_database(folder)
        advice += " If the console uses PostgreSQL, set DATABASE_URL."
    if missing:
        raise SettingError(
            f"CLUSTERMGR_VAR_DIR: {folder} contains no installation of the console ({missing} is missing). "
            f"{advice} To create an installation, run `manage.py migrate`"
        )


def _missing_keys(command: str, folder: Path) -> str:
    are_given = text("CLUSTERMGR_SECRET_KEY") or text("CLUSTERMGR_AUDIT_KEYS")
    are_stored = any((folder / name).exists() for name in (SECRET_KEY_FILE, AUDIT_KEYS_FILE))
    return "" if command in NEED_DATABASE or are_given or are_stored else f"the file {SECRET_KEY_FILE}"


def _missing_database(folder: Path) -> str:
    file = folder / DATABASE_FILE
    return "" if file.exists() and not _is_empty(file) else f"the database {DATABASE_FILE}"


def _is_empty(database: Path) -> bool:
    """Whether the file has no tables: each command that connects to a missing database leaves such a file."""
    try:
        with closing(sqlite3.connect(database, timeout=0)) as opened:
            return not opened.execute("SELECT 1 FROM sqlite_master").fetchone()
    except sqlite3.Error:  # the command reports a database that is damaged or in use
        return False
