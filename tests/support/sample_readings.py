"""Readings of the sample cluster, and how pages present them."""

import re
from collections.abc import Mapping
from datetime import datetime, timedelta

from clusters.contract.backend import Observation, Reading
from clusters.domain.keys import Key
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.readings.recorder import Recorder
from clusters.models import Cluster, Ledger
from clusters.presenters.current_state import state_of
from clusters.presenters.details.readings import Readings, readings
from tests.support.sample_cluster import NOON

SQL, NODE = Key("role", "sql-prod-02"), Key("node", "ams-hv01")


class SampleReadings:
    """Records readings of the sample cluster and presents them."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self._writes = DeferredWrites()
        self._recorder = Recorder(cluster.pk, Ledger.objects.get(cluster=cluster).term, self._writes, lambda: 0.0)

    def record_one(self, at: datetime, cpu: int | None = 38, memory_mb: int | None = 41_984, key: Key = SQL) -> None:
        self.record(at, {key: Reading(cpu, memory_mb)})

    def record(self, at: datetime, found: Mapping[Key, Reading]) -> None:
        seen = Observation(at, state_of(self.cluster), readings=found)
        assert self._recorder.start_if_due(at)
        self._recorder.record(seen, at)
        self._writes.write()

    def record_minutes(self, *cpu: int | None) -> None:
        """Record one reading for each minute from noon on; None: no reading."""
        for minute, reading in enumerate(cpu):
            if reading is not None:
                self.record_one(NOON + timedelta(minutes=minute), reading)

    def present(self, minutes: float = 0, key: Key = SQL) -> Readings:
        """Present the readings some minutes after noon."""
        found = readings(self.cluster, key, NOON + timedelta(minutes=minutes))
        assert found
        return found


def points(path: str) -> list[list[str]]:
    """Return the horizontal positions of each part of a line."""
    return [re.findall(r"(?<![\d.])(\d+) [\d.]+", run) for run in path.split("M") if run]
