"""The pages of nodes and virtual machines: what they offer beside their facts."""

import re
from dataclasses import replace
from html import unescape

from django.test import Client

from clusters.domain.items import Node, Role
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation
from tests.support import sample_cluster
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import VirtualMachine

MACHINE, NODE = "/clusters/ams/roles/dc-02", "/clusters/ams/nodes/ams-hv05"


def page(browser: Client, address: str) -> str:
    return unescape(browser.get(address).content.decode())


def prefer(cluster: Cluster, *owners: str, **changes: object) -> None:
    """Change the preferred owners of a running machine, and the first of them."""
    state = snapshots.current(cluster.pk).state
    role, node = state.find(Role, "dc-02"), state.find(Node, owners[0])
    assert role
    assert node
    sample_cluster.store(cluster, instead=(replace(role, preferred_owners=owners), replace(node, **changes)))


def test_each_group_opens_properties_at_a_setting_that_is_there(alice: Client) -> None:
    shown = page(alice, MACHINE)
    settings = re.findall(r'data-setting="([^"]+)"\s+hx-get="([^"]+)"', shown)
    assert settings
    form = page(alice, settings[0][1])
    assert [name for name, _address in settings if f'data-name="{name}"' not in form] == []


def test_a_machine_away_from_its_preferred_owners_can_be_moved_back(cluster: Cluster, alice: Client) -> None:
    assert "Move back" not in page(alice, MACHINE)
    prefer(cluster, "ams-hv06", "ams-hv05")
    shown = page(alice, MACHINE)
    assert re.search(r"AMS-HV06, AMS-HV05 +\(it runs elsewhere\)", re.sub(r"<[^>]+>", "", shown))
    offer = re.search(r'hx-get="([^"]+)"[^>]*>(?:(?!</button>).)*Move back to AMS-HV06…', shown, re.DOTALL)
    assert offer
    assert re.search(r'value="ams-hv06"[^>]* checked', page(alice, offer[1]))


def test_a_preferred_owner_that_accepts_no_roles_is_not_offered(cluster: Cluster, alice: Client) -> None:
    prefer(cluster, "ams-hv06", paused=True)
    assert "Move back" not in page(alice, MACHINE)


def test_a_preferred_owner_that_is_no_possible_owner_is_not_offered(cluster: Cluster, alice: Client) -> None:
    state = snapshots.current(cluster.pk).state
    role, resource = state.find(Role, "dc-02"), state.resources_of("dc-02")[0]
    assert role
    limited = replace(resource, possible_owners=("ams-hv03", "ams-hv05"))
    sample_cluster.store(cluster, instead=(replace(role, preferred_owners=("ams-hv06",)), limited))
    assert "(it runs elsewhere)" in page(alice, MACHINE)
    assert "Move back" not in page(alice, MACHINE)


def test_a_node_shows_its_memory_after_the_failure_of_another_one(alice: Client) -> None:
    facts = re.sub(r"<[^>]+>|\s+", " ", page(alice, NODE)).partition("If AMS-HV06 fails")[2]
    assert re.match(r" *\d+ GB +Vote", facts)


def test_a_node_without_memory_for_a_failover_says_so(cluster: Cluster, alice: Client) -> None:
    nodes = snapshots.current(cluster.pk).state.nodes()
    sample_cluster.store(cluster, instead=tuple(replace(node, memory_used_mb=node.memory_mb - 1024) for node in nodes))
    facts = re.sub(r"<[^>]+>|\s+", " ", page(alice, NODE))
    assert re.search(r"If AMS-HV\d+ fails +Not enough memory +for \d+ GB more", facts)


def test_a_machine_shows_its_network_adapters(cluster: Cluster, alice: Client) -> None:
    machine = snapshots.current(cluster.pk).state.find(VirtualMachine, "dc-02")
    assert machine
    adapters = NetworkAdapter("n1", "LAN", vlan=20), NetworkAdapter("n2", mac="52:54:00:00:00:01")
    sample_cluster.store(cluster, instead=(replace(machine, adapters=adapters),))
    texts = re.sub(r"<[^>]+>|\s+", " ", page(alice, MACHINE))
    rows = r"Network adapter 1 +LAN \(VLAN 20\) +Network adapter 2 +Not connected +52:54:00:00:00:01"
    assert re.search(rows, texts)


def test_a_request_without_a_dialog_is_accepted(cluster: Cluster, alice: Client) -> None:
    answer = alice.post("/clusters/ams/do/live-migrate-best?kind=role&key=dc-02")
    assert answer.status_code == 204
    assert Operation.objects.get().action == "live-migrate"
