"""Clusters say how old their data is, and unchanged data is not sent again."""

from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.messages import say
from clusters.models import Cluster, Source
from clusters.operations import services
from tests.support import sample_cluster

ADDRESSES = ("clusters", "clusters/ams", "clusters/ams/nodes", "clusters/ams/nodes/ams-hv01", "clusters/ams/events")


def statuses(client, tags):
    return {client.get(address, {"If-None-Match": tag}).status_code for address, tag in tags.items()}


def tags_of(client):
    return {address: client.get(address)["ETag"] for address in ADDRESSES}


def test_a_cluster_has_its_state_and_quorum(reader):
    [found] = reader.get("clusters").json()["items"]
    assert found == reader.get("clusters/ams").json()
    assert (found["id"], found["name"], found["state"], found["stale"]) == ("ams", "hv-ams", "critical", False)
    assert (found["has_quorum"], found["quorum"]["survives"], found["node_count"]) == (True, 3, 6)


def test_only_readable_clusters_are_shown(reader, superuser):
    services.add_cluster("berlin", "Berlin", "simulator")
    assert [one["id"] for one in reader.get("clusters").json()["items"]] == ["ams"]
    assert reader.get("clusters/berlin/nodes").status_code == 404
    assert superuser.get("clusters", limit=1).json()["next"] == "ams"
    for query in ({"after": "ams"}, {"q": "BERL"}, {"state": "Unknown"}):
        assert [one["id"] for one in superuser.get("clusters", **query).json()["items"]] == ["berlin"]


def test_nothing_is_known_of_a_cluster_that_has_never_responded(superuser):
    services.add_cluster("new", "New", "simulator")
    found = superuser.get("clusters/new").json()
    assert (found["state"], found["stale"]) == ("unknown", True)
    assert {found[name] for name in ("has_quorum", "quorum", "node_count", "observed_at")} == {None}
    listed = superuser.get("clusters/new/machines").json()
    assert (listed["items"], listed["stale"]) == ([], True)


def test_the_quorum_of_a_cluster_that_does_not_respond_is_unknown(reader):
    Source.objects.update(failing_since=timezone.now(), error=codec.encode(say("no-quorum")))
    found = reader.get("clusters/ams").json()
    assert (found["has_quorum"], found["stale"], found["failure"]["code"]) == (None, True, "no-quorum")


def test_a_lost_quorum_is_known_while_only_nodes_without_quorum_respond(reader, cluster):
    sample_cluster.store(cluster, instead=(ClusterInfo("self", "hv-ams", has_quorum=False),))
    Source.objects.update(failing_since=timezone.now(), error=codec.encode(say("no-view-with-quorum")))
    assert reader.get("clusters/ams").json()["has_quorum"] is False


@pytest.mark.slow
def test_unchanged_data_is_not_sent_again(reader, cluster):
    tags = tags_of(reader)
    assert tags["clusters/ams/nodes"] == f'W/"{reader.get("clusters/ams").json()["position"]}"'
    Source.objects.update(seen_at=timezone.now() - timedelta(seconds=5))
    assert statuses(reader, tags) == {304}
    sample_cluster.store(cluster, instead=(Node("new", "New"),))
    assert statuses(reader, tags) == {200}


def test_data_that_nobody_observes_is_sent_again_as_stale(reader):
    tags = tags_of(reader)
    Source.objects.update(seen_at=timezone.now() - timedelta(days=1))
    assert statuses(reader, tags) == {200}
    assert reader.get("clusters/ams/nodes").json()["stale"]


def test_a_renamed_cluster_is_sent_again(reader):
    tag = reader.get("clusters")["ETag"]
    Cluster.objects.update(name="Amsterdam")
    assert reader.get("clusters", {"If-None-Match": tag}).json()["items"][0]["name"] == "Amsterdam"
