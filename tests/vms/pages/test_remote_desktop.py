"""The .rdp file for a machine on a Windows cluster."""

from dataclasses import replace

import pytest
from django.urls import reverse

from clusters.domain.actions.definition import Tier
from clusters.domain.items import ClusterInfo, Node, Role, key_of
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster
from vms.domain.items import VirtualMachine
from vms.domain.remote_desktop import remote_desktop_file

UUID = "44444444-4444-4444-8444-444444444444"
TEXT = f"full address:s:{{}}\r\nserver port:i:2179\r\npcb:s:{UUID}\r\nnegotiate security layer:i:0\r\n"
INJECTED = "\r\nalternate shell:s:cmd"


def state_with(name="web", node="N1", uuid=UUID):
    cluster = ClusterInfo("self", "LAB", "2022", traits=(Trait.WINDOWS,))
    items = cluster, Node("1", node), Role("r", name), VirtualMachine("r", name, "r", uuid, owner="1")
    return State().with_changes((key_of(item), item) for item in items)


def file_of(hosts=None, **names):
    return remote_desktop_file(state_with(**names), "r", Tier.OPERATOR, hosts or {})


@pytest.mark.parametrize(
    ("host", "address"),
    [
        ("", "N1"),
        (" 192.0.2.1 ", "192.0.2.1"),
        ("bücher.test", "xn--bcher-kva.test"),
        ("2001:DB8::1%a b", "[2001:db8::1]"),
    ],
)
def test_the_file_has_the_address_of_the_node(host, address):
    assert file_of({"n1": host}).text == TEXT.format(address)


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        (f'..\\a"{INJECTED}', "a-U-000D-U-000A-alternate-shell-s-cmd.rdp"),
        ("Büro \u202eexe.", "Büro-U-202E-exe.rdp"),
        ("nul", "machine.rdp"),
    ],
)
def test_the_name_of_the_machine_is_only_in_the_name_of_the_file(name, expected):
    assert (file_of(name=name).name, file_of(name=name).text) == (expected, TEXT.format("N1"))


def test_an_address_or_id_cannot_add_settings():
    for host in (f"a{INJECTED}", "a\nb", "a:3389", "a b"):
        assert file_of({"N1": host}).code == "screen-address-unusable"
    assert file_of(uuid=UUID + INJECTED).code == "screen-machine-unknown"


def test_a_read_only_connection_has_no_file():
    state = refuse_all(state_with(), say("cluster-read-only"))
    assert remote_desktop_file(state, "r", Tier.SUPERUSER, {}).code == "cluster-read-only"


def test_only_operators_of_windows_clusters_get_the_file(cluster, alice, bob):
    page, file = (reverse(name, args=["ams", "dc-01"]) for name in ("machine-screen", "machine-screen-rdp"))
    assert (alice.get(file).status_code, file in alice.get(page).text) == (404, False)
    state = state_of(cluster)
    machine = replace(state.find(VirtualMachine, "dc-01"), uuid=UUID)
    sample_cluster.store(cluster, instead=(replace(state.cluster, traits=(Trait.WINDOWS,)), machine))
    Cluster.objects.update(options={"nodes": {state.find(Node, machine.owner).name: {"host": "hv.example"}}})
    answer = alice.get(file)
    assert answer.text == TEXT.format("hv.example")
    assert answer.headers["Content-Disposition"] == 'attachment; filename="DC-01.rdp"'
    assert "no-store" in answer.headers["Cache-Control"]
    assert file in alice.get(page).text
    assert (bob.get(file).status_code, file in bob.get(page).text) == (403, False)
