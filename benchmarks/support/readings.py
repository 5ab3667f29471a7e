"""Measures the readings of the largest sample: calculating, storing and reading them."""

import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import partial
from statistics import median
from typing import Any

from clustermgr.backends.simulator.engine.readings import Readings
from clustermgr.backends.simulator.machines.readings import uses
from clustermgr.backends.simulator.machines.samples import large
from clusters.contract.backend import Observation
from clusters.domain.keys import Key
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.readings import stored as readings
from clusters.ledger.readings.recorder import Recorder
from clusters.models import Cluster, Ledger, Sample

MINUTES = 5
PACE = timedelta(seconds=10)


def recorded() -> dict[str, Any]:
    """Record some minutes of readings like a controller."""
    cluster = Cluster.objects.create(slug="read", name="read", backend="simulator", enabled=False)
    Ledger.objects.create(cluster=cluster, epoch="bench")
    engine = large(datetime(2026, 1, 5, 8, tzinfo=UTC))
    writes = DeferredWrites()
    recorder, state, at = Recorder(cluster.pk, 0, writes), engine.state(), engine.moment()
    calculated: list[float] = []
    recorded_only: list[float] = []
    recorded_with_minute: list[float] = []
    for step in range(MINUTES * 6):
        at += PACE
        seen = Observation(at, state, readings=Readings((uses,), state, at))
        calculated.append(_cpu_ms(partial(len, seen.readings)))
        took = _cpu_ms(partial(recorder.record, seen, at)) + _cpu_ms(writes.write)
        (recorded_with_minute if step and at.second < PACE.seconds else recorded_only).append(took)
    first, *rest = recorded_only
    hours = [_cpu_ms(lambda: readings.recent(cluster.pk, Key("role", "VM-4000"), at)) for _ in range(20)]
    return {
        "objects": len(seen.readings), "work_out_cpu_ms": round(median(calculated), 1), "first_cpu_ms": round(first, 1),
        "record_cpu_ms": round(median(rest), 1), "record_with_minute_cpu_ms": round(median(recorded_with_minute), 1),
        "row_bytes": len(Sample.objects.get(cluster=cluster, minute=Sample.NOW).body),
        "hour_cpu_ms": round(median(hours), 2),
    }  # fmt: skip


def _cpu_ms(function: Callable[[], object]) -> float:
    began = time.thread_time()
    function()
    return 1000 * (time.thread_time() - began)
