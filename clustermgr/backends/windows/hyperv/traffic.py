"""The use of storage and network, from the differences between two reads of a node's counters."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.records import MAX_LONG, Record

Rate = tuple[float, float]
"""Megabytes per second: read and written, or received and sent."""
Sums = dict[str, tuple[int, int, int]]
"""By the name of a counter: its two sums, and their time in units of 100 ns."""

COLUMNS = {
    "diskload": ("ReadBytesPersec", "WriteBytesPersec"),
    "networkload": ("BytesReceivedPersec", "BytesSentPersec"),
}
MB_S = 10  # one byte in 100 ns
LONG_PATH = "--?-"
ADAPTER = re.compile(r"_([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})--[0-9a-f-]+$")


@dataclass(frozen=True, slots=True)
class Traffic:
    """The rates on one node: of disks by the name of their counter, of adapters by their machine. None: unknown."""

    disks: Mapping[str, Rate] | None
    adapters: Mapping[str, Rate] | None


class Counters:
    """Keeps the last sums of each node."""

    def __init__(self) -> None:
        self.traffic: dict[str, Traffic] = {}
        self._sums: dict[str, dict[str, Sums]] = {}
        self._orders: dict[str, int] = {}

    def take(self, answer: TableAnswer) -> None:
        if answer.order < self._orders.get(answer.host, 0):
            return
        self._orders[answer.host] = answer.order
        before = self._sums.get(answer.host, {})
        tables = [table for table in COLUMNS if answer.is_complete(table) and not answer.is_unsupported(table)]
        now = self._sums[answer.host] = {table: _sums(answer.records(table), COLUMNS[table]) for table in tables}
        rates = {table: _rates(before[table], sums) for table, sums in now.items() if table in before}
        disks = rates.get("diskload")
        adapters = rates.get("networkload")
        self.traffic[answer.host] = Traffic(disks, None if adapters is None else _by_machine(adapters))

    def forget(self, host: str) -> None:
        """Forget the rates of a node that has not answered."""
        self.traffic.pop(host, None)


def counter_name(path: str) -> str:
    """Return the name of the counter of a disk."""
    return path.casefold().replace("\\", "-").removeprefix(LONG_PATH)


def _sums(rows: list[Record], columns: tuple[str, str]) -> Sums:
    sums = {}
    for row in rows:
        first, second, at = (row.number(column, MAX_LONG) for column in (*columns, "Timestamp_Sys100NS"))
        if first is not None and second is not None and at and row.lookup("Name") not in ("", "_total"):
            sums[row.lookup("Name").removeprefix(LONG_PATH)] = first, second, at
    return sums


def _rates(before: Sums, now: Sums) -> dict[str, Rate] | None:
    """Return the rates of the counters that both reads have; None if there are counters, but no rates.

    A smaller sum means that the machine has started or arrived since."""
    rates = {}
    for name in now.keys() & before.keys():
        first, second, time = (new - old for new, old in zip(now[name], before[name], strict=True))
        if first >= 0 and second >= 0 and time > 0:
            rates[name] = MB_S * first / time, MB_S * second / time
    return rates if rates or not now else None


def _by_machine(rates: dict[str, Rate]) -> dict[str, Rate]:
    """Return the sums of each machine's adapters. The other counters are those of the node's own adapters."""
    totals: dict[str, Rate] = {}
    for name, (received, sent) in sorted(rates.items()):
        if found := ADAPTER.search(name):
            total = totals.get(found[1], (0.0, 0.0))
            totals[found[1]] = total[0] + received, total[1] + sent
    return totals
