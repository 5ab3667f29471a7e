"""Results that are kept until a cluster changes."""

import gc
from weakref import ref

import pytest
from django.utils import translation

from clusters.ledger import ledger
from clusters.models import Cluster, Ledger
from clusters.presenters.current_state import (
    cached_until_any_change,
    cached_until_change,
    load_state_once,
    load_states_once,
)


@cached_until_change
def computed(cluster: Cluster) -> object:
    return object()


@cached_until_any_change
def combined(clusters: list[Cluster]) -> object:
    return object()


def loaded() -> Cluster:
    (cluster,) = load_states_once(Cluster.objects.all())
    return cluster


@pytest.fixture
def cluster(db: None) -> Cluster:
    cluster = Cluster.objects.create(slug="lab", name="Lab", backend="simulator")
    ledger.create(cluster)
    return cluster


@pytest.mark.parametrize("load", [loaded, lambda: load_state_once(Cluster.objects.get())], ids=["all", "one"])
def test_an_outdated_cluster_is_freed_without_a_garbage_collection(cluster, load):
    gc.disable()
    try:
        outdated = ref(load())
        ledger.next_seq(cluster.pk)
        assert load().ledger.cluster == cluster
        assert outdated() is None
    finally:
        gc.enable()


def test_only_changed_clusters_are_loaded_again(cluster: Cluster) -> None:
    other = Cluster.objects.create(slug="other", name="Other", backend="simulator")
    ledger.create(other)
    before = load_states_once(Cluster.objects.order_by("pk"))
    ledger.next_seq(other.pk)
    after = load_states_once(Cluster.objects.order_by("pk"))
    assert [new is old for new, old in zip(after, before, strict=True)] == [True, False]


@pytest.mark.parametrize("change", [{"time_zone": "Europe/Amsterdam"}, {"options": {"nodes": ["hv1"]}}])
def test_a_new_configuration_is_loaded_without_a_change_of_the_state(
    cluster: Cluster, change: dict[str, object]
) -> None:
    loaded()
    Cluster.objects.update(**change)
    assert {name: getattr(loaded(), name) for name in change} == change


def test_a_deleted_history_is_noticed_without_a_change_of_the_state(cluster: Cluster) -> None:
    loaded()
    Ledger.objects.update(horizon=7)
    assert loaded().ledger.horizon == 7


def test_a_result_is_kept_while_the_cluster_stays_the_same(cluster: Cluster) -> None:
    assert computed(loaded()) is computed(loaded())


def test_a_result_is_computed_again_after_a_change(cluster: Cluster) -> None:
    before = computed(loaded())
    ledger.next_seq(cluster.pk)
    assert computed(loaded()) is not before


def test_a_result_is_computed_again_after_a_new_name(cluster: Cluster) -> None:
    before = computed(loaded())
    Cluster.objects.update(name="Laboratory")
    assert computed(loaded()) is not before


def test_a_result_about_all_clusters_is_computed_again_after_a_change_of_one(cluster: Cluster) -> None:
    before = combined([loaded()])
    assert combined([loaded()]) is before
    ledger.next_seq(cluster.pk)
    assert combined([loaded()]) is not before


def test_one_cluster_is_loaded_like_all(cluster: Cluster) -> None:
    before = computed(loaded())
    assert computed(load_state_once(Cluster.objects.get())) is before
    ledger.next_seq(cluster.pk)
    assert computed(load_state_once(Cluster.objects.get())) is not before


def test_each_language_has_its_own_result(cluster: Cluster) -> None:
    with translation.override("nl"):
        dutch = computed(loaded())
    assert computed(loaded()) is not dutch


def test_nothing_is_kept_for_a_cluster_whose_state_may_change_while_it_is_used(cluster: Cluster) -> None:
    assert computed(cluster) is not computed(cluster)


def test_a_cluster_without_a_history_has_an_empty_state(db: None) -> None:
    Cluster.objects.create(slug="new", name="New", backend="simulator")
    assert computed(loaded())
