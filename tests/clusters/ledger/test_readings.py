"""Readings are kept for an hour, a day and a week, outside the history of changes, and gaps stay gaps."""

import asyncio
from datetime import datetime, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from clusters.contract.backend import Observation, Reading
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.ledger import ledger
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.readings import stored as readings
from clusters.ledger.readings.recorder import Recorder
from clusters.ledger.readings.rows import UNKNOWN
from clusters.ledger.readings.spans import DAY, HOUR, WEEK, Span
from clusters.ledger.readings.stored import Recent
from clusters.models import Gauge, Ledger, Sample
from tests.clusters.operations.test_controller import ControlledCluster, controlled  # noqa: F401 (a fixture)
from tests.fixtures.ledger import N1, N2, NOON, WEB, LedgerWriter, after

ALL = (N1, N2, WEB)
SOME = Reading(38, 41_984)


class ReadingRecorder:
    """Records readings of two nodes and one role, with a fixed duration."""

    def __init__(self, books: LedgerWriter) -> None:
        self.cluster = books.cluster.pk
        self.duration_s = 0.0
        self.writes = DeferredWrites()
        self.recorder = Recorder(self.cluster, books.term, self.writes, self._stopwatch)
        self._seconds = 0.0

    def record(self, at: datetime, *items: Item, **values: Reading) -> None:
        """Record these readings of `web` and `n1`."""
        keys = {"web": Key("role", "web01"), "n1": Key("node", "n1"), "n2": Key("node", "n2")}
        seen = Observation(
            at, State.of(items or ALL), readings={keys[name]: reading for name, reading in values.items()}
        )
        assert self.recorder.start_if_due(at)
        self.recorder.record(seen, at)
        self.writes.write()

    def record_minutes(self, begin: int, end: int, **values: Reading) -> None:
        """Record one reading in each of these minutes after noon."""
        for minute in range(begin, end):
            self.record(after(60 * minute), **values)

    def recent(self, at: datetime, identity: str = "web01", kind: str = "role", span: Span = HOUR) -> Recent:
        return readings.recent(self.cluster, Key(kind, identity), at, span)

    def _stopwatch(self) -> float:
        self._seconds += self.duration_s
        return self._seconds


@pytest.fixture
def history(books: LedgerWriter) -> ReadingRecorder:
    return ReadingRecorder(books)


def known(found: Recent) -> dict[int, int | None]:
    """Return the known processor use by minutes ago, or by rows ago for a longer time."""
    last = len(found.means) - 1
    return {last - place: reading.cpu for place, reading in enumerate(found.means) if reading != UNKNOWN}


def test_without_a_reading_the_use_is_unknown(history: ReadingRecorder) -> None:
    assert history.recent(NOON) == Recent(UNKNOWN, None, (UNKNOWN,) * 60, NOON)


def test_the_latest_reading_has_its_time(history: ReadingRecorder) -> None:
    history.record(after(7), web=SOME)
    found = history.recent(after(30))
    assert (found.latest, found.at, found.means[-1]) == (SOME, after(7), SOME)


def test_the_value_of_a_minute_is_the_mean_of_its_readings(history: ReadingRecorder) -> None:
    for seconds, cpu in ((0, 10), (20, 20), (40, 60), (60, 1)):
        history.record(after(seconds), web=Reading(cpu, cpu * 100))
    found = history.recent(after(61))
    assert (known(found), found.means[-2].memory_mb) == ({1: 30, 0: 1}, 3000)


def test_an_unknown_reading_is_not_zero(history: ReadingRecorder) -> None:
    history.record(after(0), web=Reading(50, None))
    history.record(after(20), web=Reading(None, None))
    history.record(after(60), web=Reading(0, 0))
    assert history.recent(after(61)).means[-2:] == (Reading(50, None), Reading(0, 0))


def test_a_minute_without_readings_is_a_gap(history: ReadingRecorder) -> None:
    for minute in (0, 1, 4, 5):
        history.record(after(60 * minute), web=Reading(minute, 1))
    assert known(history.recent(after(60 * 5))) == {5: 0, 4: 1, 1: 4, 0: 5}


def test_the_last_hour_ends_with_the_latest_reading(history: ReadingRecorder) -> None:
    history.record(after(0), web=Reading(1, 1))
    history.record(after(52), web=Reading(3, 1))
    assert known(history.recent(after(62))) == {0: 3}
    history.record(after(63), web=Reading(4, 1))
    assert known(history.recent(after(64))) == {1: 2, 0: 4}


