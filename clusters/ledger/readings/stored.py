"""Reads the stored readings of nodes and virtual machines: processor, memory, storage and network.

A time without a row appears as a gap.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import BinaryField, F, Func, Q, Value

from clusters.contract.backend import Reading
from clusters.domain.keys import Key
from clusters.domain.times import pauses
from clusters.ledger.readings.rows import NO_CPU, RATES, UNKNOWN, USE, Layout, unpack
from clusters.ledger.readings.spans import HOUR, MINUTE, Span
from clusters.models import Gauge, Sample


@dataclass(frozen=True, slots=True)
class Recent:
    """The readings of one object. `at` is the wall time of `latest`, or None without any reading.

    `means` has one entry for each row of the span, from the oldest to the present one, which begins at `last`.
    """

    latest: Reading
    at: datetime | None
    means: tuple[Reading, ...]
    last: datetime


def recent(cluster_id: int, key: Key, now: datetime, span: Span = HOUR) -> Recent:
    """Return the last hour, day or week before `now` (wall time), with two queries."""
    means = [UNKNOWN] * span.count
    gauge = Gauge.objects.filter(cluster_id=cluster_id, kind=key.kind, key=key.id).first()
    if gauge is None:
        return Recent(UNKNOWN, None, tuple(means), span.start(now))
    # The database extracts the bytes of the object: whole rows of 8,000 objects would have megabytes.
    parts = _part("body", gauge.slot, USE), _part("rates", gauge.slot, RATES)
    rows = Sample.objects.filter(Q(minute=Sample.NOW) | Q(minute__range=span.numbers), cluster_id=cluster_id)
    stored = {number: (at, unpack(use, rates)) for number, at, use, rates in rows.values_list("minute", "at", *parts)}
    at, latest = stored.pop(Sample.NOW, (None, UNKNOWN))
    if at and at < gauge.since:
        latest = UNKNOWN
    # End with the row of the latest reading, unless it is old: a new minute may have begun since.
    last = span.start(at if at and not pauses.is_over(MINUTE, at, now) else now)
    for began, reading in stored.values():
        age = (last - began) // span.step
        if 0 < age < span.count and began + span.step > gauge.since:
            means[-1 - age] = reading
    if at and span.start(at) == last:
        means[-1] = latest
    return Recent(latest, at, tuple(means), last)


def _part(column: str, slot: int, layout: Layout) -> Func:
    place = (Value(slot * layout.size + 1), Value(layout.size))
    return Func(F(column), *place, function="SUBSTR", output_field=BinaryField())


def mean_processor_use(cluster_id: int, since: datetime) -> dict[Key, float]:
    """Return the busy share of the processors of each node and role since then (wall time), where it is known."""
    total = Counter[int]()
    count = Counter[int]()
    rows = Sample.objects.filter(cluster_id=cluster_id, at__gte=since, minute__lte=Sample.NOW)
    for body in rows.values_list("body", flat=True):
        for slot, (cpu, _) in enumerate(USE.struct.iter_unpack(body)):
            if cpu != NO_CPU:
                total[slot] += cpu
                count[slot] += 1
    gauges = Gauge.objects.filter(cluster_id=cluster_id, since__lte=since).values_list("slot", "kind", "key")
    return {Key(kind, key): total[slot] / count[slot] / 100 for slot, kind, key in gauges if count[slot]}


def latest_at(cluster_id: int) -> datetime | None:
    """Return when the readings of the cluster were last stored."""
    return Sample.objects.filter(cluster_id=cluster_id, minute=Sample.NOW).values_list("at", flat=True).first()


def latest(cluster_id: int, keys: Sequence[Key]) -> dict[Key, Reading]:
    """Return the latest readings of these objects, which must be of one kind."""
    sample = Sample.objects.filter(cluster_id=cluster_id, minute=Sample.NOW).first()
    if sample is None or not keys:
        return {}
    gauges = Gauge.objects.filter(cluster_id=cluster_id, kind=keys[0].kind, key__in=[key.id for key in keys])
    return {
        Key(kind, key): unpack(_slot(sample.body, slot, USE), _slot(sample.rates, slot, RATES))
        for kind, key, slot in gauges.filter(since__lte=sample.at).values_list("kind", "key", "slot")
    }


def _slot(row: bytes | memoryview, slot: int, layout: Layout) -> bytes | memoryview:
    return row[slot * layout.size : (slot + 1) * layout.size]
