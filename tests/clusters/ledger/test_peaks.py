"""The week keeps peaks that its means hide, and knows how much of it was measured."""

from datetime import timedelta

from clusters.contract.backend import Reading
from clusters.domain.values.highest_use import HighestUse, MeasuredWeek
from clusters.ledger.readings.weeks import last_weeks
from clusters.models import Gauge, Sample
from tests.clusters.ledger.test_readings import history  # noqa: F401 (a fixture)
from tests.fixtures.ledger import NOON, after

# ruff: noqa: F811
LOW = Reading(1, 1000)
END = after(60 * 122)


def week(history, at=END):
    return last_weeks([history.cluster], at)[history.cluster]


def test_a_single_high_reading_and_the_gaps_reach_the_week(history):
    for seconds, reading in ((0, LOW), (20, Reading(9, 7000)), (60, LOW), (960, Reading(1, None)), (1860, Reading())):
        history.record(after(seconds), web=reading)
    history.record(END, web=LOW)
    assert week(history) == MeasuredWeek(NOON, after(7200), {"web01": HighestUse(3, 7000, 2500, 2, 1)})
    assert week(history, END + timedelta(days=7)) == MeasuredWeek()


def test_means_of_an_earlier_version_are_no_demand(history):
    history.record_minutes(0, 17, web=LOW)
    Sample.objects.update(peaks=b"")
    history.record(END, web=LOW)
    assert week(history).roles["web01"] == HighestUse(1, 0, 0, 1, 0)


def test_a_role_does_not_get_the_readings_of_an_earlier_one_in_its_slot(history):
    history.record_minutes(0, 17, web=LOW)
    history.record(END, web=LOW)
    Gauge.objects.update(since=END)
    assert week(history).roles["web01"] == HighestUse()
