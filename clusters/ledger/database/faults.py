"""Tells a database that cannot be used now from a fault of the console."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from django import db
from django.db import transaction

log = logging.getLogger(__name__)

# Django does not translate every error of the driver: one from closing a cursor passes as it is.
_connection: Any = db.connection
_DRIVER = _connection.Database
ERRORS: tuple[type[Exception], ...] = (db.Error, _DRIVER.Error)
"""All errors of the database. Catch these instead of Django's classes."""
_OUTAGES = (db.OperationalError, db.InterfaceError, _DRIVER.OperationalError, _DRIVER.InterfaceError)
_READ_ONLY = "25006"  # the SQLSTATE with which a standby server of PostgreSQL refuses a write


def is_outage(error: BaseException | None) -> bool:
    """Return whether the database is away, full, locked or read-only, so that the same work may succeed later."""
    while isinstance(error, ERRORS):  # an outage leads to further errors, such as that of a broken transaction
        if isinstance(error, _OUTAGES) or getattr(error, "sqlstate", None) == _READ_ONLY:
            return "no such" not in str(error)  # "no such table" means that a migration is missing
        error = error.__cause__ or error.__context__
    return False


def outage_behind(error: BaseException | None) -> BaseException | None:
    """Return the outage that has led to this error, or None. Django's sessions raise their own errors for it."""
    while error is not None and not is_outage(error):
        error = error.__cause__ or error.__context__
    return error


@dataclass(slots=True)
class Writing:
    is_stored: bool = False  # known after the block


@contextmanager
def stored_if_possible(subject: str) -> Iterator[Writing]:
    """Skip the writes of this block during an outage. For notes that must not stop a request which only reads."""
    writing = Writing()
    try:
        with transaction.atomic():
            yield writing
    except Exception as error:
        if (outage := outage_behind(error)) is None:
            raise
        log.warning("%s could not be stored: %s", subject, outage)
    else:
        writing.is_stored = True
