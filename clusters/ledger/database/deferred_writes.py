"""Collects small writes that can wait a second, so that all clusters of a process share one transaction.

They are lost if the process or the database stops meanwhile, so they must be repeated anyway: the time of the last
response, and the latest readings.
"""

from collections import deque
from collections.abc import Callable
from datetime import datetime

from django.db import connection, transaction

Value = datetime | str | int | bytes | None


class DeferredWrites:
    """The statements of one process that are not written yet."""

    def __init__(self) -> None:
        self._statements: deque[tuple[str, tuple[Value, ...]]] = deque()
        self._preparations: deque[Callable[[], None]] = deque()

    def add(self, statement: str, *values: Value) -> None:
        """Write this with the next transaction. May be called in any thread, and does not use the database."""
        self._statements.append((statement, values))

    def prepare(self, function: Callable[[], None]) -> None:
        """Call this function before the next transaction, in its thread. It adds statements, and raises no errors."""
        self._preparations.append(function)

    def write(self) -> None:
        """Write everything that was added. After an error, it is lost."""
        for _ in range(len(self._preparations)):
            self._preparations.popleft()()
        if not self._statements:
            return
        written = [self._statements.popleft() for _ in range(len(self._statements))]
        with transaction.atomic(), connection.cursor() as cursor:
            for statement, values in written:
                cursor.execute(statement, [_stored(value) for value in values])


def _stored(value: Value) -> Value:
    """Convert a time for the database, as Django's models do."""
    if not isinstance(value, datetime):
        return value
    converted: Value = connection.ops.adapt_datetimefield_value(value)
    return converted
