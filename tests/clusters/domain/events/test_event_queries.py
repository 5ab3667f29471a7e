"""Event IDs and periods as people type them."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clusters.domain.events.ids import InvalidIds, parse_ids
from clusters.domain.events.logs import LOGS, log_of
from clusters.domain.events.origins import CATEGORIES, category_of, source_of
from clusters.domain.times.periods import InvalidMoment, ReversedPeriod, TimePeriod

NOON = datetime(2026, 12, 20, 12, tzinfo=UTC)
CODES = (1135, 1176, 1177, 1178, 1180, 1196, 1201)


def matching(text: str) -> list[int]:
    ids = parse_ids(text)
    return [code for code in CODES if ids.contains(code)]


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("", [*CODES]),
        ("1135, 1177-1180, -1196", [1135, 1177, 1178, 1180]),
        ("1135;1177 - 1180;", [1135, 1177, 1178, 1180]),
        (" 1135\n1180–1177 ", [1135, 1177, 1178, 1180]),
        ("1135 -1196", [1135]),
        ("1170-1200, −1177–1180", [1176, 1196]),
        ("-1196, - 1201", [1135, 1176, 1177, 1178, 1180]),
    ],
)
def test_ids_match_as_typed(text: str, found: list[int]) -> None:
    assert matching(text) == found


@pytest.mark.parametrize(
    ("text", "wrong"),
    [("1135, abc", "abc"), ("1177-", "1177-"), ("11x", "11x"), ("1135, 1.177", "1.177"), ("9" * 30, "9" * 30)],
)
def test_the_part_that_is_no_id_is_named(text: str, wrong: str) -> None:
    with pytest.raises(InvalidIds, match=wrong.replace(".", r"\.")):
        parse_ids(text)


@pytest.mark.slow
@settings(max_examples=100)
@given(
    st.lists(st.tuples(st.integers(1, 99999), st.integers(1, 99999)), min_size=1), st.sampled_from([",", " ; ", "\n"])
)
def test_separators_make_no_difference(ranges: list[tuple[int, int]], separator: str) -> None:
    parts = [f"{first}-{last}" for first, last in ranges]
    assert parse_ids(separator.join(parts)) == parse_ids(", ".join(parts))


@pytest.mark.slow
def test_every_event_is_in_one_log() -> None:
    assert [log_of(code) for code in (1135, 1201, 20418, 90001)] == ["system", "operational", "machines", "system"]
    assert all(sum(ids.contains(code) for ids in LOGS.values()) <= 1 for code in range(100_000))


def test_the_last_minute_and_the_last_day_belong_to_a_period() -> None:
    assert TimePeriod("hour").bounds(NOON) == (NOON - timedelta(hours=1), None)
    assert TimePeriod("", "2026-12-20T12:00Z", "2026-12-20T12:00Z").bounds(NOON) == (NOON, NOON + timedelta(minutes=1))
    day = datetime(2026, 12, 20, tzinfo=UTC)
    assert TimePeriod("", "2026-12-20", "2026-12-20").bounds(NOON) == (day, day + timedelta(days=1))


def test_wrong_periods_are_refused() -> None:
    for text in ("tomorrow", "0001-01-01", "9999-12-31"):
        with pytest.raises(InvalidMoment):
            TimePeriod("", text).bounds(NOON)
    with pytest.raises(ReversedPeriod):
        TimePeriod("", "2026-12-20", "2026-12-19").bounds(NOON)


@pytest.mark.slow
def test_every_event_has_one_source_and_one_task_category() -> None:
    codes = 1135, 1069, 5120, 20418, 18500, 90001, 99999
    categories = ["nodes", "roles", "volumes", "migrations", "machines", "fencing", "other"]
    assert [category_of(code) for code in codes] == categories
    assert [source_of(code) for code in (1135, 20418)] == ["cluster-service", "hypervisor"]
    assert all(sum(ids.contains(code) for ids in CATEGORIES.values()) <= 1 for code in range(100_000))
