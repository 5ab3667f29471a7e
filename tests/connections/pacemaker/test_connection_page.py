"""The page Connection: testing, changing and disabling the connection, and removing the cluster."""

import asyncio
import html
from datetime import timedelta
from pathlib import Path

import asyncssh
import pytest
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.connections.services import registration
from clustermgr.connections.services.registration import Registration
from clusters.contract.backend import MAIN_SOURCE, Question, Refused, Unreachable
from clusters.contract.ssh import keys
from clusters.contract.ssh.keys import PrivateKey
from clusters.contract.ssh.transport import Finished
from clusters.credentials import of_clusters as credentials
from clusters.domain import codec
from clusters.domain.commands import PauseNode
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.messages import say
from clusters.models import Cluster, Credential, Ledger, Operation, Source
from clusters.operations import connections
from tests.backends.pacemaker.ssh_node import Node, pin
from tests.connections.wizard_client import WizardClient


@pytest.fixture
def committed_cluster(transactional_db: None, real_cluster: Cluster) -> Cluster:
    """Return this cluster, committed so that other threads can read it."""
    return real_cluster


def test_the_page_shows_the_connection(superuser: Client, real_cluster: Cluster, node: Node) -> None:
    page = superuser.get("/clusters/lab/connection/").content.decode()
    assert "SHA256:of-the-stored-key" in page
    assert page.count(asyncssh.import_public_key(node.host_key).get_fingerprint()) == 1
    assert "Read-only" in page


def test_a_node_without_a_confirmed_host_key_is_not_connected(
    superuser: Client, real_cluster: Cluster, node: Node
) -> None:
    away = {"host": node.options["host"], "port": node.port}
    Cluster.objects.update(options={**real_cluster.options, "nodes": {"node2": away}})
    assert "Host key not confirmed yet: node2." in superuser.get("/clusters/lab/connection/").content.decode()
    assert (
        "The host key of node2 has not been confirmed yet."
        in superuser.post("/clusters/lab/connection/tests/").content.decode()
    )
    assert (node.logins, node.commands) == (0, [])


@pytest.mark.slow
def test_the_connection_is_tested_with_the_stored_key(superuser: Client, real_cluster: Cluster, node: Node) -> None:
    page = superuser.post("/clusters/lab/connection/tests/").content.decode()
    assert "All required tests have passed." in page
    assert node.logins == 1


def test_a_changed_host_key_is_shown_with_both_fingerprints(
    superuser: Client, real_cluster: Cluster, node: Node
) -> None:
    other = asyncssh.generate_private_key("ssh-ed25519")
    pin(node, other)
    nodes = {name: {**option, "host_key": node.host_key} for name, option in real_cluster.options["nodes"].items()}
    shown = asyncssh.import_public_key(real_cluster.options["nodes"]["node1"]["host_key"]).get_fingerprint()
    Cluster.objects.update(options={**real_cluster.options, "nodes": nodes})
    page = superuser.post("/clusters/lab/connection/tests/").content.decode()
    assert other.get_fingerprint() in page
    assert shown in page
    assert node.logins == 0


def test_a_missing_credential_key_is_reported(superuser: Client, real_cluster: Cluster, keys_file: Path) -> None:
    keys_file.unlink()
    for answer in (superuser.get("/clusters/lab/connection/"), superuser.post("/clusters/lab/connection/tests/")):
        assert answer.status_code == 200
        assert "Restore the file credential-keys" in answer.content.decode()


def test_a_new_key_replaces_the_stored_one(
    superuser: Client, real_cluster: Cluster, node: Node, key: PrivateKey
) -> None:
    term = Ledger.objects.get(cluster=real_cluster).term
    assert superuser.post("/clusters/lab/connection/change/key/").status_code == 302
    wizard = WizardClient(superuser)
    wizard.answer("key", how="paste", private_key=key.text)
    wizard.answer("finish", acts="no", anyway="on")
    assert keys.read(credentials.decrypt(real_cluster, credentials.KEY)).public == key.public
    assert Credential.objects.get().fingerprint == key.fingerprint
    assert Ledger.objects.get(cluster=real_cluster).term > term


def test_actions_can_be_allowed_on_the_page(superuser: Client, real_cluster: Cluster) -> None:
    button = 'class="btn" href="/clusters/lab/connection/allow-actions/"'
    assert button in superuser.get("/clusters/lab/connection/").content.decode()
    assert 'name="acts" value="yes"' in superuser.get("/clusters/lab/connection/allow-actions/").content.decode()
    superuser.post("/clusters/lab/connection/switch/", {"acts": "yes"})
    cluster = Cluster.objects.get()
    assert (cluster.enabled, cluster.options) == (True, {**real_cluster.options, "acts": True})
    assert cluster.credentials.count() == 1
    assert button not in superuser.get("/clusters/lab/connection/").content.decode()


