"""Stores a week of constant readings, for tests and the benchmark."""

from collections.abc import Mapping
from datetime import datetime

from clusters.contract.backend import Reading
from clusters.ledger.readings import peaks
from clusters.ledger.readings.rows import Row, pack
from clusters.ledger.readings.spans import DAY, WEEK
from clusters.models import Gauge, Sample


def store_week(cluster_id: int, uses: Mapping[str, tuple[int, int]], now: datetime) -> None:
    """Replace the readings of the cluster. `uses` has the processor in percent and the memory in MB, by role."""
    times = [WEEK.start(now) - age * WEEK.step for age in range(WEEK.count, 0, -1)]
    Gauge.objects.filter(cluster_id=cluster_id).delete()
    Sample.objects.filter(cluster_id=cluster_id).delete()
    Gauge.objects.bulk_create(
        Gauge(cluster_id=cluster_id, kind="role", key=role, slot=slot, since=times[0]) for slot, role in enumerate(uses)
    )
    row = pack({slot: Reading(*use) for slot, use in enumerate(uses.values())}, len(uses))
    summary = peaks.summary([Row(row.use, peaks=peaks.of_readings([row]))] * (WEEK.step // DAY.step))
    Sample.objects.bulk_create(
        Sample(cluster_id=cluster_id, minute=WEEK.number(at), at=at, body=row.use, summary=summary) for at in times
    )
