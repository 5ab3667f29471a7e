"""Runs queries that follow every change, or that every process runs every second.

Django takes at least ten times longer to build such a query than SQLite to answer it. Here its SQL is built once,
with Django's SQL compiler, which is no public API.
"""

from collections.abc import Callable, Sequence
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connections
from django.db.models import Model, QuerySet

Value = int | str | datetime

# The query is built with these values, to find out where its arguments belong.
_SAMPLE_NUMBER = 2_000_000_000
_SAMPLE_TEXT = "sample of argument "
_SAMPLE_TIME = datetime(1971, 2, 3, 4, 5, 6, tzinfo=UTC)


class Prepared[Result]:
    """A function that returns a query set, as one that returns its rows.

    The function may only compare columns with its arguments, which are numbers, texts or times. Its rows are those of
    one model, without related ones, or tuples of `values_list`.
    """

    def __init__(self, build: Callable[..., QuerySet[Any, Result]]) -> None:
        self._build = build
        self._query: _CompiledQuery | None = None

    def __call__(self, *values: Value) -> list[Result]:
        """Return the rows for these arguments."""
        if self._query is None:
            samples = [_sample(value, place) for place, value in enumerate(values)]
            self._query = _CompiledQuery(self._build(*samples), samples)
        return self._query.run(values)


class _CompiledQuery:
    """The SQL of a query set, and what Django does with the values that the database returns."""

    def __init__(self, query_set: QuerySet[Any, Any], samples: Sequence[Value]) -> None:
        connection = connections[DEFAULT_DB_ALIAS]
        compiler: Any = query_set.query.get_compiler(connection=connection)
        self._statement, self._parameters = compiler.as_sql()
        stored = [_stored(connection, sample) for sample in samples]
        if any(sample not in self._parameters for sample in stored):
            raise ValueError(f"an argument is not a parameter of {self._statement}")
        self._places = [(place, stored.index(value)) for place, value in enumerate(self._parameters) if value in stored]
        columns = [column for column, _sql, _alias in compiler.select]
        self._converters = compiler.get_converters(columns)
        self._model = query_set.model if query_set.query.default_cols else None
        self._names = [column.target.attname for column in columns] if self._model else []

    def run(self, values: Sequence[Value]) -> list[Any]:
        connection = connections[DEFAULT_DB_ALIAS]
        parameters = list(self._parameters)
        for place, argument in self._places:
            parameters[place] = _stored(connection, values[argument])
        with connection.cursor() as cursor:
            cursor.execute(self._statement, parameters)
            found = [self._converted(list(row), connection) for row in cursor.fetchall()]
        return [self._model.from_db(DEFAULT_DB_ALIAS, self._names, row) for row in found] if self._model else found

    def _converted(self, row: list[Any], connection: Any) -> tuple[Any, ...]:
        for place, (converters, column) in self._converters.items():
            for convert in converters:
                row[place] = convert(row[place], column, connection)
        return tuple(row)


def _sample(value: Value, place: int) -> Value:
    if isinstance(value, datetime):
        return _SAMPLE_TIME + timedelta(days=place)
    return f"{_SAMPLE_TEXT}{place}" if isinstance(value, str) else _SAMPLE_NUMBER + place


def _stored(connection: Any, value: Value) -> object:
    return connection.ops.adapt_datetimefield_value(value) if isinstance(value, datetime) else value


def rows[Row: Model](model: type[Row], column: str, value: int) -> list[Row]:
    """Return the rows with this value in the column, in no particular order."""
    return _by_column(model, column)(value)


@cache
def _by_column(model: type[Model], column: str) -> Prepared[Any]:
    return Prepared(lambda value: model._default_manager.order_by().filter(**{column: value}))


def any_row_without(model: type[Model], column: str) -> bool:
    """Return whether the column is NULL in any row, such as the end of work that is still open."""
    return bool(_first_without(model, column)())


@cache
def _first_without(model: type[Model], column: str) -> Prepared[Any]:
    return Prepared(lambda: model._default_manager.order_by().filter(**{column: None}).values_list("pk")[:1])
