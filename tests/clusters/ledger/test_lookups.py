"""Queries whose SQL is built once return the same as Django's own."""

from datetime import UTC, datetime, timedelta

import pytest
from django.db.models import Count
from django.forms import model_to_dict

from clusters.models import Cluster, Source
from clusters.models.query_internals import Prepared, any_row_without, rows

pytestmark = pytest.mark.django_db

NOON = datetime(2026, 1, 5, 12, tzinfo=UTC)
HOUR = timedelta(hours=1)


@pytest.fixture
def clusters() -> list[Cluster]:
    """Two clusters. Their sources were seen at noon, and one and two hours later."""
    found = [Cluster.objects.create(slug=slug, name=slug, backend="simulator") for slug in ("one", "two")]
    for cluster in found:
        for hours in range(3):
            name, error = f"{cluster.slug}-{hours}", {"code": cluster.slug}
            Source.objects.create(cluster=cluster, name=name, seen_at=NOON + hours * HOUR, error=error, seq=hours)
    return found


def test_rows_have_the_same_values_as_those_of_a_query_set(clusters: list[Cluster]) -> None:
    for cluster in clusters:
        found = sorted(rows(Source, "cluster", cluster.pk), key=lambda source: source.pk)
        expected = Source.objects.filter(cluster=cluster).order_by("pk")
        assert [*map(model_to_dict, found)] == [*map(model_to_dict, expected)]
        assert (found[0].seen_at, found[0].error) == (NOON, {"code": cluster.slug})


def test_each_call_uses_its_own_arguments(clusters: list[Cluster]) -> None:
    names = Prepared(
        lambda until, cluster, since: (
            Source.objects.filter(cluster=cluster, seen_at__gte=since, seen_at__lt=until, seq__lt=99)
            .order_by("-name")
            .values_list("name")
        )
    )
    assert names(NOON + 2 * HOUR, clusters[0].pk, NOON) == [("one-1",), ("one-0",)]
    assert names(NOON + 3 * HOUR, clusters[1].pk, NOON + 2 * HOUR) == [("two-2",)]


def test_texts_are_arguments_too(clusters: list[Cluster]) -> None:
    numbers = Prepared(lambda *names: Source.objects.filter(name__in=names).order_by("name").values_list("seq"))
    assert numbers("one-2", "two-1") == [(2,), (1,)]
    assert numbers("' OR '%s'='", "one-0") == [(0,)]


def test_counts_include_later_changes(clusters: list[Cluster]) -> None:
    counts = Prepared(lambda cluster: Source.objects.filter(cluster=cluster).values_list("seq").annotate(Count("pk")))
    assert dict(counts(clusters[0].pk)) == {0: 1, 1: 1, 2: 1}
    Source.objects.update(seq=7)
    assert dict(counts(clusters[0].pk)) == {7: 3}


def test_deferred_columns_are_read_when_they_are_needed(clusters: list[Cluster]) -> None:
    first = Prepared(lambda cluster: Source.objects.filter(cluster=cluster).defer("error").order_by("name")[:1])
    (source,) = first(clusters[1].pk)
    assert source.get_deferred_fields() == {"error"}
    assert (source.name, source.error) == ("two-0", {"code": "two"})


def test_a_row_without_a_value_is_found(clusters: list[Cluster]) -> None:
    assert not any_row_without(Source, "seen_at")
    Source.objects.filter(name="two-1").update(seen_at=None)
    assert any_row_without(Source, "seen_at")


def test_a_query_that_calculates_with_its_argument_is_refused() -> None:
    earlier = Prepared(lambda since: Source.objects.filter(seen_at__gte=since - HOUR))
    with pytest.raises(ValueError, match="an argument is not a parameter"):
        earlier(NOON)