def test_readings_are_kept_for_an_hour(history: ReadingRecorder) -> None:
    history.record(after(0), web=SOME)
    history.record(after(60), web=SOME)
    found = history.recent(after(3700))
    assert (known(found), found.latest, found.at) == ({}, SOME, after(60))


def test_an_hour_needs_61_rows(history: ReadingRecorder) -> None:
    for minute in range(130):
        history.record(after(60 * minute), web=Reading(minute % 100, 1), n1=SOME)
    assert Sample.objects.filter(minute__lte=Sample.NOW).count() == 61
    assert known(history.recent(after(60 * 129)))[59] == (129 - 59) % 100


def test_a_day_consists_of_the_means_of_quarters_of_an_hour(history: ReadingRecorder) -> None:
    history.record_minutes(0, 15, web=Reading(10, 1000))
    history.record_minutes(15, 20, web=Reading(20, 1000))
    history.record_minutes(25, 32, web=Reading(50, 4000))
    found = history.recent(after(60 * 31), span=DAY)
    assert (known(found), found.means[-2].memory_mb, found.last) == ({2: 10, 1: 35, 0: 50}, 2500, after(60 * 30))


def test_a_week_consists_of_the_means_of_two_hours(history: ReadingRecorder) -> None:
    history.record_minutes(0, 60, web=Reading(10, 1))
    history.record_minutes(60, 123, web=Reading(30, 1))
    assert known(history.recent(after(60 * 122), span=WEEK)) == {1: 20, 0: 30}


def test_longer_times_without_readings_are_gaps(history: ReadingRecorder) -> None:
    history.record_minutes(0, 17, web=Reading(10, 1))
    history.record_minutes(45, 62, web=Reading(30, 1))
    assert known(history.recent(after(60 * 61), span=DAY)) == {4: 10, 3: 10, 1: 30, 0: 30}


def test_a_day_replaces_its_rows_after_a_day(history: ReadingRecorder) -> None:
    history.record_minutes(0, 17, web=Reading(10, 1))
    history.record_minutes(1440, 1457, web=Reading(30, 1))
    assert Sample.objects.filter(minute__range=DAY.numbers).count() == 1
    assert known(history.recent(after(60 * 1456), span=DAY)) == {1: 30, 0: 30}


def test_a_restarted_controller_completes_the_present_quarter(history: ReadingRecorder, books: LedgerWriter) -> None:
    history.record_minutes(0, 10, web=Reading(10, 1))
    history.recorder = Recorder(history.cluster, books.term, history.writes, lambda: 0.0)
    history.record_minutes(10, 17, web=Reading(40, 1))
    assert known(history.recent(after(60 * 16), span=DAY)) == {1: 21, 0: 40}


def test_a_mean_contains_no_readings_of_a_removed_object(history: ReadingRecorder) -> None:
    history.record_minutes(0, 5, web=Reading(90, 1))
    for minute in range(5, 17):
        history.record(after(60 * minute), N1, N2, n1=Reading(10, 1))
    found = history.recent(after(60 * 16), "n1", "node", DAY)
    assert (Gauge.objects.get().slot, known(found)) == (0, {1: 10, 0: 10})


def test_storage_and_network_are_kept(history: ReadingRecorder) -> None:
    busy = Reading(10, 1, 118.0, 38.0, 12_000.0, 52.0, 76.0)
    history.record(after(0), web=busy, n1=SOME)
    history.record(after(20), web=Reading(10, 1, 0.0, 0.0, 0.0, 0.0, 0.0), n1=SOME)
    history.record(after(60), web=busy, n1=SOME)
    found = history.recent(after(61))
    assert found.latest == busy
    assert found.means[-2] == Reading(10, 1, 59.0, 19.0, 6000.0, 26.0, 38.0)
    assert history.recent(after(61), "n1", "node").means[-2] == SOME


def test_a_cluster_that_does_not_report_storage_and_network_stores_none(history: ReadingRecorder) -> None:
    history.record_minutes(0, 2, web=SOME)
    assert {bytes(rates) for rates in Sample.objects.values_list("rates", flat=True)} == {b""}


