"""The health and the age of a replica, from what its two sides report."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.replication.domain.freshness import CopyTimes, Freshness, freshness_of
from clustermgr.replication.domain.pairs import Pair, Side
from clusters.domain.values.replication import LastCopy, ReplicationHealth, ReplicationMode
from tests.replication.two_sites import WORKING, primary, replica

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
MINUTE = timedelta(minutes=1)


def copy(minutes, read_minutes=0):
    return LastCopy(None if minutes is None else NOW - minutes * MINUTE, NOW - read_minutes * MINUTE)


def freshness(at_primary=None, at_replica=None, current="pr", of_primary=None, of_replica=None):
    pair = Pair(Side("p", *primary("a", **of_primary or {})), Side("r", *replica("a", **of_replica or {})))
    copies = {"p": at_primary, "r": at_replica}
    times = {slug: CopyTimes({"a": last} if last else {}, NOW) for slug, last in copies.items()}
    return freshness_of(pair, times, current)


@pytest.mark.parametrize(
    ("health", "age", "is_read", "is_too_old", "level"),
    [
        ("normal", MINUTE, True, False, "normal"),
        ("normal", MINUTE, False, False, "unknown"),
        ("normal", None, False, False, "unknown"),
        ("normal", None, True, False, "warning"),
        ("normal", MINUTE, True, True, "warning"),
        ("warning", MINUTE, False, False, "warning"),
        ("critical", MINUTE, False, True, "critical"),
    ],
)
def test_the_level_is_normal_only_with_a_recent_reading_of_a_recent_copy(health, age, is_read, is_too_old, level):
    assert Freshness(ReplicationHealth(health), 30, age, is_read, is_too_old).level == level


@pytest.mark.parametrize(
    ("at_primary", "at_replica", "minutes", "is_read"),
    [
        (copy(1), copy(3), 3, True),
        (copy(1), copy(None), None, True),
        (copy(1), None, 1, True),
        (copy(1), copy(9, read_minutes=6), 1, True),
        (copy(8, read_minutes=6), copy(9, read_minutes=6), 9, False),
        (copy(8, read_minutes=6), None, 8, False),
    ],
)
def test_the_age_comes_from_the_replica_unless_the_primary_knows_more(at_primary, at_replica, minutes, is_read):
    found = freshness(at_primary, at_replica)
    assert (found.age, found.is_read) == (minutes and minutes * MINUTE, is_read)


def test_without_a_reading_the_time_of_a_stuck_copy_gives_the_age():
    found = freshness(of_replica={"replication": replace(WORKING, stuck_at=NOW - 60 * MINUTE)})
    assert (found.age, found.is_too_old) == (60 * MINUTE, True)


def test_the_worse_health_counts_and_a_lost_cluster_has_none():
    assert freshness().health == "normal"
    assert freshness(of_primary={"replication_health": ReplicationHealth.CRITICAL}).health == "critical"
    assert freshness(current="p").health == "unknown"


def test_an_extended_replica_does_not_take_the_age_of_the_first():
    assert freshness(copy(1), of_replica={"replication_mode": ReplicationMode.EXTENDED_REPLICA}).age is None


def test_the_interval_comes_from_a_side_whose_details_are_read():
    assert freshness(of_replica={"replication": replace(WORKING, interval_s=None)}).interval_s == 30
