"""The tables that the functions of the module WsfcConsole write. Their form is described at the top of the module."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

Row = Mapping[str, Any]
"""Values by column. None: unknown."""


class Malformed(ValueError):
    """The output of a call is not a set of complete tables."""


@dataclass(frozen=True, slots=True)
class Table:
    """One table. `values` has a list for each row, or is None if this version of Windows has no such objects."""

    name: str
    columns: tuple[str, ...]
    values: list[list[Any]] | None

    def rows(self) -> list[Row]:
        return [dict(zip(self.columns, values, strict=True)) for values in self.values or ()]


Tables = Mapping[str, Table]
"""The tables of one call, by name."""


def parse_table(text: str) -> Table:
    """Return one output of a call: a table, or a part of one. Raises Malformed."""
    try:
        part = json.loads(text)
        table = Table(part["table"], tuple(part["columns"]), part["rows"])
        is_regular = all(type(values) is list and len(values) == len(table.columns) for values in table.values or ())
    except (KeyError, TypeError, ValueError) as error:
        raise Malformed(f"the output is not a table: {str(text)[:80]!r}") from error
    if not is_regular or not all(isinstance(name, str) for name in (table.name, *table.columns)):
        raise Malformed(f"the table {table.name!r} does not fit its columns")
    return table


def parse_tables(outputs: Iterable[str], last: str = "end") -> Tables:
    """Return the tables of a call. Raises Malformed without the table that comes last: the output is incomplete."""
    tables: dict[str, Table] = {}
    for part in map(parse_table, outputs):
        first = tables.setdefault(part.name, part)
        if first.columns != part.columns:
            raise Malformed(f"the parts of the table {part.name!r} have different columns")
        if first is not part and first.values is not None:
            first.values.extend(part.values or ())
    if last not in tables:
        raise Malformed(f"the output has no table {last!r}")
    return tables


def rows_of(tables: Tables, name: str) -> list[Row]:
    """Return the rows of a table; none if the table is missing."""
    return tables[name].rows() if name in tables else []


def incomplete_tables(tables: Tables) -> dict[str, str]:
    """Return the tables that the node could not read completely, each with the text of an error."""
    return {str(row.get("Table")): str(row.get("Message") or row.get("ErrorId")) for row in rows_of(tables, "problems")}
