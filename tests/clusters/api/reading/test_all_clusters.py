"""Incidents, operations and the search across clusters show only what the caller may read."""

from dataclasses import replace

import pytest
from django.utils import timezone

from clusters.domain.commands import StopRole
from clusters.incidents.evaluator import Evaluator
from clusters.models import Cluster, Incident, Ledger, Source
from clusters.operations import services
from tests.support import sample_cluster
from tests.support.api_client import ApiClient, all_parts

pytestmark = pytest.mark.slow
LISTS = {"incidents": {}, "operations": {"count": "yes"}, "search": {"q": "dc-0"}}


@pytest.fixture(autouse=True)
def other(cluster, superuser):
    other = services.add_cluster("other", "Other", "simulator")
    sample_cluster.store(other)
    for role in ("dc-01", "dc-02"):
        for one in (cluster, other):
            services.request(one, StopRole(role), superuser.user)
    for ledger in Ledger.objects.all():
        Evaluator(ledger.cluster_id, ledger.term).evaluate(ledger, {}, timezone.now())
    return other


@pytest.mark.thorough_variants
@pytest.mark.parametrize("address", LISTS)
def test_hidden_clusters_and_copies_are_left_out(address, cluster, other, superuser, reader):
    query = LISTS[address]
    Source.objects.filter(cluster=other).update(failing_since=timezone.now())
    whole = superuser.get(address, **query).json()
    assert ({one["cluster"] for one in whole["items"]}, whole["stale_clusters"]) == ({"ams", "other"}, ["other"])
    assert all_parts(superuser, address, limit=1, **query) == whole["items"]
    own = [one for one in whole["items"] if one["cluster"] == "ams"]
    expected = {"items": own, "next": None, "total": len(own), "stale_clusters": []}
    for client in (reader, ApiClient(superuser.user, clusters=[cluster.pk])):
        assert client.get(address, **query).json() == expected
        assert client.get(address, cluster="other", **query).status_code == 404
    Cluster.objects.filter(pk=other.pk).update(options={"sample": "copy"})
    assert superuser.get(address, **query).json() == expected
    assert superuser.get(address, cluster="other", **query).json()["total"] == whole["total"] - len(own)


def test_operations_can_be_counted_by_action_and_read_from_the_oldest(superuser):
    newest = all_parts(superuser, "operations")
    assert all_parts(superuser, "operations", order="oldest", limit=1) == newest[::-1]
    for action, total in ((newest[0]["action"], 4), ("pause", 0)):
        assert superuser.get("operations", action=action, count="yes", limit=1).json()["total"] == total


def test_sorted_incidents_keep_their_order_while_they_change(superuser):
    whole = all_parts(superuser, "incidents", sort="level,-cluster")
    by_cluster = sorted(whole, key=lambda one: one["cluster"], reverse=True)
    assert whole == sorted(by_cluster, key=lambda one: one["level"])
    first = superuser.get("incidents", sort="level,-cluster", limit=1).json()
    Incident.objects.update(level=3)
    Incident.objects.filter(pk=whole[0]["id"]).update(level=2)
    rest = superuser.get("incidents", sort="level,-cluster", after=first["next"]).json()
    assert [one["id"] for one in first["items"] + rest["items"]] == [one["id"] for one in whole]


def test_the_search_finds_addresses_and_kinds(reader, cluster):
    role, *parts = sample_cluster.machine("Z1", "ams-hv01")
    sample_cluster.store(cluster, instead=(replace(role, ip_addresses=("192.0.2.7",)), *parts))
    [found] = all_parts(reader, "search", q="192.0.2.7")
    assert (found["name"], found["found_by"], found["summary"]) == ("Z1", "192.0.2.7", "AMS-HV01")
    assert {one["kind"] for one in all_parts(reader, "search", q="AMS", kind="node")} == {"node"}
    assert reader.get("search", q=" ").json()["code"] == "api-search-too-short"
