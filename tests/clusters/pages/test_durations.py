from datetime import timedelta

import pytest
from django.utils import translation

from clusters.domain.messages import say
from clusters.models import LogEntry
from clusters.presenters.words.durations import duration
from clusters.presenters.words.events import event_text
from clusters.presenters.words.sentences import sentence


@pytest.mark.parametrize(
    ("seconds", "expected"),
    [
        (0, "0 s"),
        (0.45, "450 ms"),
        (2, "2 s"),
        (2.34, "2.3 s"),
        (9.97, "10 s"),
        (59.4, "59 s"),
        (60, "1 min"),
        (61, "1 min 1 s"),
        (1365.433, "22 min 45 s"),
        (1799, "30 min"),
        (3598, "1 h"),
        (7385, "2 h 3 min"),
        (86400, "1 d"),
        (100_000, "1 d 4 h"),
    ],
)
def test_a_duration_has_at_most_two_units(seconds: float, expected: str) -> None:
    assert duration(seconds) == expected == duration(timedelta(seconds=seconds))


def test_a_duration_is_never_negative_whatever_the_clocks_say() -> None:
    assert duration(timedelta(seconds=-60.9)) == "0 s"


def test_durations_are_translated_into_dutch() -> None:
    with translation.override("nl"):
        assert (duration(7385), duration(2.34)) == ("2 u 3 min", "2,3 s")


def test_a_forecast_rounds_its_duration_to_minutes() -> None:
    assert sentence(say("forecast-takes", seconds=1799)) == "This would take about 30 min."


def test_an_event_contains_the_downtime_of_a_machine() -> None:
    entry = LogEntry(code=20415, params={"vm": "web1", "blackout_ms": "1365433"})
    assert event_text(entry, {}) == "web1 was paused for 22 min 45 s."


def test_a_duration_that_is_no_number_is_shown_unchanged() -> None:
    assert sentence(say("timed-out", node="n1", seconds="long")).startswith("n1 did not respond within long.")
