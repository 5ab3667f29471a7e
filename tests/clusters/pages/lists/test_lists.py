"""Which objects a list contains, with filters, sort orders and counts."""

import pytest
from pytest_django import DjangoAssertNumQueries

from clusters.domain.items import Role
from clusters.models import Cluster, LogEntry
from clusters.presenters.current_state import state_of
from clusters.presenters.lists import listing
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import ListSpec, parse_spec


def test_an_offset_beyond_the_end_shows_the_first_rows(cluster: Cluster) -> None:
    for kind in ("role", "event"):
        first = listing.find(cluster, parse_spec(kind, {}))
        assert listing.find(cluster, parse_spec(kind, {"offset": "900"})) == first


def test_each_filter_shows_its_number_of_matches(cluster: Cluster) -> None:
    for kind in ("role", "event"):
        for chip, count in listing.counts(cluster, parse_spec(kind, {})):
            assert listing.find(cluster, parse_spec(kind, {"chip": chip.name})).matching == count > 0


def test_an_active_filter_is_shown_without_matches(cluster: Cluster) -> None:
    spec = parse_spec("role", {"chip": "away"})
    assert [(chip.name, count) for chip, count in listing.counts(cluster, spec) if chip.name == "away"] == [("away", 0)]


def test_the_total_includes_objects_that_do_not_match(cluster: Cluster) -> None:
    assert listing.find(cluster, parse_spec("role", {"q": "sofs"})).matching == 1
    assert listing.total(cluster, "role") == len(state_of(cluster).all(Role)) - 1  # the core group is in no list
    assert listing.total(cluster, "event") == LogEntry.objects.count()


@pytest.mark.parametrize("kind", KINDS)
def test_rows_are_found_by_their_keys(kind: str, cluster: Cluster) -> None:
    found = listing.find(cluster, parse_spec(kind, {}))
    assert set(listing.rows(cluster, kind, found.keys)) == set(found.keys)


def test_removed_objects_are_omitted(cluster: Cluster) -> None:
    assert set(listing.rows(cluster, "role", ["sofs-01", "no-such"])) == {"sofs-01"}


def test_events_can_be_sorted_in_both_directions(cluster: Cluster) -> None:
    falling, rising = (listing.find(cluster, ListSpec("event", sort=sort)).keys for sort in ("at", "-at"))
    assert falling == rising[::-1]


def test_a_list_needs_one_query(cluster: Cluster, django_assert_num_queries: DjangoAssertNumQueries) -> None:
    listing.find(cluster, parse_spec("role", {}))
    with django_assert_num_queries(1):
        listing.find(cluster, parse_spec("role", {"q": "sql", "sort": "-owner"}))