def test_allowing_actions_needs_no_new_tests(superuser: Client, real_cluster: Cluster) -> None:
    superuser.post("/clusters/lab/connection/change/finish/")
    answer = WizardClient(superuser).answer("finish", acts="yes")
    assert answer.headers["Location"] == "/clusters/lab/connection/"
    real_cluster.refresh_from_db()
    assert real_cluster.options["acts"] is True


def test_choosing_the_agent_deletes_the_stored_key(superuser: Client, real_cluster: Cluster) -> None:
    superuser.post("/clusters/lab/connection/change/key/")
    wizard = WizardClient(superuser)
    wizard.answer("key", how="agent")
    wizard.answer("finish", acts="no", anyway="on")
    assert not Credential.objects.exists()


def test_existing_options_are_kept(superuser: Client, db: None) -> None:
    nodes = {"node1": {"host": "10.0.0.1"}, "node2": {"host": "10.0.0.2", "user": "other"}}
    options = {"user": "root", "key_file": "/k/id", "known_hosts_file": "/k/known", "nodes": nodes}
    registration.add(Registration("old", "Old", "pacemaker", options))
    superuser.post("/clusters/old/connection/change/finish/")
    WizardClient(superuser).answer("finish", acts="yes")
    assert Cluster.objects.get().options == {**options, "acts": True}


def test_a_cluster_can_be_disabled_and_enabled(superuser: Client, real_cluster: Cluster) -> None:
    superuser.post("/clusters/lab/connection/switch/", {"enabled": "no"})
    assert not Cluster.objects.get().enabled
    assert "Disabled: the console does not connect" in superuser.get("/clusters/lab/connection/").content.decode()
    assert 'href="/clusters/lab/connection/"' in superuser.get("/").content.decode()
    superuser.post("/clusters/lab/connection/switch/", {"enabled": "yes"})
    assert Cluster.objects.get().enabled


@pytest.mark.parametrize("path", ["tests", "switch", "change/key"])
def test_a_get_request_changes_nothing(superuser: Client, real_cluster: Cluster, path: str) -> None:
    assert superuser.get(f"/clusters/lab/connection/{path}/").status_code == 405


def test_removing_a_cluster_needs_its_typed_name(superuser: Client, real_cluster: Cluster) -> None:
    session = superuser.session
    session["proved_at"] = int(timezone.now().timestamp())
    session.save()
    wrong = superuser.post("/clusters/lab/connection/remove/", {"typed": "lab"})
    assert (wrong.status_code, Cluster.objects.count()) == (422, 1)
    assert superuser.post("/clusters/lab/connection/remove/", {"typed": "Lab"}).headers["Location"] == "/"
    assert (Cluster.objects.count(), Credential.objects.count()) == (0, 0)


def test_a_cluster_with_operations_in_progress_is_not_removed(superuser: Client, real_cluster: Cluster) -> None:
    """The temporary constraints of a migration would stay in its configuration."""
    session = superuser.session
    session["proved_at"] = int(timezone.now().timestamp())
    session.save()
    now = timezone.now()
    data = Operation.objects.create(
        key="k", cluster=real_cluster, subject_kind="role", subject="vm1", subject_name="vm1", seq=1,
        action="live-migrate", command={}, requested_by_name="boss", requested_at=now, status="running", token="t",
    )  # fmt: skip
    for status in ("running", "succeeded"):
        ended = timezone.now() if status == "succeeded" else None
        Operation.objects.filter(pk=data.pk).update(status=status, ended_at=ended)
        response = superuser.post("/clusters/lab/connection/remove/", {"typed": "Lab"})
        assert "1 operation is in progress or has just ended." in response.content.decode()
    Operation.objects.filter(pk=data.pk).update(ended_at=now - timedelta(minutes=1))
    superuser.post("/clusters/lab/connection/remove/", {"typed": "Lab"})
    assert not Cluster.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("bulk", [False, True])
def test_the_administration_does_not_remove_a_cluster_with_operations_in_progress(
    superuser: Client, real_cluster: Cluster, bulk: bool
) -> None:
    now = timezone.now()
    Operation.objects.create(
        key="k", cluster=real_cluster, subject_kind="role", subject="vm1", subject_name="vm1", seq=1,
        action="live-migrate", command={}, requested_by_name="boss", requested_at=now, status="running", token="t",
    )  # fmt: skip
    other = registration.add(Registration("other", "Other", "pacemaker", {}))
    data = {"post": "yes", "action": "delete_selected", "_selected_action": [real_cluster.pk, other.pk]}
    path = "/admin/clusters/cluster/" if bulk else f"/admin/clusters/cluster/{real_cluster.pk}/delete/"
    response = superuser.post(path, data).content.decode()
    assert "Lab: 1 operation is in progress or has just ended." in response
    assert Cluster.objects.count() == 2
    Operation.objects.update(status="succeeded", ended_at=now - timedelta(minutes=1))
    superuser.post(path, data)
    assert not Cluster.objects.filter(slug="lab").exists()


