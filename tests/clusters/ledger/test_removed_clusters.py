"""Processes delete the cached state of a removed cluster; that of a large one has thousands of objects."""

import gc
from dataclasses import replace

import pytest
from pytest_django import DjangoCaptureOnCommitCallbacks

from clusters.domain.items import Role
from clusters.ledger import snapshots
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.lists import moves
from clusters.presenters.lists.role_counts import count_roles
from tests.fixtures.ledger import N1, WEB, LedgerWriter

NAME = "mayfly"


@pytest.fixture(autouse=True)
def _cached_role(books: LedgerWriter) -> None:
    """Return a role that only the caches of this process refer to."""
    books.see(N1, replace(WEB, name=NAME, severity=3))
    snapshots._snapshots.clear()
    state = snapshots.current(books.cluster.pk).state
    count_roles(books.cluster.pk, state)
    moves.changes_since(books.cluster.pk, Role.kind, state)


def is_cached() -> bool:
    gc.collect()
    # `isinstance` would evaluate the lazy objects of other tests.
    return any(type(candidate) is Role and candidate.name == NAME for candidate in gc.get_objects())


def test_the_caches_of_a_removed_cluster_are_deleted(
    cluster: Cluster, django_capture_on_commit_callbacks: DjangoCaptureOnCommitCallbacks
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        services.remove_cluster(cluster)
    assert not is_cached()


@pytest.mark.slow
def test_the_caches_of_other_clusters_are_kept(cluster: Cluster) -> None:
    snapshots.forget_removed()
    assert is_cached()
