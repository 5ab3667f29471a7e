"""The wizard that adds clusters, step by step."""

import re
from pathlib import Path

import asyncssh
import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from clusters.contract.ssh import keys
from clusters.credentials import of_clusters as credentials
from clusters.forms.time_zones import own_zone
from clusters.models import Cluster, Credential, Ledger
from clusters.operations import connections
from tests.backends.pacemaker.ssh_node import USER, Node
from tests.connections.wizard_client import NAME, WizardClient, secret_lines

HOSTILE = ("$(reboot)", "`id`", "'; rm -rf /", '"><script>alert(1)</script>', "-oProxyCommand=x")


@pytest.fixture
def wizard(superuser: Client) -> WizardClient:
    return WizardClient(superuser)


# who


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["/clusters/add/", "/clusters/add/name/", "/clusters/lab/connection/"])
@pytest.mark.parametrize("staff", [False, True])
def test_only_superusers_can_use_the_wizard(lab: Cluster, path: str, staff: bool) -> None:
    client = Client()
    client.force_login(User.objects.create_user("alice", is_staff=staff))
    answer = client.get(path)
    assert answer.status_code == 403
    assert "superusers" in answer.content.decode()


def test_the_wizard_needs_a_signed_in_user(db: None) -> None:
    assert Client().get("/clusters/add/").headers["Location"].startswith("/accounts/login/")


def test_the_start_page_offers_the_wizard_to_superusers_only(superuser: Client, lab: Cluster) -> None:
    assert 'href="/clusters/add/"' in superuser.get("/").content.decode()
    other = Client()
    other.force_login(User.objects.create_user("alice"))
    assert "/clusters/add/" not in other.get("/").content.decode()


# simulated


def test_a_simulated_cluster_has_the_chosen_size(wizard: WizardClient) -> None:
    wizard.answer("", backend="simulator")
    wizard.answer("name", name="Little one")
    answer = wizard.answer("size", profile="2019", nodes="3", machines="5")
    assert answer.headers["Location"] == "/clusters/little-one/"
    cluster = Cluster.objects.get()
    assert (cluster.slug, cluster.backend, cluster.profile) == ("little-one", "simulator", "2019")
    assert connections.connect(cluster)
    assert Ledger.objects.filter(cluster=cluster).exists()


def test_a_simulated_cluster_has_the_chosen_time_zone(wizard: WizardClient) -> None:
    wizard.answer("", backend="simulator")
    wizard.answer("name", name="Little one")
    wizard.answer("size", profile="2019", nodes="3", machines="5", time_zone="Asia/Tokyo")
    assert Cluster.objects.get().time_zone == "Asia/Tokyo"


def test_the_time_zone_of_the_console_is_proposed(wizard: WizardClient) -> None:
    wizard.answer("", backend="simulator")
    wizard.answer("name", name="Little one")
    page = wizard.get("size").content.decode()
    assert f"<option selected>{own_zone()}</option>" in page


@pytest.mark.parametrize(
    ("place", "zone"),
    [("zoneinfo/Europe/Amsterdam", "Europe/Amsterdam"), ("zoneinfo/Etc/UTC", "UTC"), ("elsewhere", "UTC")],
)
def test_the_time_zone_of_the_console_is_read_from_its_link(tmp_path: Path, place: str, zone: str) -> None:
    (tmp_path / "localtime").symlink_to(tmp_path / "usr/share" / place)
    assert own_zone(tmp_path / "localtime") == zone


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("size", "message"),
    [
        ({"nodes": "17"}, "16"),
        ({"nodes": "0"}, "1"),
        ({"machines": "many"}, "whole number"),
        ({"profile": "95"}, "95"),
        ({"time_zone": "Mars"}, "Mars"),
    ],
)
def test_an_impossible_size_is_refused(wizard: WizardClient, size: dict[str, str], message: str) -> None:
    wizard.answer("", backend="simulator")
    wizard.answer("name", name="Little one")
    answer = wizard.answer("size", **{"profile": "2008R2", "nodes": "2", "machines": "5", **size})
    assert (answer.status_code, message in answer.content.decode()) == (422, True)


def test_only_known_types_of_clusters_can_be_chosen(wizard: WizardClient) -> None:
    assert wizard.answer("", backend="vmware").status_code == 422
    assert wizard.answer("", backend="windows")["Location"] == "/clusters/add/node/"


# names and addresses


def test_an_existing_name_is_refused_and_entered_values_are_kept(wizard: WizardClient, lab: Cluster) -> None:
    wizard.answer("", backend="pacemaker")
    answer = wizard.answer("name", name="Another", slug="lab", description="Third floor")
    assert answer.status_code == 422
    assert 'value="Third floor"' in answer.content.decode()


