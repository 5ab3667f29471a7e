"""Migrations give stored clusters the values that their backends would report."""

from importlib import import_module

import pytest
from django.apps import apps

from clustermgr.backends.pacemaker.state.nodes import TRAITS
from clusters.domain.items import ClusterInfo
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.models import Cluster
from tests.clusters.live.ledger_writer import LedgerWriter


@pytest.mark.django_db
@pytest.mark.parametrize(("backend", "traits"), [("simulator", (Trait.SIMULATED,)), ("pacemaker", TRAITS)])
def test_stored_clusters_get_the_traits_of_their_backend(backend: str, traits: tuple[Trait, ...]) -> None:
    books = LedgerWriter("lab", ClusterInfo("self", "LAB"))
    Cluster.objects.update(backend=backend)
    import_module("clusters.migrations.0020_cluster_traits").fill(apps, None)
    snapshots._snapshots.clear()
    assert snapshots.current(books.id).state.cluster.traits == traits
