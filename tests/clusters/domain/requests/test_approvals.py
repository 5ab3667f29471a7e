"""How long a request waits for its second person."""

from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.requests.approvals import ApprovalLevel, highest, outcome_at

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
MOMENT = timedelta.resolution


def test_the_strictest_level_counts():
    assert highest(["off", "interrupts", "destroys"]) is ApprovalLevel.INTERRUPTS


@pytest.mark.parametrize(
    ("stored", "age", "expected"),
    [
        ("waiting", timedelta(hours=4) - MOMENT, "waiting"),
        ("waiting", timedelta(hours=4), "expired"),
        ("waiting", -timedelta(minutes=1), "waiting"),
        ("waiting", -timedelta(minutes=1) - MOMENT, "expired"),
        ("approved", timedelta(days=1), "approved"),
    ],
)
def test_a_request_expires_after_four_hours_or_if_it_comes_from_the_future(stored, age, expected):
    assert outcome_at(stored, NOW - age, NOW) == expected
