"""A pause ends after its time, also if the clock was ahead for a while."""

from datetime import UTC, datetime, timedelta

from hypothesis import given
from hypothesis import strategies as st

from clusters.domain.times import pauses

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
SECOND = timedelta(seconds=1)
lengths = st.timedeltas(SECOND, timedelta(days=400))


@given(lengths, lengths)
def test_a_pause_ends_after_its_time(pause: timedelta, passed: timedelta) -> None:
    assert pauses.is_over(pause, NOON, NOON + passed) == (passed >= pause)


@given(lengths, lengths)
def test_after_the_clock_was_ahead_a_pause_lasts_at_most_twice_as_long(pause: timedelta, ahead: timedelta) -> None:
    assert any(pauses.is_over(pause, NOON + ahead, NOON + passed) for passed in (timedelta(), 2 * pause))


@given(lengths, lengths)
def test_queries_find_the_same_pauses(pause: timedelta, ahead: timedelta) -> None:
    for since in (NOON + ahead, NOON - ahead):
        first, last = pauses.begun(pause, NOON)
        assert (first <= since <= last) != pauses.is_over(pause, since, NOON)


def test_the_end_of_a_pause_is_to_come_unless_it_is_too_far_away() -> None:
    first, last = pauses.ending(timedelta(minutes=1), NOON)
    assert NOON < first <= NOON + SECOND
    assert NOON + timedelta(minutes=1) <= last <= NOON + timedelta(minutes=2)