def test_each_object_has_its_own_readings(history: ReadingRecorder) -> None:
    history.record(after(0), web=Reading(1, 1), n1=Reading(2, 2), n2=Reading(3, 3))
    history.record(after(10), n2=Reading(4, 4), n1=Reading(5, 5))
    keys = (("n1", "node"), ("n2", "node"), ("web01", "role"))
    assert [history.recent(after(11), *key).latest.cpu for key in keys] == [5, 4, None]


def test_a_new_object_does_not_get_the_readings_of_a_removed_one(history: ReadingRecorder) -> None:
    history.record(after(0), web=Reading(99, 1))
    history.record(after(60), web=Reading(99, 1))
    history.record(after(120), N1, N2, n1=Reading(5, 1))
    assert not Gauge.objects.filter(key="web01").exists()
    found = history.recent(after(121), "n1", "node")
    assert (Gauge.objects.get().slot, known(found)) == (0, {0: 5})


def test_an_object_without_new_readings_keeps_the_earlier_ones(history: ReadingRecorder) -> None:
    history.record(after(0), web=Reading(9, 1), n1=SOME)
    history.record(after(60), n1=SOME)
    found = history.recent(after(61))
    assert (found.latest, known(found)) == (UNKNOWN, {1: 9})


def test_a_restarted_controller_continues_the_readings(history: ReadingRecorder, books: LedgerWriter) -> None:
    history.record(after(0), web=Reading(9, 1))
    history.record(after(60), web=Reading(8, 1))
    history.recorder = Recorder(history.cluster, books.term, history.writes)
    history.record(after(130), web=Reading(7, 1))
    assert known(history.recent(after(131))) == {2: 9, 0: 7}


def test_a_controller_without_the_lease_writes_no_readings(history: ReadingRecorder) -> None:
    Ledger.objects.update(term=99)
    history.record(after(0), web=SOME)
    assert not Sample.objects.exists()


def test_readings_need_no_sequence_number(history: ReadingRecorder) -> None:
    before = Ledger.objects.values().get()
    history.record(after(0), web=SOME)
    assert Ledger.objects.values().get() == before


def test_a_reset_deletes_the_readings(history: ReadingRecorder) -> None:
    history.record(after(0), web=SOME)
    ledger.reset(history.cluster)
    found = history.recent(after(1))
    assert (found.at, known(found)) == (None, {})


def test_a_cluster_without_readings_needs_no_queries(history: ReadingRecorder) -> None:
    history.record(after(0))
    with CaptureQueriesContext(connection) as queries:
        history.record(after(10))
    assert not queries.captured_queries


def test_readings_are_recorded_at_most_every_ten_seconds(history: ReadingRecorder) -> None:
    history.record(NOON, web=SOME)
    assert [history.recorder.start_if_due(after(seconds)) for seconds in (9.9, 10, 10)] == [False, True, False]


def test_slow_recordings_are_made_less_often(history: ReadingRecorder) -> None:
    history.record(after(-10), web=SOME)
    history.duration_s = 0.2
    history.record(NOON, web=SOME)
    assert [history.recorder.start_if_due(after(seconds)) for seconds in (19, 21)] == [False, True]


def test_adding_the_objects_of_a_large_cluster_does_not_delay_the_next_recording(history: ReadingRecorder) -> None:
    history.duration_s = 8
    history.record(NOON, web=SOME)
    assert history.recorder.start_if_due(after(11))


def test_recording_continues_after_the_clock_was_set_back(history: ReadingRecorder) -> None:
    history.record(after(86_400), web=SOME)
    assert history.recorder.start_if_due(NOON)


def test_an_error_loses_one_recording(history: ReadingRecorder) -> None:
    history.record(NOON, web=SOME)
    Gauge.objects.all().delete()  # the recorder still assumes that it exists
    Gauge.objects.create(cluster_id=history.cluster, kind="node", key="n2", slot=1, since=NOON)
    history.record(after(10), web=SOME, n1=SOME)
    history.record(after(20), web=SOME, n1=SOME)
    assert history.recent(after(21), "n1", "node").latest == SOME


@pytest.mark.django_db(transaction=True)
def test_the_controller_records_the_readings_of_observations(controlled: ControlledCluster) -> None:  # noqa: F811
    controlled.engine.readings = {Key("role", "web01"): SOME}
    asyncio.run(controlled.steps(2, 10))
    assert (
        readings.recent(controlled.cluster.pk, Key("role", "web01"), controlled.now + timedelta(seconds=1)).latest
        == SOME
    )
