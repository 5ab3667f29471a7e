"""Pages mark data that may be outdated."""

from dataclasses import replace

import pytest
from django.test import Client

from clusters import models
from clusters.domain import codec
from clusters.domain.items import Disk, Node
from clusters.domain.messages import say, to_parameter
from clusters.domain.states import DiskState, DiskUse, NodeState
from clusters.models import Cluster
from tests.support import sample_cluster


def fail(cluster: Cluster, source: str) -> None:
    """Let one source of the cluster be outdated."""
    models.Source.objects.update_or_create(
        cluster=cluster, name=source, defaults={"failing_since": sample_cluster.NOON}
    )


def test_data_of_a_cluster_that_responds_is_not_marked(bob: Client) -> None:
    assert "is-old" not in bob.get("/").content.decode()
    assert "is-old" not in bob.get("/clusters/ams/roles/").content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", ["roles/", "nodes/?view=list", "roles/sql-prod-02", "", "break/"])
def test_data_of_a_cluster_that_does_not_respond_is_marked(bob: Client, cluster: Cluster, page: str) -> None:
    fail(cluster, "engine")
    shown = bob.get(f"/clusters/ams/{page}").content.decode()
    assert 'class="strip is-old"' in shown
    assert shown.index('id="strip"') < shown.index(
        'id="main"'
    )  # the styles of the elements after the strip depend on it


def test_outdated_figures_are_in_brackets(bob: Client, cluster: Cluster) -> None:
    fail(cluster, "engine")
    assert "(5 of 6 up, 1 paused)" in bob.get("/").content.decode()


def test_the_quorum_of_a_cluster_that_does_not_respond_is_unknown(bob: Client, cluster: Cluster) -> None:
    fail(cluster, "engine")
    shown = bob.get("/clusters/ams/").content.decode()
    assert "Quorum unknown" in shown
    assert "Survives" not in shown
    assert "Witness OK" not in shown


def test_one_unreachable_node_does_not_mark_the_whole_cluster(bob: Client, cluster: Cluster) -> None:
    fail(cluster, "ams-hv01")
    shown = bob.get("/clusters/ams/roles/").content.decode()
    assert "Partly unreachable since" in shown
    assert "No response since" not in shown
    assert "is-old" not in shown


@pytest.mark.parametrize(
    ("why_down", "error", "is_shown"),
    [("node-left", "unreachable", False), ("node-lost-unfenced", "unreachable", True), ("node-left", "ssh-file", True)],
)
def test_a_node_that_was_stopped_in_order_need_not_respond(
    bob: Client, cluster: Cluster, why_down: str, error: str, is_shown: bool
) -> None:
    node = next(item for item in sample_cluster.items() if isinstance(item, Node))
    down = replace(node, state=NodeState.DOWN, information=say(why_down, node=node.name))
    sample_cluster.store(cluster, instead=(down,))
    for source in (node.name, f"libvirt {node.name}"):
        fail(cluster, source)
        message = say(error, node=node.name, reason="no route")
        models.Source.objects.filter(name=source).update(error=codec.encode(message))
    shown = bob.get("/clusters/ams/").content.decode()
    assert ("Partly unreachable since" in shown) is is_shown
    assert ("Check the node and the network" in shown) is (is_shown and error == "unreachable")


@pytest.mark.parametrize(("source", "has_note"), [("ams-hv01", True), ("engine", False)])
def test_the_overview_hides_the_reason_in_the_strip_only_if_the_page_has_it(
    bob: Client, cluster: Cluster, source: str, has_note: bool
) -> None:
    fail(cluster, source)
    error = say("unreachable", node="ams-hv01", reason="no route")
    models.Source.objects.filter(name=source).update(error=codec.encode(error))
    shown = bob.get("/clusters/ams/").content.decode()
    assert ("data-partial-failure>ams-hv01 cannot be reached" in shown) is has_note
    assert shown.partition('id="main"')[2].count("ams-hv01 cannot be reached") == 1 or not has_note


def test_a_partly_unreachable_cluster_is_counted_separately(bob: Client, cluster: Cluster) -> None:
    fail(cluster, "ams-hv01")
    shown = bob.get("/").content.decode()
    assert "1 cluster is partly unreachable" in shown
    assert "1 cluster does not respond" not in shown


def test_the_timeline_is_empty_before_the_first_observation(bob: Client) -> None:
    shown = bob.get("/clusters/ams/roles/dc-01?tab=history&period=day").content.decode()
    assert 'class="earlier-stay" x="1000.0"' in shown  # it was seen for the first time just now


def test_the_timeline_begins_at_the_first_known_move(bob: Client) -> None:
    shown = bob.get("/clusters/ams/roles/sql-prod-02?tab=history&period=day").content.decode()
    assert 'class="earlier-stay" x="120.0"' in shown


def test_a_disk_of_unknown_size_shows_no_free_space(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(Disk("files", "Files", DiskState.ONLINE, DiskUse.ROLE),))
    assert "free of" not in alice.get("/clusters/ams/disks/?q=Files").content.decode()


def test_the_overview_names_the_missing_data_of_every_node(bob: Client, cluster: Cluster) -> None:
    for node in ("N1", "N2"):
        fail(cluster, node)
        why = to_parameter([say("windows-table-failed", node=node, data="shares", reason="<denied>")])
        models.Source.objects.filter(name=node).update(error=codec.encode(say("data-missing", why=why)))
    shown = bob.get("/clusters/ams/").content.decode()
    assert "Data missing since" in shown
    assert '</b> <a href="/clusters/ams/">Show the cause' in shown
    assert all(f"{node} could not read its file shares. Windows says: &lt;denied&gt;" in shown for node in ("N1", "N2"))


@pytest.mark.parametrize("page", ["/", "/clusters/ams/"])
def test_a_long_first_read_is_no_lack_of_response(bob: Client, cluster: Cluster, page: str) -> None:
    fail(cluster, "engine")
    models.Source.objects.update(error=codec.encode(say("windows-still-reading")))
    shown = bob.get(page).content.decode().lower()
    assert "is still being read" in shown
    assert "no response since" not in shown
    assert "does not respond" not in shown
