"""On which days and at which hours maintenance windows are."""

from datetime import UTC, date, datetime
from zoneinfo import ZoneInfo

import pytest

from clustermgr.maintenance.domain.patching.repetition import Repetition, Weekday, WeekOfMonth
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.schedule import PatchingRoutine, Schedule, later_nodes_refusal, nodes_of
from tests.support.small_cluster import cluster

AMSTERDAM = ZoneInfo("Europe/Amsterdam")


@pytest.mark.parametrize(
    ("week", "days"),
    [
        ("every", "01-02 01-09 01-16"),
        ("first", "01-02 02-06 03-06"),
        ("second", "01-09 02-13 03-13"),
        ("third", "01-16 02-20 03-20"),
        ("fourth", "01-23 02-27 03-27"),
        ("last", "01-30 02-27 03-27"),
    ],
)
def test_the_saturdays_of_a_new_year(week, days):
    repetition, day = Repetition(WeekOfMonth(week), Weekday.SATURDAY, "22:00", "04:00"), date(2026, 12, 26)
    assert [f"{(day := repetition.day_after(day)):%m-%d}" for _ in range(3)] == days.split()


@pytest.mark.parametrize(
    ("day", "local", "utc"),
    [
        ("2027-03-27", "22:00 04:00", "27T21:00 28T02:00"),
        ("2027-10-30", "22:00 04:00", "30T20:00 31T03:00"),
        ("2027-03-28", "02:30 06:00", "28T01:30 28T04:00"),
        ("2027-03-27", "22:00 02:30", "27T21:00 28T00:30"),
        ("2027-10-31", "02:30 06:00", "31T01:30 31T05:00"),
        ("2027-10-30", "22:00 02:30", "30T20:00 31T00:30"),
        ("2027-07-03", "00:00 00:00", "02T22:00 03T22:00"),
    ],
)
def test_a_window_keeps_to_the_local_clock_when_it_changes(day, local, utc):
    window = Repetition(WeekOfMonth.EVERY, Weekday.SATURDAY, *local.split()).window_on(
        date.fromisoformat(day), AMSTERDAM
    )
    assert [f"{at:%dT%H:%M}" for at in window] == utc.split()


@pytest.mark.parametrize(("hour", "day"), [(11, 2), (12, 9)])
def test_the_day_is_that_of_the_cluster(hour, day):
    repetition = Repetition(WeekOfMonth.EVERY, Weekday.SATURDAY, "01:00", "05:00")
    assert repetition.next_day(datetime(2027, 1, 1, hour, tzinfo=UTC), ZoneInfo("Pacific/Auckland")).day == day


def test_the_saturday_after_patch_tuesday():
    repetition, day = Repetition(WeekOfMonth.SECOND, Weekday.TUESDAY, "22:00", "04:00", 4), date(2026, 12, 26)
    assert [f"{(day := repetition.day_after(day)):%m-%d}" for _ in range(3)] == ["01-16", "02-13", "03-13"]
    assert repetition.day_after(date(2027, 1, 14)) == date(2027, 1, 16)  # between the Tuesday and its window


@pytest.mark.parametrize(("includes", "nodes"), [(True, ["N2", "N1", "N3"]), (False, ["N2", "N1"])])
def test_only_a_schedule_that_says_so_includes_later_nodes(includes, nodes):
    run = Run((NodeWork("N2"), NodeWork("N1")), datetime(2027, 1, 1, tzinfo=UTC))
    routine = PatchingRoutine(run, Repetition(WeekOfMonth.EVERY, Weekday.SUNDAY, "22:00", "04:00"), 45, includes)
    assert nodes_of(Schedule(routine, "2027-01-03"), cluster()) == nodes
    assert bool(later_nodes_refusal(routine, cluster())) is includes  # a new one must name all present nodes
