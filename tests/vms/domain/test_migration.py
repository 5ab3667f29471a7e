"""How long a live migration takes (F01-F03)."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from vms.domain.migration import MAX_ROUNDS, Copied, MigrationPlan, phase_starts, plan

CONNECTIONS_LIVE_MS = 20_000
"""A TCP connection outlives a shorter blackout (F02)."""
PLANS = st.builds(plan, st.integers(1, 500_000), st.integers(0, 5_000), st.integers(1, 5_000), st.booleans())


def test_an_idle_machine_is_copied_once() -> None:
    course = plan(8_192, dirty_mb_s=0, bandwidth_mb_s=1_024)
    assert [part.sent_mb for part in course.rounds] == [8_192]
    assert course.seconds == pytest.approx(1 + 8 + 0.1)


def test_each_round_copies_the_memory_that_changed_during_the_last_one() -> None:
    course = plan(10_000, dirty_mb_s=100, bandwidth_mb_s=1_000)
    assert [part.sent_mb for part in course.rounds] == [10_000, 1_000]
    assert course.left_mb == 100
    assert course.blackout_ms == 100 + 100


def test_a_busy_machine_on_a_slow_network_does_not_converge() -> None:
    course = plan(10_000, dirty_mb_s=200, bandwidth_mb_s=100)
    assert course.left_mb == 10_000
    assert course.blackout_ms > CONNECTIONS_LIVE_MS


def test_there_are_at_most_ten_rounds() -> None:
    course = plan(100_000, dirty_mb_s=90, bandwidth_mb_s=100)
    assert len(course.rounds) == MAX_ROUNDS
    assert course.left_mb > 30


def test_a_cluster_shared_volume_shortens_the_downtime() -> None:  # F03
    shared, other = plan(4_096, 10, 1_000), plan(4_096, 10, 1_000, shared_volume=False)
    assert shared.rounds == other.rounds
    assert shared.blackout_ms < 1_000 < other.blackout_ms


def test_connections_survive_a_usual_migration() -> None:  # F02
    assert plan(65_536, 50, 1_100).blackout_ms < 1_000 < CONNECTIONS_LIVE_MS


def test_the_remaining_memory_is_copied_at_the_new_network_speed() -> None:
    rest = plan(10_000, 10, 100, copied=Copied(rounds=1, left_mb=500, written_mb=200))
    assert [part.sent_mb for part in rest.rounds] == [500, 250]
    assert rest.rounds[0].seconds == 5


def test_without_a_network_there_is_no_migration() -> None:
    with pytest.raises(ValueError, match="bandwidth"):
        plan(1, 1, 0)


@given(PLANS)
def test_rounds_come_to_an_end(course: MigrationPlan) -> None:
    assert 1 <= len(course.rounds) <= MAX_ROUNDS
    assert course.left_mb <= course.memory_mb


@given(PLANS)
def test_the_phases_add_up_to_the_duration(course: MigrationPlan) -> None:
    found = phase_starts(course)
    assert list(found) == sorted(found)
    assert found[-1] == pytest.approx(course.seconds)
