"""When messages about an incident are due, quiet hours, and pauses between attempts."""

from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clustermgr.alerts.domain.attempts import MAX_ATTEMPTS, pause
from clustermgr.alerts.domain.quiet_hours import Hours
from clustermgr.alerts.domain.stages import AlertStage, Course, SentMessage, due_stage

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
NOW = timedelta()


def minutes(count):
    return timedelta(minutes=count)


def stage(age, *messages, changed=0.0, over=False, settled=True, only_after=0, level=3):
    """Return the stage that is due after `age` minutes. `messages` are the earlier stages, each with its minute."""
    course = Course(level, NOON, NOON + minutes(changed), over, settled)
    earlier = [
        SentMessage(message, 2 if message is AlertStage.BEGAN else 3, NOON + minutes(at)) for message, at in messages
    ]
    return due_stage(course, earlier, minutes(only_after), NOON + minutes(age))


@pytest.mark.parametrize(
    ("due", "values"),
    [
        (None, {"age": 0.2}),
        (AlertStage.BEGAN, {"age": 0.4}),
        (None, {"age": 2.9, "settled": False}),
        (AlertStage.BEGAN, {"age": 3, "settled": False}),
        (None, {"age": 4.9, "only_after": 5}),
        (AlertStage.BEGAN, {"age": 5, "only_after": 5}),
        (None, {"age": 30, "changed": 4, "over": True, "only_after": 5}),
        (AlertStage.OVER, {"age": 30, "changed": 6, "over": True, "only_after": 5}),
        (None, {"age": 90, "changed": 6, "over": True, "only_after": 5}),
    ],
)
def test_the_first_message_waits_for_the_outcome_and_the_set_time(due, values):
    assert stage(**values) is due


@pytest.mark.parametrize("ahead", [60, 60 * 24 * 100])
def test_incidents_of_a_clock_that_was_ahead_are_reported_after_its_correction(ahead):
    assert stage(-ahead) is AlertStage.BEGAN
    assert stage(-ahead, over=True) is AlertStage.OVER
    assert stage(-ahead, (AlertStage.BEGAN, 0), over=True) is AlertStage.OVER


def test_a_later_message_follows_when_it_is_worse_or_over():
    assert stage(10, (AlertStage.BEGAN, 1), level=2) is None
    assert stage(10, (AlertStage.BEGAN, 1), level=3) is AlertStage.WORSE
    assert stage(10, (AlertStage.BEGAN, 1), (AlertStage.WORSE, 10)) is None
    assert stage(10, (AlertStage.BEGAN, 1), changed=8, over=True) is AlertStage.OVER


@pytest.mark.slow
@settings(max_examples=50, database=None)
@given(st.lists(st.integers(1, 90), min_size=20, max_size=60))
def test_a_problem_that_keeps_returning_sends_at_most_two_messages_an_hour(lengths):
    """Each length is the number of minutes until the problem ends or returns."""
    messages, at, over, recorded = [], 0, False, NOON
    for length in lengths:
        for minute in range(at, at + length):
            now = NOON + minutes(minute)
            course = Course(3, recorded, NOON + minutes(at), over, True)
            if due := due_stage(course, messages, NOW, now):
                messages.append(SentMessage(due, 3, now))
        at, over = at + length, not over
    assert len(messages) <= 6 + 2 * at / 60


@pytest.mark.parametrize(
    ("begins", "ends", "now", "end"),
    [
        ("22:00", "07:00", "2026-03-01T23:30+01:00", "2026-03-02T07:00+01:00"),
        ("22:00", "07:00", "2026-03-02T06:59+01:00", "2026-03-02T07:00+01:00"),
        ("22:00", "07:00", "2026-03-02T07:00+01:00", None),
        ("12:00", "13:00", "2026-03-02T12:30+01:00", "2026-03-02T13:00+01:00"),
        # Summer time begins in this night.
        ("22:00", "07:00", "2026-03-29T04:30+00:00", "2026-03-29T07:00+02:00"),
        ("22:00", "07:00", "2026-03-29T05:00+00:00", None),
    ],
)
def test_quiet_hours_follow_the_clock_of_their_time_zone(begins, ends, now, end):
    hours = Hours(time.fromisoformat(begins), time.fromisoformat(ends), ZoneInfo("Europe/Amsterdam"))
    found = hours.end_at(datetime.fromisoformat(now))
    assert (found and found.astimezone(UTC)) == (end and datetime.fromisoformat(end).astimezone(UTC))


def test_attempts_become_rarer_and_end_after_days():
    pauses = [pause(attempts) for attempts in range(1, MAX_ATTEMPTS)]
    assert pauses == sorted(pauses)
    assert (pauses[0], pauses[-1]) == (minutes(1), minutes(60))
    assert timedelta(days=3) <= sum(pauses, timedelta()) < timedelta(days=3, hours=1)
    assert pause(MAX_ATTEMPTS) is None
