"""Remembers in the data folder on which database its console last ran, unless that is the folder's own SQLite file.

Only a running console writes this: `migrate` and `loaddata` may be a trial of a move, after which SQLite stays in use.
The folder's own file is never recorded, because a start that lacks DATABASE_URL must not lock out the real console.
"""

import logging
import secrets
import sqlite3
from contextlib import closing, suppress
from pathlib import Path

from django.conf import settings

from clustermgr.server.configuration import databases
from clustermgr.server.configuration.folders import (
    DATABASE_FILE,
    DATABASE_IN_USE_FILE,
    MOVED_DATABASE_FILE,
    OWN_SETTINGS,
)

log = logging.getLogger(__name__)


def recorded(folder: Path) -> str:
    """Return the description of the database, or "" if none is recorded. Raises OSError."""
    try:
        return (folder / DATABASE_IN_USE_FILE).read_text(encoding="utf-8", errors="replace").strip()
    except FileNotFoundError:
        return ""


def is_own_file() -> bool:
    """Whether this process uses the SQLite file in its data folder."""
    return _current() == databases.description(databases.sqlite(settings.VAR_DIR / DATABASE_FILE))


def setup_refusal() -> str:
    """Return why no new console may be set up in the database of this process, which has no users, or "".

    It would replace the stored password of the real administrator, and then this record. Raises OSError.
    """
    if settings.SETTINGS_MODULE != OWN_SETTINGS:
        return ""
    folder = settings.VAR_DIR
    if not is_own_file() and _may_have_accounts(folder / DATABASE_FILE):
        return (
            f"No new console was set up in {_current()}, because {folder / DATABASE_FILE} contains a console. Correct "
            'DATABASE_URL, or take the data along: see "Move from SQLite to PostgreSQL" in docs/run/processes.md. To '
            "start without data, use another CLUSTERMGR_VAR_DIR, or move that file out of the folder."
        )
    used = recorded(folder)
    if used == _current():
        return ""
    marks = [folder / DATABASE_IN_USE_FILE] if used else []
    if (folder / MOVED_DATABASE_FILE).exists() and not is_own_file():
        marks.append(folder / MOVED_DATABASE_FILE)
    if not marks:
        return ""
    reason = f"last ran on {used}" if used else "was moved to another database"
    return (
        f"No new console was set up in {_current()}, because the console in {folder} {reason}. Correct DATABASE_URL, "
        "or fill this database with `manage.py restore` (docs/run/processes.md). To start without data, use another "
        f"CLUSTERMGR_VAR_DIR, or move {' and '.join(map(str, marks))} out of the folder."
    )


def record() -> None:
    """Record the database of this process. A folder that cannot be written does not stop the console."""
    if settings.SETTINGS_MODULE != OWN_SETTINGS:
        return
    file = settings.VAR_DIR / DATABASE_IN_USE_FILE
    try:
        if is_own_file():
            if file.exists():  # on a read-only disk, deleting a missing file fails, too
                file.unlink(missing_ok=True)
        elif recorded(settings.VAR_DIR) != _current():
            _write(file, _current())
    except OSError as error:
        log.warning("%s cannot be updated, so commands may not notice a wrong DATABASE_URL: %s", file, error.strerror)


def _may_have_accounts(database: Path) -> bool:
    if not database.exists():
        return False
    try:
        with closing(sqlite3.connect(database)) as opened:
            has_table = opened.execute("SELECT 1 FROM sqlite_master WHERE name = 'auth_user'").fetchone()
            return bool(has_table and opened.execute("SELECT 1 FROM auth_user").fetchone())
    except sqlite3.Error:  # damaged, or not readable
        return True


def _current() -> str:
    return databases.description(settings.DATABASES["default"])


def _write(file: Path, line: str) -> None:
    draft = file.with_name(f"{file.name}.{secrets.token_hex(8)}")  # containers with one volume have equal process ids
    try:
        draft.write_text(f"{line}\n", encoding="utf-8", errors="replace")
        draft.replace(file)
    finally:
        with suppress(OSError):
            draft.unlink()