@pytest.mark.slow
def test_a_disabled_cluster_is_removed_if_it_has_no_operations_or_does_not_respond(
    superuser: Client, real_cluster: Cluster
) -> None:
    now = timezone.now()
    Operation.objects.create(
        key="k", cluster=real_cluster, subject_kind="role", subject="vm1", subject_name="vm1", seq=1,
        action="live-migrate", command={}, requested_by_name="boss", requested_at=now, status="running", token="t",
    )  # fmt: skip
    Cluster.objects.update(enabled=False)
    path = f"/admin/clusters/cluster/{real_cluster.pk}/delete/"
    assert "Enable the cluster until it has ended." in superuser.post(path, {"post": "yes"}).content.decode()
    Source.objects.create(
        cluster=real_cluster, name=MAIN_SOURCE, failing_since=now, error=codec.encode(say("unreachable"))
    )
    superuser.post(path, {"post": "yes"})
    assert not Cluster.objects.exists()


def test_removing_a_cluster_reminds_of_the_key_on_its_nodes(superuser: Client, real_cluster: Cluster) -> None:
    page = superuser.get("/clusters/lab/connection/remove/").content.decode()
    assert "Remove it from authorized_keys on every node." in page
    assert Credential.objects.get(name="key").public in html.unescape(page)


def test_removing_a_cluster_in_an_old_session_needs_the_password(superuser: Client, real_cluster: Cluster) -> None:
    session = superuser.session
    session["proved_at"] = int(timezone.now().timestamp()) - 3600
    session.save()
    missing = superuser.post("/clusters/lab/connection/remove/", {"typed": "Lab"})
    assert (missing.status_code, Cluster.objects.count()) == (422, 1)
    superuser.post("/clusters/lab/connection/remove/", {"typed": "Lab", "password": "one two three"})
    assert not Cluster.objects.exists()


def test_only_superusers_can_remove_or_test(real_cluster: Cluster) -> None:
    client = Client()
    client.force_login(User.objects.create_user("alice", is_staff=True))
    for path in ("remove", "tests", "switch", "change/key"):
        assert client.post(f"/clusters/lab/connection/{path}/", {"typed": "Lab"}).status_code == 403
    assert Cluster.objects.get().enabled


@pytest.mark.slow_variants
@pytest.mark.parametrize(("acts", "code"), [(False, "cluster-read-only"), (True, "")])
async def test_a_read_only_cluster_refuses_actions(committed_cluster: Cluster, node: Node, acts, code) -> None:
    committed_cluster.options = {**committed_cluster.options, "acts": acts}
    backend = await asyncio.to_thread(connections.connect, committed_cluster)
    state = (await backend.observe("")).state
    assert Refusals(state).reason(PauseNode, Key("node", "1")).code == code
    await backend.close()


def test_a_simulated_cluster_has_no_connection_settings(superuser: Client, db: None) -> None:
    size = {"name": "SIM", "profile": "2025", "nodes": 3, "machines": 2}  # `nodes` is a number, not a list of names
    registration.add(
        Registration("sim", "Sim", "simulator", {"sample": "sized", "began": "2026-01-01T00:00:00+00:00", **size})
    )
    assert "needs no connection" in superuser.get("/clusters/sim/connection/").content.decode()
    assert superuser.post("/clusters/sim/connection/tests/").status_code == 200


def test_output_of_nodes_is_escaped(superuser: Client, real_cluster: Cluster, node: Node) -> None:
    node.answers["crm_node -n"] = Finished(0, "<script>alert(1)</script>\n", "")
    page = superuser.post("/clusters/lab/connection/tests/").content.decode()
    assert "&lt;script&gt;alert(1)" in page
    assert "<script>alert" not in page


def test_changes_are_recorded_without_values(superuser: Client, real_cluster: Cluster, key: PrivateKey) -> None:
    superuser.post("/clusters/lab/connection/change/key/")
    wizard = WizardClient(superuser)
    wizard.answer("key", how="paste", private_key=key.text)
    wizard.answer("finish", acts="yes", anyway="on")
    superuser.post("/clusters/lab/connection/switch/", {"enabled": "no"})
    entries = [
        (entry.user.username, entry.object_repr, entry.change_message) for entry in LogEntry.objects.order_by("pk")
    ]
    assert entries == [("boss", "Lab", "acts, new key"), ("boss", "Lab", "switched off")]


