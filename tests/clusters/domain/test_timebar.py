"""Lengths, columns and marks of the time bar."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from clusters.domain.keys import Key
from clusters.domain.times.timebar import layout
from clusters.domain.times.timebar.counts import (
    STORED_SECONDS,
    WEIGHTS,
    Commit,
    FieldOutcome,
    Weight,
    most_telling,
    tallies,
)
from clusters.domain.times.timebar.layout import PHONE, WIDE, Episode, Side
from clusters.domain.times.timebar.windows import (
    LENGTHS,
    Window,
    length_named,
    separating,
    ticks,
    window_around,
    window_of,
)
from clusters.presenters.words import states

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
LATER = NOON + timedelta(days=30)
TEN_MINUTES = Window(length_named("10m"), NOON)
DOWN = FieldOutcome(Key("node", "n1"), "state", "down", "unknown")
FAILED = FieldOutcome(Key("role", "web"), "status", "failed", "failover", 10)
MOVED = FieldOutcome(Key("role", "web"), "owner", "n2", "failover", 9)


def after(seconds):
    return NOON + timedelta(seconds=seconds)


def commit(seconds, count=1, *outcomes):
    return Commit(int(seconds * 10), after(seconds), count, Key("role", "web"), outcomes)


def episode(began, lasts=1, name="N1 is down", weight=Weight.WARN):
    return Episode(after(began), after(began + lasts), after(began), weight, name)


def test_every_length_has_120_to_180_columns_and_the_long_ones_are_stored():
    assert [len(Window(length, NOON).slots) for length in LENGTHS] == [180, 168, 144, 120, 120, 120]
    assert {length.column for length in LENGTHS if length.seconds > 3600} == set(STORED_SECONDS)


@pytest.mark.parametrize("length", LENGTHS, ids=lambda length: length.name)
def test_a_window_contains_its_moment_and_ends_with_the_present(length):
    for share in (0, 0.3, 1):
        for now in (after(7), LATER, NOON + timedelta(days=200)):
            window = window_around(length, after(7), now, share)
            assert after(7) in window
            assert window.end <= now + timedelta(seconds=max(length.column, 1))


def test_another_length_keeps_the_moment_at_its_place():
    for length in LENGTHS[1:]:
        assert window_around(length, NOON, LATER, 0.25).share(NOON) == pytest.approx(0.25, abs=0.01)


def test_the_bar_keeps_still_until_the_moment_leaves_it():
    assert window_of(TEN_MINUTES.length, after(599), LATER, NOON) == TEN_MINUTES
    assert window_of(TEN_MINUTES.length, after(600), LATER, NOON).start == after(300)


def test_labels_are_at_midnight_also_when_summer_time_begins():
    week = Window(length_named("7d"), datetime(2026, 3, 26, 12, tzinfo=UTC))
    assert [(at.day, at.hour) for at in ticks(week, ZoneInfo("Europe/Amsterdam"))] == [
        (day, 0) for day in (27, 28, 29, 30, 31, 1, 2)
    ]


def test_a_storm_does_not_flatten_a_single_change_and_the_worst_change_gives_the_colour():
    counts = tallies([commit(1), commit(11, 7999), commit(12, 1, DOWN), commit(21, 89)], 5)
    found = layout.columns(counts, TEN_MINUTES, WIDE)
    assert [(column.height, column.weight) for column in found] == [(4, 0), (22, Weight.CRIT), (11, 0)]
    assert [(column.left, column.width) for column in layout.columns(counts, TEN_MINUTES, PHONE)] == [
        (0, 0.025),
        (0.025, 0.025),
    ]


def test_moves_of_the_cluster_are_counted_by_cause():
    counts = tallies([commit(1, 30, MOVED, FAILED), commit(2, 27, MOVED)], 600)
    assert {tally.kind: tally.count for tally in counts} == {"changes": 57, "failover": 18}


def test_a_failed_node_says_more_than_its_roles():
    assert most_telling([commit(1, 11, FAILED, DOWN), commit(1.5, 9, MOVED)]) == DOWN
    assert most_telling([commit(1)]) is None


@pytest.mark.parametrize(
    ("field", "table"),
    [(("role", "status"), states.ROLE), (("network", "state"), states.NETWORK), (("disk", "state"), states.DISK)],
)
def test_columns_have_the_colours_of_the_states(field, table):
    weights = {"warn": Weight.WARN, "unk": Weight.WARN, "crit": Weight.CRIT}
    assert WEIGHTS[field] == {word: weights[tone] for word, (_shape, tone, _text) in table.items() if tone in weights}


def test_marks_closer_than_24_pixels_become_one():
    found = [episode(100), episode(111, weight=Weight.CRIT), episode(113), episode(-50), episode(600)]
    wide, phone = (layout.grouped(found, TEN_MINUTES, screen) for screen in (WIDE, PHONE))
    assert [(group.count, group.weight) for group in wide] == [(2, Weight.CRIT), (1, Weight.WARN)]
    assert [group.count for group in phone] == [3]


def test_a_long_incident_hides_no_later_one():
    assert len(layout.grouped([episode(-9000, 99999), episode(300)], TEN_MINUTES, WIDE)) == 2


def test_a_group_leads_to_the_shortest_length_that_shows_all_of_it():
    assert separating(NOON, after(20), LENGTHS[0]).name == "1m"
    assert separating(NOON, after(7200), LENGTHS[0]).name == "1d"
    assert separating(NOON, NOON, LENGTHS[-1]).name == "1m"


def test_a_name_is_where_there_is_room_and_a_mark_is_at_least_6_pixels_wide():
    found = layout.marks([episode(10), episode(30), episode(200, 150), episode(599)], TEN_MINUTES, WIDE)
    assert [mark.side for mark in found] == [Side.NOWHERE, Side.RIGHT, Side.INSIDE, Side.LEFT]
    assert all(round((mark.right - mark.left) * WIDE.pixels) >= 6 and mark.right <= 1 for mark in found)


def test_warnings_leave_a_critical_incident_its_colour_and_its_name():
    down = Episode(after(10), after(400), after(10), Weight.CRIT, "AMS-HV03 is down")
    warnings = [Episode(after(at), after(500), after(at), Weight.WARN, "Redirected") for at in (12, 40)]
    groups = layout.grouped([down, *warnings], TEN_MINUTES, WIDE)
    assert (groups[0].name, groups[0].count) == (down.name, 2)
    found = layout.marks(groups, TEN_MINUTES, WIDE)
    assert [(mark.side, mark.is_thin) for mark in found] == [(Side.INSIDE, False), (Side.NOWHERE, True)]
