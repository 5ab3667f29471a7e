"""Anonymises tables. Numbers, times and truth values stay; a text stays only if the allow-list has it."""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from ipaddress import ip_network
from itertools import zip_longest
from typing import Any

from clustermgr.backends.windows.reads import Read
from clustermgr.backends.windows.selftest.anonymising.harmless_values import (
    NUMERIC_PROPERTIES,
    is_harmless,
    is_harmless_event_value,
)
from clustermgr.backends.windows.selftest.anonymising.ip_addresses import Network
from clustermgr.backends.windows.selftest.anonymising.pseudonyms import Pseudonyms
from clustermgr.backends.windows.tables import Row, Table

FREE_TEXTS = frozenset(
    "Notes Message Description Location ErrorDescription GuestOperatingSystem Category Keywords "
    "Reason RecommendedActions FaultingObjectDescription FaultingObjectLocation PhysicalLocation SerialNumber".split()
)
"""Columns with sentences. No other value refers to them."""
SENTENCE = re.compile(r" [^ ,;]+ [^ ,;]+ [^ ]")  # four words in a row


class Anonymiser:
    """Uses the same pseudonyms for all tables. `networks` are the rows of the table of that name."""

    def __init__(self, networks: Iterable[Row]) -> None:
        self.pseudonyms = Pseudonyms(_subnets(networks))

    def read(self, read: Read) -> Read:
        name = self.pseudonyms.name
        return replace(read, node=name(read.node), groups=tuple(map(name, read.groups)), machine=name(read.machine))

    def table(self, table: Table) -> Table:
        if table.values is None:
            return table
        rows = [[self._cell(table.name, column, row) for column in table.columns] for row in table.rows()]
        return replace(table, values=rows)

    def _cell(self, table: str, column: str, row: Row) -> Any:
        value = row[column]
        if (table, column) == ("log", "Values") and isinstance(value, list):
            names = row["Names"] if isinstance(row.get("Names"), list) else []
            return [self._event_value(name, member) for name, member in zip_longest(names[: len(value)], value)]
        if (table, column) == ("cluster", "Value") and isinstance(value, str):
            if row.get("Name") in NUMERIC_PROPERTIES and value.isdecimal():
                return value
            column = "Description" if row.get("Name") == "Description" else column
        return self._value(table, column, value)

    def _value(self, table: str, column: str, value: Any) -> Any:
        if isinstance(value, list):
            return [self._value(table, column, member) for member in value]
        if not isinstance(value, str):
            return value if isinstance(value, int | float) else None
        if is_harmless(table, column, value):
            return value
        # A setting with blanks is a command line, which can contain a password.
        if column in FREE_TEXTS or (column == "Setting" and " " in value):
            return self.pseudonyms.free_text(value)
        return self.pseudonyms.mac_address(value) if column == "MacAddress" else self.pseudonyms.name(value)

    def _event_value(self, name: object, value: Any) -> Any:
        if isinstance(value, str) and is_harmless_event_value(name, value):
            return value
        is_sentence = isinstance(value, str) and SENTENCE.search(value) and not self.pseudonyms.is_name(value)
        return self._value("log", "Message" if is_sentence else "Values", value)


def _subnets(networks: Iterable[Row]) -> Iterator[Network]:
    for row in networks:
        pairs = zip(row.get("IPv6Addresses") or (), row.get("IPv6PrefixLengths") or (), strict=False)
        for address, size in ((row.get("Address"), row.get("AddressMask")), *pairs):
            with suppress(ValueError):
                yield ip_network(f"{address}/{size}", strict=False)