async def test_the_backend_reads_the_stored_key_when_it_connects(committed_cluster: Cluster, node: Node) -> None:
    backend = await asyncio.to_thread(connections.connect, committed_cluster)
    observation = await backend.observe("")
    assert len(observation.state.nodes()) == 3
    await backend.close()


async def test_a_missing_credential_key_makes_the_cluster_unreachable_with_a_reason(
    committed_cluster: Cluster, keys_file: Path
) -> None:
    await asyncio.to_thread(keys_file.unlink)
    backend = await asyncio.to_thread(connections.connect, committed_cluster)
    with pytest.raises(Unreachable) as caught:
        await backend.observe("")
    assert caught.value.message.code == "credential-key-lost"
    await backend.close()


@pytest.mark.parametrize("options", [{}, {"nodes": {"node1": "a"}}, {"nodes": {"node1": {"host": "a"}}, "user": "x"}])
async def test_invalid_options_make_the_cluster_unreachable_with_a_reason(options: dict[str, object]) -> None:
    backend = connections.connect(Cluster(slug="odd", name="Odd", backend="pacemaker", options=options))
    with pytest.raises(Unreachable) as caught:
        await backend.observe("")
    assert (await backend.ask(Question("reach"))).messages == (caught.value.message,)
    with pytest.raises(Refused):
        await backend.submit("op-1", PauseNode("1"))


def test_the_cluster_page_shows_the_error_of_the_cluster_itself(superuser: Client, real_cluster: Cluster) -> None:
    now = timezone.now()
    for name, since, reason in (
        ("libvirt node1", now - timedelta(hours=1), say("program-missing", node="node1", program="virsh")),
        (MAIN_SOURCE, now, say("credential-key-lost", key="abc")),
    ):
        Source.objects.create(cluster=real_cluster, name=name, failing_since=since, error=codec.encode(reason))
    page = superuser.get("/clusters/lab/").content.decode()
    assert "Restore the file credential-keys" in page
    assert "virsh" not in page


# simulated clusters


@pytest.fixture
def simulated(db: None) -> Cluster:
    size = {"name": "SIM", "profile": "2025", "nodes": 3, "machines": 2}
    options = {"sample": "sized", "began": "2026-01-01T00:00:00+00:00", **size}
    return registration.add(Registration("sim", "Sim", "simulator", options, fields={"time_zone": "Asia/Tokyo"}))


def test_the_page_shows_the_settings_of_a_simulated_cluster(superuser: Client, simulated: Cluster) -> None:
    page = superuser.get("/clusters/sim/connection/").content.decode()
    assert "Asia/Tokyo" in page
    assert "2026-01-01" in page


@pytest.mark.parametrize("path", ["connection", "connection/remove"])
def test_removing_a_simulated_cluster_says_that_it_is_deleted(superuser: Client, simulated: Cluster, path: str) -> None:
    page = superuser.get(f"/clusters/sim/{path}/").content.decode()
    assert "The simulated cluster is deleted" in page
    assert "The cluster itself" not in page


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["connection", "connection/remove"])
def test_removing_a_real_cluster_says_that_it_is_not_changed(
    superuser: Client, real_cluster: Cluster, path: str
) -> None:
    page = superuser.get(f"/clusters/lab/{path}/").content.decode()
    assert "The cluster itself" in page
    assert "The simulated cluster is deleted" not in page


def test_disabling_a_simulated_cluster_stops_the_simulation(superuser: Client, simulated: Cluster) -> None:
    superuser.post("/clusters/sim/connection/switch/", {"enabled": "no"})
    assert "the simulation is stopped" in superuser.get("/clusters/sim/connection/").content.decode()


BROKEN: tuple[dict[str, str], ...] = (
    {},
    {"sample": "nowhere", "began": "2026-01-01"},
    {"sample": "utrecht", "began": "yesterday"},
)


@pytest.mark.slow_variants
@pytest.mark.parametrize("options", BROKEN)
@pytest.mark.parametrize("path", ["", "menu/", "roles/", "connection/"])
def test_invalid_stored_options_break_no_page(
    superuser: Client, simulated: Cluster, options: dict[str, str], path: str
) -> None:
    Cluster.objects.update(options=options)
    assert superuser.get(f"/clusters/sim/{path}").status_code == 200


async def test_the_controller_reports_an_invalid_backend(db: None) -> None:
    backend = connections.connect_if_possible(Cluster(slug="odd", name="Odd", backend="nonsense"))
    with pytest.raises(Unreachable) as caught:
        await backend.observe("")
    assert caught.value.message.code == "options-not-valid"