@pytest.mark.parametrize("slug", ["add", "Add it!", "a/b"])
def test_an_invalid_slug_is_refused(wizard: WizardClient, slug: str) -> None:
    wizard.answer("", backend="pacemaker")
    assert wizard.answer("name", name="Lab", slug=slug).status_code == 422


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", HOSTILE)
def test_names_are_escaped_in_the_wizard(wizard: WizardClient, name: str) -> None:
    wizard.answer("", backend="pacemaker")
    wizard.answer("name", name=name, slug="lab")
    page = wizard.get("nodes").content.decode()
    assert wizard.draft.name == name
    assert "<script>alert" not in page


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", "a b c|host:ssh|host:0|host:99999|$(x)|-oProxy=1 x|[::1|a;b|h/".split("|"))
def test_an_invalid_address_is_refused_and_kept_in_the_form(wizard: WizardClient, address: str) -> None:
    wizard.answer("", backend="pacemaker")
    wizard.answer("name", name="Lab")
    answer = wizard.answer("nodes", nodes=f"node1 {address}", user=USER)
    assert answer.status_code == 422
    assert "node1" in answer.content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize("user", ["-l root", "a b", "root;id", "", "ü", "a" * 65])
def test_an_invalid_account_is_refused(wizard: WizardClient, user: str) -> None:
    wizard.answer("", backend="pacemaker")
    wizard.answer("name", name="Lab")
    assert wizard.answer("nodes", nodes="node1", user=user).status_code == 422


def test_addresses_in_every_format_are_read(wizard: WizardClient) -> None:
    wizard.answer("", backend="pacemaker")
    wizard.answer("name", name="Lab")
    wizard.answer("nodes", nodes="a\nb 10.0.0.2\nc h.example:2222\nd [fe80::1]:23\ne fe80::2\nf local\n\n", user=USER)
    assert wizard.draft.nodes() == {
        "a": {"host": "a"}, "b": {"host": "10.0.0.2"}, "c": {"host": "h.example", "port": 2222},
        "d": {"host": "fe80::1", "port": 23}, "e": {"host": "fe80::2"}, "f": {},
    }  # fmt: skip
    shown = wizard.get("nodes").content.decode()
    assert "d [fe80::1]:23\ne fe80::2\nf local" in shown


def test_a_repeated_node_is_refused(wizard: WizardClient) -> None:
    wizard.answer("", backend="pacemaker")
    wizard.answer("name", name="Lab")
    assert wizard.answer("nodes", nodes="a 1.2.3.4\na 1.2.3.5", user=USER).status_code == 422


def test_a_later_step_leads_back_to_the_first_missing_one(wizard: WizardClient) -> None:
    assert wizard.get("tests").headers["Location"] == reverse("add")
    wizard.answer("", backend="pacemaker")
    assert wizard.get("tests").headers["Location"] == reverse("add-step", args=["name"])
    assert wizard.get("nowhere").status_code == 404


# keys


def test_a_new_key_shows_only_its_public_part(wizard: WizardClient, node: Node) -> None:
    wizard.to_key(node)
    assert wizard.answer("key", how="generate").headers["Location"] == reverse("add-step", args=["key"])
    shown = wizard.get("key").content.decode()
    (public,) = set(re.findall(r"ssh-ed25519 [\w+/=]+", shown))
    assert keys.fingerprint(public) == wizard.draft.public["key"][1]
    assert "PRIVATE KEY" not in shown.replace("-----BEGIN OPENSSH PRIVATE KEY-----", "", 1)


def test_a_new_key_is_shown_with_installation_instructions(wizard: WizardClient, node: Node) -> None:
    wizard.to_host_keys(node)
    wizard.answer("key", how="generate")
    page = wizard.get("key").content.decode()
    assert page.index('data-copy="public-key"') < page.index("<summary>Use another key</summary>")
    shown = wizard.answer("host-keys", look="1").content.decode()
    wizard.answer("host-keys", confirm="1", key=re.findall(r'name="key" value="([^"]+)"', shown))
    assert wizard.draft.public["key"][0] in wizard.get("tests").content.decode()


def test_an_invalid_key_is_refused_and_not_shown_again(wizard: WizardClient, node: Node) -> None:
    wizard.to_key(node)
    broken = (node.folder / "id").read_text().replace("A", "B", 5)
    answer = wizard.answer("key", how="paste", private_key=broken, passphrase="hunter2hunter2")
    text = answer.content.decode()
    assert answer.status_code == 422
    assert "not a private key" in text
    assert not any(line in text for line in broken.splitlines()[1:-1])
    assert "hunter2" not in text


def test_a_key_with_a_passphrase_is_decrypted(wizard: WizardClient, node: Node) -> None:
    wizard.to_key(node)
    locked = asyncssh.read_private_key(node.folder / "id").export_private_key("pkcs8-pem", "open sesame").decode()
    assert "passphrase" in wizard.answer("key", how="paste", private_key=locked).content.decode()
    wrong = wizard.answer("key", how="paste", private_key=locked, passphrase="no")
    assert (wrong.status_code, "does not match this key" in wrong.content.decode()) == (422, True)
    right = wizard.answer("key", how="paste", private_key=locked, passphrase="open sesame")
    assert right.status_code == 302


def test_the_agent_needs_no_key(wizard: WizardClient, node: Node) -> None:
    wizard.to_key(node)
    wizard.answer("key", how="agent")
    assert (wizard.draft.options["agent"], "credential" in wizard.draft.options) == (True, False)


def test_an_unfinished_wizard_of_another_version_starts_again(wizard: WizardClient) -> None:
    wizard.answer("", backend="simulator")
    session = wizard.browser.session
    session["cluster-draft"] |= {"of_another_version": True}
    session.save()
    assert wizard.get("name").headers["Location"] == "/clusters/add/"
    assert wizard.get("").status_code == 200


def test_the_session_contains_no_private_key(wizard: WizardClient, node: Node) -> None:
    wizard.to_key(node)
    wizard.answer("key", how="paste", private_key=(node.folder / "id").read_text())
    kept = str(dict(wizard.browser.session.items()))
    assert not any(line in kept for line in secret_lines(node.folder))


# tests and the end


def test_results_are_shown_in_words(wizard: WizardClient, node: Node) -> None:
    wizard.to_tests(node)
    text = wizard.answer("tests").content.decode()
    assert "<b>Read permission</b>" in text
    assert "All required tests have passed." in text


@pytest.mark.slow
def test_a_cluster_can_be_added_with_read_only_access(wizard: WizardClient, node: Node) -> None:
    wizard.to_finish(node)
    assert wizard.answer("finish", acts="no").headers["Location"] == "/clusters/lab/"
    cluster = Cluster.objects.get()
    assert (cluster.name, cluster.options["acts"]) == (NAME, False)
    assert keys.read(credentials.decrypt(cluster, "key")).public == keys.read((node.folder / "id").read_text()).public
    assert "cluster-draft" not in wizard.browser.session


def test_allowing_actions_is_a_separate_choice(wizard: WizardClient, node: Node) -> None:
    wizard.to_finish(node)
    assert "as good as root" in wizard.get("finish").content.decode()
    wizard.answer("finish", acts="yes")
    assert Cluster.objects.get().options["acts"] is True


def test_adding_an_untested_cluster_needs_a_confirmation(wizard: WizardClient, node: Node) -> None:
    wizard.to_tests(node)
    assert wizard.answer("finish", acts="no").status_code == 422
    assert not Cluster.objects.exists()
    assert wizard.answer("finish", acts="no", anyway="on").status_code == 302


@pytest.mark.slow
def test_a_change_makes_earlier_test_results_invalid(wizard: WizardClient, node: Node) -> None:
    wizard.to_finish(node)
    wizard.answer("way", way="direct")
    assert wizard.answer("finish", acts="no").status_code == 422


@pytest.mark.slow
def test_a_name_that_another_user_has_taken_meanwhile_is_refused(wizard: WizardClient, node: Node) -> None:
    wizard.to_finish(node)
    Cluster.objects.create(slug="lab", name="Other", backend="simulator")
    answer = wizard.answer("finish", acts="no")
    assert (answer.status_code, "already" in answer.content.decode()) == (422, True)
    assert not Credential.objects.exists()


@pytest.mark.slow
def test_choosing_another_type_of_cluster_starts_again(wizard: WizardClient, node: Node) -> None:
    wizard.to_finish(node)
    wizard.answer("", backend="simulator")
    assert (wizard.draft.options, wizard.draft.sealed) == ({}, {})


@pytest.mark.slow
def test_a_missing_credential_key_is_reported_when_adding(wizard: WizardClient, node: Node, keys_file: Path) -> None:
    wizard.to_finish(node)
    keys_file.unlink()
    answer = wizard.answer("finish", acts="no")
    assert answer.status_code == 422
    assert "credential-keys" in answer.content.decode()
