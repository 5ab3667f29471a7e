"""The rows of tables, with values that are safe to store: whatever has another type or size is unknown."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from clustermgr.backends.windows.tables import Table
from clusters.domain.values.legible import legible

MAX_TEXT = 255
MAX_INT = 2**31 - 1
MAX_LONG = 2**64 - 1
UNLIMITED = 2**32 - 1
MB = 1024 * 1024
MAX_LIST = 10_000
YEARS = range(1970, 9000)  # Hyper-V writes the year 1601 for "never"
GUID = re.compile(r"\{?([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\}?")


@dataclass(slots=True)
class Record:
    """One row. Rows with the same values are equal."""

    places: Mapping[str, int] = field(compare=False, repr=False)
    values: Sequence[Any]

    def raw(self, column: str) -> Any:
        place = self.places.get(column)
        return None if place is None else self.values[place]

    def text(self, column: str, most: int = MAX_TEXT) -> str:
        """Return the text with its invisible characters made visible; "" if there is none."""
        return safe_text(self.raw(column), most)

    def lookup(self, column: str) -> str:
        """Return a name in the form in which names are compared."""
        value = self.raw(column)
        return value.casefold() if isinstance(value, str) else ""

    def texts(self, column: str) -> tuple[str, ...]:
        """Return the texts of a list, unchanged and without empty ones."""
        value = self.raw(column)
        listed = value[:MAX_LIST] if isinstance(value, list) else (value,)
        return tuple(text for text in listed if isinstance(text, str) and text)

    def number(self, column: str, most: int = MAX_INT) -> int | None:
        """Return a number from 0 to `most`, or None. Windows writes numbers of 64 bits as texts."""
        value = self.raw(column)
        if isinstance(value, str) and value.isascii() and value.isdigit() and len(value) <= len(str(MAX_LONG)):
            value = int(value)
        return int(value) if isinstance(value, int) and 0 <= value <= most else None

    def number_or(self, column: str, default: int, most: int = MAX_INT) -> int:
        value = self.number(column, most)
        return default if value is None else value

    def code(self, column: str) -> int:
        """Return the number of an enumeration, or -1, which no table of meanings contains."""
        return self.number_or(column, -1, UNLIMITED)

    def flags(self, column: str) -> int:
        return self.number_or(column, 0, MAX_LONG)

    def is_on(self, column: str) -> bool | None:
        value = self.number(column)
        return None if value is None else bool(value)

    def megabytes(self, column: str, most: int = MAX_INT) -> int | None:
        """Return a size that the column has in bytes."""
        size = self.number(column, most * MB)
        return None if size is None else size // MB

    def guid(self, column: str) -> str:
        return guid(self.raw(column))

    def time(self, column: str) -> datetime | None:
        try:
            moment = datetime.fromisoformat(self.raw(column))
        except TypeError, ValueError:
            return None
        return moment.astimezone(UTC) if moment.tzinfo and moment.year in YEARS else None


NO_RECORD = Record({}, ())
"""A row in which every value is unknown."""


def records_of(table: Table) -> list[Record]:
    places = {column: place for place, column in enumerate(table.columns)}
    return [Record(places, values) for values in table.values or ()]


def safe_text(value: object, most: int = MAX_TEXT) -> str:
    """Return a text that every database stores; "" for other values."""
    return legible(value[:most])[:most] if isinstance(value, str) else ""


def guid(value: object) -> str:
    """Return an id in small letters and without braces; "" if the value is not one."""
    found = GUID.fullmatch(value.strip().lower()) if isinstance(value, str) else None
    return found[1] if found else ""


def host_name(name: str) -> str:
    """Return the name of a computer in the form in which these are compared: in small letters, without domain."""
    return name.partition(".")[0].casefold()
