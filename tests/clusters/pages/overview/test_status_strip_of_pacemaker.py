"""The status strip of a Pacemaker cluster: maintenance mode, lost quorum and unreachable nodes."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.test import Client

from clusters import models
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.ledger import snapshots
from clusters.ledger.ages import Age, read_ages
from clusters.ledger.sources import MAIN
from clusters.models import Cluster
from tests.support import sample_cluster


def shown(reader: Client) -> str:
    return reader.get("/clusters/ams/roles/").content.decode().partition('id="main"')[0]


def test_maintenance_mode_shows_beside_any_problem(bob: Client, cluster: Cluster) -> None:
    state = snapshots.current(cluster.pk).state
    roles = (replace(role, status="running", severity=2) for role in state.all(Role))
    info = replace(state.cluster, hint=say("cluster-maintenance-mode"))
    assert "hv-ams is in maintenance mode" not in shown(bob)
    sample_cluster.store(cluster, instead=(info, *roles))
    assert "hv-ams is in maintenance mode" in shown(bob)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("code", "expected"), [
    ("no-view-with-quorum", "Quorum lost: 1 of 3 votes"), ("unreachable", "Quorum unknown"),
])  # fmt: skip
def test_a_lost_quorum_differs_from_an_unknown_one(code: str, expected: str, bob: Client, cluster: Cluster) -> None:
    info = snapshots.current(cluster.pk).state.cluster
    sample_cluster.store(cluster, instead=(replace(info, has_quorum=False, votes=3, votes_present=1, votes_needed=2),))
    failing = {"failing_since": sample_cluster.NOON, "error": {"code": code, "params": []}}
    models.Source.objects.update_or_create(cluster=cluster, name="engine", defaults=failing)
    assert expected in shown(bob)


def test_an_unreachable_node_does_not_change_the_age_of_the_data(cluster: Cluster) -> None:
    models.Source.objects.all().delete()
    for name, seen, failing in ((MAIN, 61, None), ("node1", 60, None), ("node2", 0, sample_cluster.NOON)):
        times = {"seen_at": sample_cluster.NOON + timedelta(seconds=seen), "failing_since": failing}
        models.Source.objects.update_or_create(cluster=cluster, name=name, defaults=times)
    assert read_ages([cluster.pk], sample_cluster.NOON) == {cluster.pk: Age(sample_cluster.NOON + timedelta(minutes=1))}
