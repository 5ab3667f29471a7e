"""Data counts as unread by its age alone."""

from datetime import timedelta

import pytest

from clusters.ledger.ages import Age, read_ages
from clusters.ledger.sources import MAIN, changed_sources
from clusters.models import Source
from tests.fixtures.ledger import NOON


@pytest.mark.parametrize(
    ("every_s", "age_s", "is_unread"),
    [(None, 60, False), (None, 61, True), (5, 61, True), (60, 180, False), (60, 181, True)],
)
def test_the_limit_is_a_minute_or_three_intervals(cluster, every_s, age_s, is_unread):
    Source.objects.create(cluster=cluster, name=MAIN, seen_at=NOON, every_s=every_s)
    assert read_ages([cluster.pk], NOON + timedelta(seconds=age_s)) == {cluster.pk: Age(NOON, is_unread)}


def test_a_cluster_that_does_not_respond_is_no_fault_of_the_console(cluster):
    Source.objects.create(cluster=cluster, name=MAIN, seen_at=NOON, failing_since=NOON)
    Source.objects.create(cluster=cluster, name="libvirt", seen_at=NOON)
    assert read_ages([cluster.pk], NOON + timedelta(hours=1)) == {}


def test_the_first_observation_after_a_long_stop_is_stored_with_its_time(cluster):
    Source.objects.create(cluster=cluster, name=MAIN, seen_at=NOON)
    assert not changed_sources(cluster.pk, (), NOON + timedelta(seconds=8))
    assert changed_sources(cluster.pk, (), NOON + timedelta(days=31))
