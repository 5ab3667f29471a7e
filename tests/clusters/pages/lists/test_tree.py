"""The navigation tree: a page has the lines below one cluster."""

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.states import NodeState
from clusters.ledger import positions
from clusters.models import Cluster, Grant
from clusters.operations import services
from clusters.presenters.pages.tree import MAX_CLUSTERS, MAX_COPIES, MAX_NODES, cluster_item, flatten
from tests.clusters.domain.verdicts.small_cluster import cluster as small_cluster
from tests.clusters.domain.verdicts.small_cluster import node
from tests.clusters.live.simulated_browser import Element, read
from tests.clusters.pages.overview.test_headline import INFO
from tests.rehearsals.pages.test_rehearsals import observe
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
def test_outside_clusters_the_last_one_stays_open(alice: Client, other: Cluster) -> None:
    assert pages_below(line(alice, "/", "ams"))
    alice.cookies["opened"] = "tree-utr"
    assert "/clusters/utr/nodes/" in pages_below(line(alice, "/tokens/", "utr"))
    assert not pages_below(line(alice, "/clusters/ams/roles/", "utr"))


@pytest.mark.slow
def test_the_lines_below_another_cluster_are_loaded_with_their_position(alice: Client, other: Cluster) -> None:
    address = line(alice, "/clusters/ams/", "utr").attrs["data-branch"]
    assert pages_below(line(alice, address, "utr")) == pages_below(line(alice, "/clusters/utr/", "utr"))
    at = read(alice.get(address).content.decode()).find("branch-at")
    assert at is not None
    assert at.attrs["data-position"] == positions.write(positions.now([other.pk]))


def test_of_many_clusters_the_tree_has_the_open_one_and_those_that_need_attention(alice: Client) -> None:
    user = User.objects.get(username="alice")
    for number in range(MAX_CLUSTERS):
        added = services.add_cluster(f"c{number}", f"c{number}", "simulator")
        Grant.objects.create(user=user, cluster=added, tier=Grant.Tier.READER)
        observe(added, small_cluster(INFO, node("N3", state=NodeState.UP if number else NodeState.DOWN)))
    page = alice.get("/clusters/c2/")
    assert [line.label for line in page.context["tree"].clusters] == ["c0", "c2", "hv-ams"]
    assert "4 more clusters" in page.text


@pytest.mark.slow
def test_the_tree_has_the_nodes_that_are_not_up_and_the_open_one(alice: Client, cluster: Cluster) -> None:
    more = [node(f"M{number}") for number in range(MAX_NODES)]
    observe(cluster, small_cluster(INFO, *more, node("N3", state=NodeState.DOWN)))
    assert [item.label for item in flatten(cluster_item(cluster)) if item.level == 3] == ["N3"]
    [opened] = alice.get("/clusters/ams/nodes/M1").context["tree"].clusters
    assert {item.label for item in flatten(opened) if item.level == 3} == {"M1", "N3"}


def add_copy(slug: str, enabled: bool = True) -> None:
    sample_cluster.store(services.add_cluster(slug, slug, "simulator"))
    Cluster.objects.filter(slug=slug).update(enabled=enabled, options={"sample": "copy"})


@pytest.mark.slow
def test_copies_are_apart_without_their_state_and_many_are_one_line(admin_client: Client, cluster: Cluster) -> None:
    for number in range(MAX_COPIES):
        add_copy(f"c{number}")
    tree = admin_client.get("/clusters/ams/").context["tree"]
    assert [(item.label, item.badge, item.branch) for item in tree.copies] == [("c0", None, ""), ("c1", None, "")]
    add_copy("last")
    assert "3 copies" in admin_client.get("/tokens/").text


@pytest.mark.slow
def test_a_disabled_copy_has_no_real_cluster_in_tree_or_bell(admin_client: Client, cluster: Cluster) -> None:
    add_copy("off", enabled=False)
    page = admin_client.get("/clusters/off/connection/").text
    assert 'id="link-off"' in page
    assert "/clusters/ams/" not in page + admin_client.get("/tree/?cluster=off").text


def test_updates_of_the_frame_have_only_readable_clusters(alice: Client, charlie: Client) -> None:
    parts = read(alice.get("/tree/").text)
    assert parts.find("tree-ams")
    assert parts.find("notices-ams")
    of_nobody = charlie.get("/tree/?cluster=ams").text
    assert "/clusters/ams/" not in of_nobody
    assert "No cluster yet" in of_nobody
