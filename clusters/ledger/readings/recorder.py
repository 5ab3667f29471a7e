"""Stores the readings of one cluster: the latest every few seconds, and the mean of each minute, quarter of an hour and
two hours when they have ended.

This needs no sequence number and no lock, and the controller never waits for it. When another process takes over, at
most the readings of the present minute are lost.
"""

import logging
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import batched, count
from time import perf_counter

from django.db import transaction

from clusters.contract.backend import Observation, Reading
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.domain.values.replication import LastCopy
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.lease import LeaseLost
from clusters.ledger.log_names import log_name
from clusters.ledger.readings import last_copies, peaks
from clusters.ledger.readings.rows import Row, mean, pack, without
from clusters.ledger.readings.spans import HOUR, PARTS, WEEK, Span
from clusters.models import Gauge, Ledger, Sample

MIN_INTERVAL = timedelta(seconds=10)  # a page asks for new readings as often
PAUSE_FACTOR = 100
"""After a recording, the recorder pauses this many times as long, so that it uses at most 1 % of a processor."""

# Inserts or replaces a sample if this process still controls the cluster.
_SAVE = f"""
    INSERT INTO {Sample._meta.db_table} (cluster_id, minute, at, body, rates, peaks, summary, coarse)
    SELECT cluster_id, %s, %s, %s, %s, %s, %s, %s FROM {Ledger._meta.db_table} WHERE cluster_id = %s AND term = %s
    ON CONFLICT (cluster_id, minute) DO UPDATE SET at = excluded.at, body = excluded.body, rates = excluded.rates,
        peaks = excluded.peaks, summary = excluded.summary, coarse = excluded.coarse
"""  # noqa: S608  (all names are constants)
KEYS_PER_STATEMENT = 250  # keeps locks short

log = logging.getLogger(__name__)


