"""The navigation tree: a page has the lines below its own cluster, and below those that the user has opened."""

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.ledger import positions
from clusters.models import Cluster, Grant
from clusters.operations import services
from tests.clusters.live.simulated_browser import Element, read
from tests.support import sample_cluster


@pytest.fixture
def other(alice: Client) -> Cluster:
    other = services.add_cluster("utr", "hv-utr", "simulator")
    sample_cluster.store(other)
    Grant.objects.create(user=User.objects.get(username="alice"), cluster=other, tier=Grant.Tier.READER)
    return other


def line(client: Client, address: str, slug: str) -> Element:
    found = read(client.get(address).content.decode()).find(f"tree-{slug}")
    assert found is not None
    return found


def pages_below(cluster: Element) -> list[str]:
    return [element.attrs["href"] for element in cluster.walk() if "level-2" in element.attrs.get("class", "").split()]


def test_only_the_current_cluster_is_open(alice: Client, other: Cluster) -> None:
    own, closed = (line(alice, "/clusters/ams/roles/", slug) for slug in ("ams", "utr"))
    assert own.attrs["aria-expanded"] == "true"
    assert "/clusters/ams/nodes/" in pages_below(own)
    assert closed.attrs["aria-expanded"] == "false"
    assert not pages_below(closed)
    assert closed.text() == "hv-utr sim"


@pytest.mark.slow
def test_clusters_that_the_user_has_opened_stay_open(alice: Client, other: Cluster) -> None:
    alice.cookies["opened"] = "tree-removed.tree-utr"
    assert "/clusters/utr/nodes/" in pages_below(line(alice, "/clusters/ams/roles/", "utr"))


@pytest.mark.slow
def test_the_lines_below_another_cluster_are_loaded_with_their_position(alice: Client, other: Cluster) -> None:
    address = line(alice, "/clusters/ams/", "utr").attrs["data-branch"]
    assert pages_below(line(alice, address, "utr")) == pages_below(line(alice, "/clusters/utr/", "utr"))
    at = read(alice.get(address).content.decode()).find("branch-at")
    assert at is not None
    assert at.attrs["data-position"] == positions.write(positions.now([other.pk]))
