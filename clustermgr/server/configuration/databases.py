"""Django's settings for the database that `DATABASE_URL` names.

SQLite serves one process, PostgreSQL many. Connections are not kept between requests: under ASGI each request may run
in another thread, and kept connections would leak. PostgreSQL uses a pool instead. The threads of the controllers keep
theirs (`clusters/ledger/database/threads.py`).
"""

import os
import re
from collections.abc import Mapping
from pathlib import Path
from socket import gethostname
from typing import Any
from urllib.parse import urlsplit

import dj_database_url

from clustermgr.server.configuration.environment import SettingError

# SQLite allows one writer at a time, and the largest commits (8,000 objects at once) take seconds.
SQLITE_LOCK_WAIT_SECONDS = 20
# Each request uses its own connection. A server accepts a hundred by default, from all processes together.
POSTGRESQL_POOL_SIZE = 20
POSTGRESQL_WAIT_SECONDS = 2  # for a connection; then the page reports that the database does not respond
POSTGRESQL_NAME_LENGTH = 63
POSTGRESQL_PORT = "5432"
_FORM = "write postgres://user:password@host:port/name"
_ESCAPES = "with %2F, %3F, %23, %5B and %5D for /, ?, #, [ and ] in the password"


def sqlite(file: Path) -> dict[str, Any]:
    """Return the settings for an SQLite file. Built without a URL, in which # and ? would end the path."""
    return {
        "ENGINE": "django.db.backends.sqlite3",
        "NAME": str(file),
        "CONN_MAX_AGE": 0,
        "OPTIONS": _OPTIONS["sqlite3"],
    }


def configuration(url: str, connections: int = POSTGRESQL_POOL_SIZE) -> dict[str, Any]:
    """Return the settings for the database at `url`. Raises SettingError, which does not repeat the URL."""
    try:
        database: dict[str, Any] = dict(dj_database_url.parse(url, conn_max_age=0))
    except dj_database_url.UnknownSchemeError:
        raise SettingError("DATABASE_URL: the address must begin with postgres:// or sqlite:///") from None
    except ValueError:
        raise SettingError(f"DATABASE_URL: the host or the port is not valid; {_FORM}, {_ESCAPES}") from None
    engine = str(database["ENGINE"]).rpartition(".")[2]
    if engine not in _OPTIONS:
        raise SettingError(f"DATABASE_URL: use sqlite:///path or postgres://…, not {engine}")
    options = database.get("OPTIONS", {})
    database["OPTIONS"] = {**options, **_OPTIONS[engine]}
    if engine == "postgresql":
        _require_name(url, database)
        database["OPTIONS"]["pool"] = {**_OPTIONS[engine]["pool"], "max_size": connections}
        database["OPTIONS"]["application_name"] = _application_name(options.get("application_name", "cluster console"))
    return database


def description(database: Mapping[str, Any]) -> str:
    """Return which database these settings name, for a sentence. It contains neither user nor password."""
    if database["ENGINE"].endswith("sqlite3"):
        return f"the SQLite database {os.path.realpath(database['NAME'])}"
    options = database["OPTIONS"]
    name = database["NAME"] or options.get("dbname") or "without a name"
    host = database["HOST"] or options.get("host") or options.get("service") or "the default host"
    port = database["PORT"] or options.get("port")
    place = f"{host}, port {port}" if port and str(port) != POSTGRESQL_PORT else host
    return f"the PostgreSQL database {name} on {place}"


def _require_name(url: str, database: Mapping[str, Any]) -> None:
    """Raise SettingError unless the URL names a database. After a typing error, the name may contain the password."""
    parts = urlsplit(url)
    if not parts.netloc and re.search(r":.*@|./", parts.path):
        raise SettingError(f"DATABASE_URL: the host needs exactly two slashes before it; {_FORM}")
    if re.search(r"@.*/", parts.path) or "@" in parts.fragment:
        raise SettingError(f"DATABASE_URL: the password ends too early; {_FORM}, {_ESCAPES}")
    if not database["NAME"] and not database["OPTIONS"].get("service"):
        raise SettingError(f"DATABASE_URL: the name of the database is missing; {_FORM}, {_ESCAPES}")
    if len(database["NAME"]) > POSTGRESQL_NAME_LENGTH:
        raise SettingError(f"DATABASE_URL: the name of the database is too long; {_FORM}")


def _application_name(name: str) -> str:
    """Return a name that identifies this process in PostgreSQL, for `restore` and for administrators."""
    return f"{name} {os.getpid()} {gethostname()}"[:POSTGRESQL_NAME_LENGTH]


_OPTIONS: dict[str, dict[str, Any]] = {
    # IMMEDIATE: transactions lock at their start, because SQLite does not wait for a lock in the middle of one.
    # WAL: readers never wait for a writer.
    # FULL: commits survive a power failure. Otherwise a command could be sent twice, or a number be used twice.
    "sqlite3": {
        "transaction_mode": "IMMEDIATE",
        "timeout": SQLITE_LOCK_WAIT_SECONDS,
        "init_command": "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;",
    },
    "postgresql": {
        "pool": {
            "min_size": 1,
            "max_size": POSTGRESQL_POOL_SIZE,
            "timeout": POSTGRESQL_WAIT_SECONDS,
            "reconnect_timeout": POSTGRESQL_WAIT_SECONDS,
        },
    },
}
