"""The step of the wizard in which the host keys of the nodes are confirmed."""

import re
from pathlib import Path

import asyncssh
import pytest
from django.test import Client

from clusters.models import Cluster
from tests.backends.pacemaker.ssh_node import HOST, USER, Node
from tests.connections.ssh_hosts import host
from tests.connections.wizard_client import WizardClient


@pytest.fixture
def wizard(superuser: Client) -> WizardClient:
    return WizardClient(superuser)


def test_host_keys_are_shown_by_fingerprint_and_must_be_confirmed(wizard: WizardClient, node: Node) -> None:
    wizard.to_host_keys(node)
    shown = wizard.answer("host-keys", look="1").content.decode()
    fingerprint = asyncssh.import_public_key(node.host_key).get_fingerprint()
    assert shown.count(f'<code tabindex="0">{fingerprint}</code>') == 1
    assert not re.search(r'name="key"[^>]*checked', shown)
    answer = wizard.answer("host-keys", confirm="1")
    assert (answer.status_code, "not confirmed yet: node1." in answer.content.decode()) == (422, True)
    assert node.logins == 0


def test_only_shown_host_keys_can_be_confirmed(wizard: WizardClient, node: Node) -> None:
    wizard.to_host_keys(node)
    wizard.answer("host-keys", look="1")
    wizard.answer("host-keys", confirm="1", key=["node1 SHA256:something-else", "node9 SHA256:x", "nonsense"])
    assert wizard.draft.unconfirmed() == ("node1",)


def test_a_confirmed_host_key_is_kept_if_the_address_does_not_change(wizard: WizardClient, node: Node) -> None:
    wizard.to_tests(node)
    wizard.answer("nodes", nodes=f"node1 {HOST}:{node.port}\nnode2 10.9.9.9", user=USER)
    assert wizard.draft.unconfirmed() == ("node2",)


def test_an_unreachable_node_is_reported_with_what_to_do(wizard: WizardClient, node: Node) -> None:
    wizard.to_host_keys(node)
    wizard.answer("nodes", nodes=f"node1 {HOST}:1", user=USER)
    assert "cannot be reached" in wizard.answer("host-keys", look="1").content.decode()


@pytest.mark.slow
def test_an_unreachable_node_can_be_added_without_a_host_key(wizard: WizardClient, node: Node) -> None:
    wizard.to_host_keys(node)
    wizard.answer("nodes", nodes=f"node1 {HOST}:{node.port}\nnode2 {HOST}:1", user=USER)
    shown = wizard.answer("host-keys", look="1").content.decode()
    assert "No host key received from: node2." in shown
    (key,) = re.findall(r'name="key" value="([^"]+)"', shown)
    assert wizard.answer("host-keys", confirm="1", key=key).headers["Location"] == "/clusters/add/tests/"
    assert "The host key of node2 has not been confirmed yet." in wizard.answer("tests").content.decode()
    assert "Host key not confirmed yet: node2." in wizard.get("finish").content.decode()
    wizard.answer("finish", acts="no", anyway="on")
    assert {name: "host_key" in option for name, option in Cluster.objects.get().options["nodes"].items()} == {
        "node1": True, "node2": False
    }  # fmt: skip


def test_the_wizard_needs_the_host_key_of_at_least_one_node(wizard: WizardClient, node: Node) -> None:
    wizard.to_host_keys(node)
    wizard.answer("nodes", nodes=f"node1 {HOST}:1\nnode2 {HOST}:1", user=USER)
    wizard.answer("host-keys", look="1")
    assert wizard.answer("host-keys", confirm="1").status_code == 422
    assert wizard.get("tests").headers["Location"] == "/clusters/add/host-keys/"


def test_every_shown_host_key_must_be_confirmed(wizard: WizardClient, node: Node, tmp_path: Path) -> None:
    wizard.to_tests(node)
    with host(tmp_path / "other", "node2") as other:
        nodes = f"node1 {HOST}:{node.port}\nnode2 {HOST}:{other.port}\nnode3 {HOST}:1"
        wizard.answer("nodes", nodes=nodes, user=USER)
        wizard.answer("host-keys", look="1")
        answer = wizard.answer("host-keys", confirm="1")
        assert (answer.status_code, "not confirmed yet: node2." in answer.content.decode()) == (422, True)


def test_a_node_behind_an_unreachable_jump_host_has_no_host_key(wizard: WizardClient, node: Node) -> None:
    wizard.to_host_keys(node)
    own = (node.folder / "id").read_text()
    wizard.answer("way", way="jump", host=f"{HOST}:1", own_key="on", private_key=own)
    assert "Jump host" in wizard.answer("host-keys", look="1").content.decode()
    assert wizard.answer("host-keys", confirm="1").status_code == 422


@pytest.mark.slow
def test_the_jump_host_is_confirmed_before_the_nodes_behind_it(
    wizard: WizardClient, node: Node, tmp_path: Path
) -> None:
    wizard.to_key(node)
    wizard.answer("key", how="paste", private_key=(node.folder / "id").read_text())
    with host(tmp_path / "gate") as gate:
        own = (gate.folder / "id").read_text()
        wizard.answer("way", way="jump", host=f"{HOST}:{gate.port}", own_key="on", private_key=own)
        first = wizard.answer("host-keys", look="1").content.decode()
        assert re.findall(r'name="key" value="(\S+ \S+|\S+) SHA', first) == ["jump host"]
        wizard.answer("host-keys", confirm="1", key=re.findall(r'name="key" value="([^"]+)"', first))
        then = wizard.answer("host-keys", look="1").content.decode()
        wizard.answer("host-keys", confirm="1", key=re.findall(r'name="key" value="([^"]+)"', then))
        assert wizard.draft.unconfirmed() == ()
        assert "All required tests have passed" in wizard.answer("tests").content.decode()
        assert gate.forwarded
