"""The page that adds a node."""

from dataclasses import replace

from django.test import Client

from clusters.domain import codec
from clusters.domain.commands import AddNode
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.values.traits import Trait
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster

PAGE = "/clusters/ams/add-node/"
ENTERED = {
    "server": " AMS-HV09 ", "cpus": "64", "memory": "512", "hardware": "R760", "version": "2025",
    "network": ["net-1"], "storage": "on",
}  # fmt: skip


def test_the_entered_server_is_requested_once(alice: Client, cluster: Cluster) -> None:
    assert f'"{PAGE}"' in alice.get("/clusters/ams/nodes/", follow=True).content.decode()
    for _click in range(2):
        assert alice.post(PAGE, ENTERED | {"token": "t"})["Location"] == "/clusters/ams/nodes/"
    wanted = AddNode("AMS-HV09", 64, 524_288, "R760", version="2025", without_networks=("net-2",))
    assert [codec.decode(operation.command) for operation in Operation.objects.all()] == [wanted]


def test_failed_checks_are_shown_and_keep_what_was_entered(alice: Client, bob: Client, cluster: Cluster) -> None:
    taken = ENTERED | {"server": "ams-hv01", "memory": "1,5 TB"}
    checks = alice.post(f"{PAGE}checks/", taken).content.decode()
    assert "The cluster already has a node named AMS-HV01." in checks
    assert "The server is not connected to these networks: Migration." in checks
    answer = alice.post(PAGE, taken)
    assert answer.status_code == 409
    assert 'value="1,5 TB"' in answer.content.decode()
    assert not Operation.objects.exists()
    assert "You have read-only access to this cluster." in bob.get(PAGE).content.decode()


def test_an_evicted_node_is_offered_with_its_hardware(alice: Client, cluster: Cluster) -> None:
    state = state_of(cluster)
    node = state.find(Node, "ams-hv01")
    assert node
    info = replace(state.cluster, profile="2025", traits=(Trait.SIMULATED,))
    assert isinstance(info, ClusterInfo)
    sample_cluster.store(cluster, instead=(info, replace(node, id="old", name="OLD-HV", cpus=12, hardware="R640")))
    sample_cluster.store(cluster)
    assert 'href="?node=old"' in alice.get(PAGE).content.decode()
    page = alice.get(f"{PAGE}?node=old").content.decode()
    assert 'value="R640"' in page
    assert 'name="cpus" value="12"' in page