class Recorder:
    """Records the readings of one cluster while the controller has the lease of this term."""

    def __init__(
        self, cluster_id: int, term: int, writes: DeferredWrites, stopwatch: Callable[[], float] = perf_counter
    ) -> None:
        self._cluster_id = cluster_id
        self._term = term
        self._writes = writes
        self._stopwatch = stopwatch
        self._ended_at: datetime | None = None  # the last recording
        self._pause = MIN_INTERVAL
        self._is_busy = False
        self._slots: dict[Key, int] | None = None
        self._minute: datetime | None = None  # the minute of `_rows`
        self._rows: list[Row] = []
        self._latest: dict[Span, tuple[datetime, Row]] = {}  # the last means, which may be waiting to be written
        self._summed_up: dict[Span, datetime] = {}  # the start of the last longer time
        self._copies: dict[str, LastCopy] = {}

    def start_if_due(self, now: datetime) -> bool:
        """Return whether readings are due at `now` (wall time). If so, `record` must be called next."""
        if self._is_busy or (self._ended_at and not pauses.is_over(self._pause, self._ended_at, now)):
            return False
        self._is_busy = True
        return True

    def record(self, observation: Observation, now: datetime) -> None:
        """Store the readings of this observation. Runs in a thread and logs errors instead of raising them."""
        started = self._stopwatch()
        slots = len(self._slots or ())
        try:
            self._record(observation.readings, observation.state, now)
            self._record_copies(dict(observation.last_copies), now)
        except LeaseLost:
            log.info("cluster %s: another process records the readings", log_name(self._cluster_id))
        except Exception:
            # Read the slots again next time, because the database may differ from them.
            log.warning("cluster %s: its readings were not stored", log_name(self._cluster_id), exc_info=True)
            self._slots = None
        # Also after an error, so that a busy database is left alone for a while. Adding the objects of a large cluster
        # takes seconds, but happens only once.
        took = 0 if len(self._slots or ()) > slots else self._stopwatch() - started
        self._pause = max(MIN_INTERVAL, timedelta(seconds=PAUSE_FACTOR * took))
        self._ended_at = now
        self._is_busy = False

    def _record(self, readings: Mapping[Key, Reading], state: State, now: datetime) -> None:
        slots = self._known_slots()
        if not readings and not slots:
            return
        minute = HOUR.start(now)
        if minute != self._minute:
            # Only once a minute, because it checks all slots.
            self._forget([key for key in slots if key not in state])
            if self._minute is not None and self._rows:
                means = replace(mean(self._rows), peaks=peaks.of_readings(self._rows))
                self._save_means(HOUR, self._minute, means)
            self._minute = minute
            self._rows = []
            for span, parts in PARTS.items():
                self._sum_up(span, parts, minute)
        if new := [key for key in readings if key not in slots]:
            self._add(new, now)
        row = pack({slots[key]: reading for key, reading in readings.items()}, 1 + max(slots.values(), default=-1))
        self._save(Sample.NOW, now, row)
        self._rows.append(row)

    def _record_copies(self, copies: dict[str, LastCopy], now: datetime) -> None:
        if copies != self._copies:
            with self._transaction():
                last_copies.save(self._cluster_id, copies, now)
            self._copies = copies

    def _sum_up(self, span: Span, parts: Span, minute: datetime) -> None:
        """Save the mean of the last row of this span that has ended, if there are any readings."""
        began = span.start(minute - span.delay) - span.step
        if self._summed_up.get(span) == began:
            return
        self._summed_up[span] = began
        samples = Sample.objects.filter(cluster_id=self._cluster_id, minute__range=parts.numbers)
        samples = samples.filter(at__gte=began, at__lt=began + span.step)
        stored = samples.values_list("at", "body", "rates", "peaks", "coarse")
        found = {at: Row(*map(bytes, columns)) for at, *columns in stored}
        if (latest := self._latest.get(parts)) and span.start(latest[0]) == began:
            found.setdefault(*latest)
        # A slot may have belonged to another object until then.
        new = dict(Gauge.objects.filter(cluster_id=self._cluster_id, since__gt=began).values_list("slot", "since"))
        rows = [
            without(found[at], [slot for slot, since in new.items() if at + parts.step <= since])
            for at in sorted(found)
        ]
        if rows and span is WEEK:
            self._save(span.number(began), began, mean(rows), peaks.summary(rows))
        elif rows:
            self._save_means(span, began, replace(mean(rows), peaks=peaks.of_means(rows)))

    def _forget(self, keys: Sequence[Key]) -> None:
        """Free the slots of objects that no longer exist."""
        slots = self._known_slots()
        for batch in batched(keys, KEYS_PER_STATEMENT, strict=False):
            with self._transaction():
                freed = [slots.pop(key) for key in batch]
                Gauge.objects.filter(cluster_id=self._cluster_id, slot__in=freed).delete()

    def _add(self, keys: Sequence[Key], now: datetime) -> None:
        """Give new objects the first free slots."""
        slots = self._known_slots()
        taken = set(slots.values())
        free = (slot for slot in count() if slot not in taken)
        for batch in batched(keys, KEYS_PER_STATEMENT, strict=False):
            new_slots = {key: next(free) for key in batch}
            with self._transaction():
                Gauge.objects.bulk_create(
                    Gauge(cluster_id=self._cluster_id, kind=key.kind, key=key.id, slot=slot, since=now)
                    for key, slot in new_slots.items()
                )
            slots |= new_slots

    @contextmanager
    def _transaction(self) -> Iterator[None]:
        """Open a transaction if this process still controls the cluster. Raises LeaseLost."""
        # Without a lock, because requests must never wait for readings. Late readings do no harm.
        with transaction.atomic():
            if not Ledger.objects.filter(cluster_id=self._cluster_id, term=self._term).exists():
                raise LeaseLost
            yield

    def _save_means(self, span: Span, at: datetime, row: Row) -> None:
        self._latest[span] = at, row
        self._save(span.number(at), at, row)

    def _save(self, number: int, at: datetime, row: Row, summary: bytes = b"") -> None:
        columns = row.use, row.rates, row.peaks, summary, row.coarse
        self._writes.add(_SAVE, number, at, *columns, self._cluster_id, self._term)

    def _known_slots(self) -> dict[Key, int]:
        if self._slots is None:
            rows = Gauge.objects.filter(cluster_id=self._cluster_id).values_list("kind", "key", "slot")
            self._slots = {Key(kind, key): slot for kind, key, slot in rows}
        return self._slots
