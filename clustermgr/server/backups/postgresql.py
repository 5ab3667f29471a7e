"""Backup and restore of a PostgreSQL database by its own programs, which know every type, sequence and constraint.

The restore is one transaction: it replaces all tables of the console, or changes nothing.
"""

import os
import re
import subprocess
from collections.abc import Mapping, Sequence
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django.core.management.base import CommandError
from django.db.backends.postgresql.client import DatabaseClient

from clustermgr.server.backups import sqlite
from clustermgr.server.backups.files import complete_or_absent

MAX_SECONDS = 12 * 3600
_DROP_TABLES = """
DO $$ DECLARE name text; BEGIN
  FOR name IN SELECT format('%I.%I', schemaname, tablename) FROM pg_tables
    WHERE schemaname = current_schema() AND tableowner = current_user
  LOOP EXECUTE 'DROP TABLE ' || name || ' CASCADE'; END LOOP;
END $$"""
HEADER_BYTES = 2000  # of a script: before any data
_UNKNOWN_SETTING = b"\nSET transaction_timeout = 0;\n"
"""Written by client programs from version 17 on."""
_NO_TIME_LIMIT = "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout'"
"""Does the same where the server knows the setting."""
_COPY = re.compile(r"^COPY [^\n]* \((?P<names>[^\n]*)\) FROM stdin;\n(?P<lines>.*?)^\\\.$", re.MULTILINE | re.DOTALL)


def save(database: Mapping[str, Any], backup: Path) -> None:
    """Write the database into a new file, without sessions. Raises CommandError."""
    with complete_or_absent(backup) as draft:
        options = ["--format=custom", "--no-owner", "--no-privileges", "--exclude-table-data=django_session"]
        _run(database, "pg_dump", [*options, f"--file={draft}"])
        _run({}, "pg_restore", [f"--file={os.devnull}", str(draft)])  # reads all of it


def save_present(database: Mapping[str, Any], folder: Path, now: datetime) -> Path:
    """Save the database that a restore will replace, and return the file. Raises CommandError."""
    file = folder / f"before-restore-{now:%Y%m%d-%H%M%S.%f}.backup"
    try:
        save(database, file)
    except CommandError as error:
        raise CommandError(
            f"Nothing was changed. The present database could not be saved: {str(error).rstrip('.')}. "
            "Add --discard-present to replace it anyway."
        ) from error
    return file


def restore(backup: Path, database: Mapping[str, Any], then: str = "") -> None:
    """Replace the tables of the console by those of the backup, and run the SQL `then`. Raises CommandError."""
    with TemporaryDirectory() as folder:
        script = Path(folder) / "restore.sql"
        _run({}, "pg_restore", ["--no-owner", "--no-privileges", f"--file={script}", str(backup)])
        _disable_unknown_setting(script)
        # Tables of a newer version are not in the backup and would be in the way of the next upgrade: drop all first.
        options = ["--no-psqlrc", "--quiet", "--single-transaction", "--set=ON_ERROR_STOP=1", "--output", os.devnull]
        commands = [f"--command={_NO_TIME_LIMIT}", "--command", _DROP_TABLES, "--file", str(script)]
        _run(database, "psql", [*options, *commands, f"--command=RESET search_path; {then}"])


def _disable_unknown_setting(script: Path) -> None:
    """Turn the line about the setting that servers before version 17 do not know into a comment, in its place."""
    with script.open("r+b") as file:
        place = file.read(HEADER_BYTES).find(_UNKNOWN_SETTING)
        if place >= 0:
            file.seek(place + 1)
            file.write(b"-- ")


def migrations(backup: Path) -> set[tuple[str, str]]:
    """Return the migrations in the backup, as app and name. Raises CommandError."""
    if not backup.is_file():
        raise CommandError(f"{backup} does not exist.")
    if sqlite.is_database(backup):
        raise CommandError(
            f"{backup} is a backup of SQLite, but this console uses PostgreSQL. Restore it without DATABASE_URL, then "
            'follow "Move from SQLite to PostgreSQL" in docs/run/processes.md.'
        )
    applied = {(row["app"], row["name"]) for row in rows(backup, "django_migrations")}
    if not applied:
        raise CommandError(f"{backup} is not a backup of the console.")
    return applied


def rows(backup: Path, table: str) -> list[dict[str, str]]:
    """Return the values of each row as COPY writes them, without NULL. An older backup may lack the table.

    Raises CommandError.
    """
    copy = _COPY.search(_run({}, "pg_restore", ["--data-only", f"--table={table}", "--file=-", str(backup)]))
    if copy is None:
        return []
    names = copy["names"].replace('"', "").split(", ")
    lines = copy["lines"].split("\n")[:-1]
    found = (zip(names, line.split("\t"), strict=True) for line in lines)
    return [{name: value for name, value in row if value != r"\N"} for row in found]


def _run(database: Mapping[str, Any], program: str, options: Sequence[str]) -> str:
    """Run one of PostgreSQL's programs and return its output. Raises CommandError."""
    arguments = list(options)
    password = None
    if database:
        # The password travels in the environment, because every user of the machine can read a command line.
        (_psql, *arguments), password = DatabaseClient.settings_to_cmd_args_env(dict(database), list(options))
    try:
        done = subprocess.run(
            [program, *arguments],
            env={**os.environ, **(password or {})},
            capture_output=True,
            text=True,
            errors="replace",
            timeout=MAX_SECONDS,
            check=False,
        )
    except FileNotFoundError as missing:
        raise CommandError(f"{program} is missing. On Debian, install the package postgresql-client.") from missing
    if done.returncode:
        raise CommandError(f"{program} reports: {done.stderr.strip()}")
    return done.stdout
