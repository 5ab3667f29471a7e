"""Tells a database that cannot be used now from a fault of the console."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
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
    if isinstance(error, _OUTAGES):
        return "no such" not in str(error)  # "no such table" means that a migration is missing
    return isinstance(error, ERRORS) and getattr(error.__cause__, "sqlstate", None) == _READ_ONLY


@contextmanager
def stored_if_possible(subject: str) -> Iterator[None]:
    """Skip the writes of this block during an outage. For notes that must not stop a request which only reads."""
    try:
        with transaction.atomic():
            yield
    except ERRORS as error:
        if not is_outage(error):
            raise
        log.warning("%s could not be stored: %s", subject, error)
