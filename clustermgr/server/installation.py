"""Stops commands that need an existing installation, before the settings would create a new one in a wrong folder."""

import sqlite3
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from clustermgr.server.configuration import folders
from clustermgr.server.configuration.environment import SettingError, text
from clustermgr.server.configuration.folders import AUDIT_KEYS_FILE, DATABASE_FILE, SECRET_KEY_FILE

NEED_DATABASE = frozenset("backup checkupgrade clearsessions dbshell dumpdata runcontroller serve".split())
"""With DATABASE_URL, they also work on a computer that has no folder yet."""
NEED_DATABASE_AND_KEYS = frozenset(
    "addcluster changepassword checkaudit copycluster createsuperuser createtoken createvm firststart loaddata "
    "loaddemo removedemo resetcluster resetfactor rotatekeys selftest validatecluster".split()
)


def require_installation(arguments: Sequence[str]) -> None:
    """Raise SettingError if the command in these arguments needs an installation, and the folder has none."""
    name = "".join(arguments[:1])
    folder = folders.data()
    if name not in NEED_DATABASE | NEED_DATABASE_AND_KEYS or {"-h", "--help", "--version"} & set(arguments):
        return
    try:
        missing = _missing_keys(name, folder) if text("DATABASE_URL") else _missing_database(folder)
    except OSError as error:
        raise SettingError(f"CLUSTERMGR_VAR_DIR: {folder} cannot be used: {error.strerror}") from error
    if missing:
        raise SettingError(
            f"CLUSTERMGR_VAR_DIR: {folder} contains no installation of the console ({missing} is missing). "
            "Set the variable to the folder that the console uses. To create an installation, run `manage.py migrate`"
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
