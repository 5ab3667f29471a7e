"""The page with the settings of networks, and the operations that it requests."""

import re
from dataclasses import replace

from django.test import Client
from django.urls import reverse

from clusters.domain import codec
from clusters.domain.commands import SetMigrationNetworks, SetNetwork
from clusters.domain.items import Limits, Network, Resource, Role
from clusters.domain.messages import say
from clusters.domain.states import ResourceState
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster

PAGE = f"{reverse('network-settings', args=['ams'])}?network=net-1"
CHANGES = f"{reverse('network-changes', args=['ams'])}?network=net-1"
UNCHANGED = {
    "seen-name": "Cluster Network 1", "seen-use": "cluster-client", "seen-metric": "0",
    "seen-migration": ["", "net-1", "net-2"],
    "name": "Cluster Network 1", "use": "cluster-client", "automatic": "on", "metric": "",
    "migration": ["net-1", "net-2"],
}  # fmt: skip


def requested() -> list[object]:
    return [codec.decode(command) for command in Operation.objects.order_by("pk").values_list("command", flat=True)]


def test_menus_open_the_page(alice: Client, cluster: Cluster) -> None:
    menu = alice.get("/clusters/ams/menu/network/net-1").content.decode()
    assert f'"{PAGE}"' in menu
    assert '"/clusters/ams/network-settings/"' in alice.get("/clusters/ams/networks/").content.decode()
    assert '"/clusters/ams/network-settings/"' in alice.get("/clusters/ams/configuration/").text


def test_only_changed_settings_are_requested_and_can_be_undone_together(alice: Client, cluster: Cluster) -> None:
    assert alice.post(PAGE, UNCHANGED).status_code == 302
    assert requested() == []
    changed = UNCHANGED | {"name": " Office ", "automatic": "off", "metric": "1 200", "migration": ["net-2", "net-1"]}
    answer = alice.post(PAGE, changed | {"token": "t"})
    assert answer["Location"] == "/clusters/ams/networks/?sel=net-1"
    alice.post(PAGE, changed | {"token": "t"})
    assert requested() == [
        SetNetwork("net-1", (("name", "Office"), ("metric", "1200"))), SetMigrationNetworks(("net-2", "net-1")),
    ]  # fmt: skip
    assert set(Operation.objects.values_list("batch", flat=True)) == {"t"}


def test_the_page_names_changes_and_why_the_cluster_would_refuse_them(alice: Client, cluster: Cluster) -> None:
    text = alice.post(CHANGES, UNCHANGED | {"use": "cluster", "name": "migration"}).content.decode()
    assert "Cluster Use: Cluster and client → Cluster only" in text
    assert "Another network is named migration." in text
    refused = alice.post(PAGE, UNCHANGED | {"migration": []})
    assert refused.status_code == 409
    assert "Select at least one network for live migration." in refused.content.decode()
    assert requested() == []


def test_a_slow_network_for_live_migration_is_pointed_out(alice: Client, cluster: Cluster) -> None:
    state = state_of(cluster)
    networks = [
        replace(network, speed_mbit=10_000 if network.id == "net-2" else 1_000) for network in state.all(Network)
    ]
    role = state.find(Role, "dc-02")
    assert role
    sample_cluster.store(
        cluster,
        instead=(
            *networks,
            replace(role, memory_mb=655_360),
        ),
    )
    text = alice.post(CHANGES, UNCHANGED).content.decode()
    warning = "is slow for live migration"
    assert f"Cluster Network 1 {warning}. A virtual machine with 640 GB" in text
    assert warning not in alice.post(CHANGES, UNCHANGED | {"migration": ["net-2"]}).content.decode()


def test_a_change_of_somebody_else_is_not_replaced_unseen(alice: Client, cluster: Cluster) -> None:
    network = state_of(cluster).find(Network, "net-1")
    assert network
    sample_cluster.store(cluster, instead=(replace(network, name="Office"),))
    answer = alice.post(PAGE, UNCHANGED | {"name": "Building A"})
    assert answer.status_code == 409
    assert "Somebody else has changed this: Name: Office." in answer.content.decode()
    assert 'name="seen-name" value="Office"' in answer.content.decode()
    alice.post(PAGE, UNCHANGED | {"automatic": "off", "metric": "5"})
    assert requested() == [SetNetwork("net-1", (("metric", "5"),))]


def test_a_part_that_the_cluster_cannot_change_has_the_reason(alice: Client, bob: Client, cluster: Cluster) -> None:
    reasons = ("set-network", say("links-set-in-corosync")), ("set-migration-networks", say("no-quorum"))
    sample_cluster.store(cluster, instead=(Limits("*", refuses=reasons),))
    page = alice.get(PAGE).content.decode()
    assert "Change them in corosync.conf on every node." in page
    assert "The cluster has no quorum." in page
    assert 'name="seen-' not in page
    assert "You have read-only access to this cluster." in bob.get(PAGE).content.decode()


def test_a_warning_that_has_only_just_appeared_is_not_confirmed(alice: Client, cluster: Cluster) -> None:
    address = Resource("address", "Address", role="dc-02", type="ip-address", state=ResourceState.ONLINE)
    sample_cluster.store(cluster, instead=(address,))
    changed = UNCHANGED | {"use": "cluster"}
    assert re.search(r'name="impact" value="[^"]+"\s+disabled', alice.post(CHANGES, changed).text)
    assert 'name="impact" value=""' in alice.get(PAGE).text
    assert alice.post(PAGE, changed | {"impact": ""}).status_code == 409
