"""The highest readings, which means would hide, and how much of a time was measured.

Minutes and quarters of an hour keep the peak of the memory. Each row of the week keeps a summary of its quarters.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest
from struct import Struct

from clusters.domain.values.highest_use import HighestUse
from clusters.ledger.readings.rows import NO_CPU, NO_MEMORY, PEAK, USE, Row

SUMMARY = Struct("<BIIBB")
"""The fields of `HighestUse`, apart from the last one: that is in the column `coarse` of the row."""
_UNMEASURED = (0,) * 5


def of_readings(rows: Sequence[Row]) -> bytes:
    """Return the peaks of single readings."""
    return _highest([0 if mb == NO_MEMORY else mb for _cpu, mb in USE.struct.iter_unpack(row.use)] for row in rows)


def of_means(rows: Sequence[Row]) -> bytes:
    """Return the peaks of rows that have their own."""
    return _highest(map(_peaks, rows))


def summary(quarters: Sequence[Row]) -> bytes:
    """Return the summary of these rows. Memory without a peak counts as not measured."""
    slots = zip_longest(*map(_of_quarter, quarters), fillvalue=_UNMEASURED)
    return b"".join(SUMMARY.pack(*combined(parts)[:-1]) for parts in slots)


def by_slot(summaries: Iterable[bytes | memoryview]) -> Iterator[Sequence[Sequence[int]]]:
    """Yield for each slot its values in each of the summaries."""
    return zip_longest(*map(SUMMARY.iter_unpack, summaries), fillvalue=_UNMEASURED)


def combined(parts: Sequence[Sequence[int]], coarse_quarters: int = 0) -> HighestUse:
    """Return the use in a time that consists of these parts."""
    cpu, peak_mb, lasting_mb, cpu_quarters, memory_quarters = zip(_UNMEASURED, *parts, strict=True)
    return HighestUse(max(cpu), max(peak_mb), max(lasting_mb), sum(cpu_quarters), sum(memory_quarters), coarse_quarters)


def _of_quarter(row: Row) -> Iterator[tuple[int, ...]]:
    peaks = iter(_peaks(row))
    for cpu, memory_mb in USE.struct.iter_unpack(row.use):
        peak_mb = next(peaks, 0)
        has_cpu = cpu != NO_CPU
        yield cpu if has_cpu else 0, peak_mb, min(memory_mb, peak_mb), has_cpu, peak_mb > 0


def _peaks(row: Row) -> list[int]:
    return [peak_mb for (peak_mb,) in PEAK.struct.iter_unpack(row.peaks)]


def _highest(rows: Iterable[Sequence[int]]) -> bytes:
    return b"".join(PEAK.struct.pack(max(slot)) for slot in zip_longest(*rows, fillvalue=0))
