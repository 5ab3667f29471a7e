"""Encodes the readings of all objects of a cluster as one row.

Each object has a few bytes at its own position (slot). Processor and memory are apart from storage and network, which
not every cluster reports.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain, cycle, zip_longest
from struct import Struct
from typing import Any

from clusters.contract.backend import Reading


@dataclass(frozen=True, slots=True)
class Layout:
    """The values of one slot, and those that mean "unknown"."""

    struct: Struct
    unknown: tuple[float, ...]

    @property
    def size(self) -> int:
        return self.struct.size


UNKNOWN = Reading()
NO_CPU = 0xFF
NO_MEMORY = 0xFFFFFFFF
_NO_RATE = -1.0
_MAX_RATE = 65_504.0
USE = Layout(Struct("<BI"), (NO_CPU, NO_MEMORY))  # percent, megabytes
RATES = Layout(Struct("<5e"), (_NO_RATE,) * 5)
"""Megabytes per second read and written, thousands of requests, megabytes per second received and sent."""
PEAK = Layout(Struct("<I"), (0,))  # megabytes
COARSE = Layout(Struct("<B"), (0,))


@dataclass(frozen=True, slots=True)
class Row:
    """The readings of all slots: processor and memory, and the rates of storage and network or nothing.

    A row of means also has the `peaks` of the memory, unless an earlier version has stored it. `coarse` says for each
    slot how many of the row's parts had a coarse processor figure, and is empty if none had.
    """

    use: bytes
    rates: bytes = b""
    peaks: bytes = b""
    coarse: bytes = b""


def pack(readings: Mapping[int, Reading], slots: int) -> Row:
    """Encode that number of slots. Those without a reading are unknown."""
    use = bytearray(_blank(USE, slots))
    rates = bytearray(_blank(RATES, slots))
    coarse = bytearray(slots)
    has_rates = False
    for slot, reading in readings.items():
        cpu = NO_CPU if reading.cpu is None else min(max(reading.cpu, 0), 100)
        memory = NO_MEMORY if reading.memory_mb is None else min(max(reading.memory_mb, 0), NO_MEMORY - 1)
        USE.struct.pack_into(use, slot * USE.size, cpu, memory)
        coarse[slot] = reading.is_cpu_coarse
        if reading.read_mb_s is not None or reading.received_mb_s is not None:
            RATES.struct.pack_into(rates, slot * RATES.size, *_rates(reading))
            has_rates = True
    return Row(bytes(use), bytes(rates) if has_rates else b"", coarse=bytes(coarse) if any(coarse) else b"")


def unpack(use: bytes | memoryview | None, rates: bytes | memoryview | None) -> Reading:
    """Decode one reading. Rows that are older than the object have none."""
    if use is None or len(use) != USE.size:
        return UNKNOWN
    cpu, memory = USE.struct.unpack(use)
    known = (None if cpu == NO_CPU else cpu, None if memory == NO_MEMORY else memory)
    if rates is None or len(rates) != RATES.size:
        return Reading(*known)
    read, written, requests, received, sent = (None if rate < 0 else rate for rate in RATES.struct.unpack(rates))
    return Reading(*known, read, written, None if requests is None else 1000 * requests, received, sent)


def mean(rows: Sequence[Row]) -> Row:
    """Return the means of the known values of each slot."""
    whole = map(round, _means([row.use for row in rows], USE))
    coarse = bytes(sum(map(bool, slot)) for slot in zip_longest(*(row.coarse for row in rows)))
    return Row(_join(whole, USE), _join(_means([row.rates for row in rows], RATES), RATES), coarse=coarse)


def without(row: Row, slots: Iterable[int]) -> Row:
    """Return the row without the readings of these slots."""
    use = bytearray(row.use)
    rates = bytearray(row.rates)
    peaks = bytearray(row.peaks)
    coarse = bytearray(row.coarse)
    for slot in slots:
        for part, layout in ((use, USE), (rates, RATES), (peaks, PEAK), (coarse, COARSE)):
            if (slot + 1) * layout.size <= len(part):
                layout.struct.pack_into(part, slot * layout.size, *layout.unknown)
    return Row(bytes(use), bytes(rates), bytes(peaks), bytes(coarse))


def _rates(reading: Reading) -> Iterator[float]:
    requests = None if reading.requests_s is None else reading.requests_s / 1000
    for rate in (reading.read_mb_s, reading.written_mb_s, requests, reading.received_mb_s, reading.sent_mb_s):
        yield _NO_RATE if rate is None else min(max(rate, 0.0), _MAX_RATE)


def _blank(layout: Layout, slots: int) -> bytes:
    return layout.struct.pack(*layout.unknown) * slots


def _means(parts: Sequence[bytes], layout: Layout) -> Iterator[float]:
    """Return the means of all values, one after the other. Later parts may contain more slots."""
    slots = max(map(len, parts), default=0) // layout.size
    complete = (part + _blank(layout, slots - len(part) // layout.size) for part in parts)
    columns = zip(*(chain.from_iterable(layout.struct.iter_unpack(part)) for part in complete), strict=True)
    for values, unknown in zip(columns, cycle(layout.unknown), strict=False):
        known = [value for value in values if value != unknown] if unknown in values else values
        yield sum(known) / len(known) if known else unknown


def _join(values: Iterator[Any], layout: Layout) -> bytes:
    """Encode values that follow one another."""
    slots = zip(*[values] * len(layout.unknown), strict=True)
    return b"".join(layout.struct.pack(*slot) for slot in slots)
