"""Says why the database of the settings cannot be used, before a command begins its work.

The pool of connections hides the cause behind its time limit, so PostgreSQL is asked directly.
"""

import re
import sqlite3
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path
from typing import Any

from django.db import connection

from clustermgr.server.configuration import databases
from clustermgr.server.configuration.environment import SettingError, text
from clustermgr.server.installation import WORK_ON_DATABASE, only_asks_for_help

START_WITHOUT_DATABASE = frozenset({"runcontroller", "serve", "shell"})  # servers wait for it
ACCEPT_EMPTY_DATABASE = frozenset(
    "checkupgrade dbshell flush inspectdb migrate restore run showmigrations sqlflush sqlmigrate".split()
)
CONSOLE_TABLE = "clusters_cluster"  # every stored format has it
CONNECT_SECONDS = 10

# Errors of a connection have no codes. A server with another language is quoted instead.
_CAUSES = (
    ("password authentication failed", "refuses the user name or the password; correct them in the variable"),
    ("no password supplied", "needs a password; write it as postgres://user:password@host/name"),
    ('database ".*" does not exist', "does not exist; correct its name, or create it"),
    ('role ".*" does not exist', "does not know this user; correct the user name"),
    ("Connection refused", "does not accept connections; correct the host and the port, or start the server"),
    ("timeout expired", "does not respond; check the host, the port and the firewall"),
    ("failed to resolve host", "cannot be reached, because the host is unknown; correct its name"),
)


def require_database(arguments: Sequence[str]) -> None:
    """Raise SettingError if the command in these arguments needs a database that it cannot use."""
    name = "".join(arguments[:1])
    if name not in (WORK_ON_DATABASE | ACCEPT_EMPTY_DATABASE) - START_WITHOUT_DATABASE or only_asks_for_help(arguments):
        return
    if name == "addcluster" and "--check" in arguments and any(word.startswith("--node") for word in arguments):
        return  # this only tests the nodes
    if connection.vendor == "sqlite" and not text("DATABASE_URL"):
        return  # `installation` has checked the folder's own file
    if problem := connection_problem():
        raise SettingError(problem)
    if name not in ACCEPT_EMPTY_DATABASE:
        require_tables()


def connection_problem() -> str:
    """Return why no connection can be made and what to do, or "". The text does not contain the password."""
    cause = _sqlite_problem() if connection.vendor == "sqlite" else _postgresql_problem()
    return f"DATABASE_URL: {databases.description(connection.settings_dict)} {cause}" if cause else ""


def require_tables() -> None:
    """Raise SettingError if the database has no tables of the console, in whichever stored format."""
    if connection.vendor == "sqlite":
        is_missing = _sqlite_lacks_tables()
    else:
        connection.ensure_connection()
        # Through the driver, because Django warns of a query before its apps are loaded.
        (is_missing,) = connection.connection.execute(f"SELECT to_regclass('{CONSOLE_TABLE}') IS NULL").fetchone()
    if is_missing:
        raise SettingError(
            f"DATABASE_URL: {databases.description(connection.settings_dict)} has no tables of the console; "
            "correct the variable, or run `manage.py migrate` if this is a new installation"
        )


def _sqlite_problem() -> str:
    file = Path(connection.settings_dict["NAME"])
    if file.is_dir() or not file.parent.is_dir():
        return "is not a file in an existing folder; correct the path (an absolute one begins with sqlite:////)"
    return ""


def _sqlite_lacks_tables() -> bool:
    file = Path(connection.settings_dict["NAME"])
    if not file.exists():  # a connection would create it
        return True
    try:
        with closing(sqlite3.connect(file, timeout=0)) as opened:
            return not opened.execute("SELECT 1 FROM sqlite_master WHERE name = ?", [CONSOLE_TABLE]).fetchone()
    except sqlite3.Error:  # the command reports a database that is damaged or in use
        return False


def _postgresql_problem() -> str:
    wrapper: Any = connection
    parameters = {"connect_timeout": CONNECT_SECONDS, **wrapper.get_connection_params()}
    try:
        wrapper.Database.connect(**parameters).close()
    except wrapper.Database.Error as error:
        return _cause(str(error), password=str(parameters.get("password", "")))
    return ""


def _cause(error: str, *, password: str) -> str:
    report = " ".join(error.partition("\n")[0].split())
    for sign, cause in _CAUSES:
        if re.search(sign, report):
            return cause
    if password:
        report = report.replace(password, "***")
    return f"cannot be used ({report}); check the variable and the server"
