"""The Connection page of a Windows cluster, and the changes that begin there."""

import json

import pytest
from django.utils import timezone

from clustermgr.connections.services import drafts
from clustermgr.connections.services.windows.passwords import password_error
from clusters.credentials import of_clusters as credentials
from clusters.domain import codec
from clusters.domain.commands import EvictNode
from clusters.domain.items import Node
from clusters.domain.operations import Status
from clusters.ledger.endings import end_operations
from clusters.models import Cluster, Operation
from tests.connections.windows.wizard import fields, next_step, text
from tests.fixtures.ledger import LedgerWriter
from tests.winlab.lab import READER, USER

PAGE = "/clusters/lab/connection/"
pytestmark = pytest.mark.usefixtures("stored")


def save(wizard):
    assert "All required tests have passed." in wizard.run_tests()
    assert wizard.answer("finish")["Location"] == PAGE
    return Cluster.objects.get()


def test_the_page_shows_the_settings_and_nothing_about_ssh(superuser, windows):
    page = text(superuser.get(PAGE))
    assert all(part in page for part in (USER, "NTLM", "HTTPS", "WsfcConsole", f"{windows.nodes['N2'].address}:5986"))
    assert b'href="/clusters/lab/self-test/"' in superuser.get(PAGE).content
    everything = page + text(superuser.get(f"{PAGE}remove/"))
    assert not [part for part in ("SSH", "_keys", "Patch command", windows.password) if part in everything]


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", ["patch-command", "migration-transport"])
def test_the_settings_of_pacemaker_cannot_be_set(superuser, windows, address):
    answers = {"patch_command": "/bin/true", "migration_transport": "tls"}
    assert superuser.post(f"{PAGE}{address}/", answers).status_code == 404
    assert Cluster.objects.get().options == windows.options()


@pytest.mark.slow
def test_actions_are_allowed_and_refused_again_without_the_password(superuser, windows):
    assert "as good as an administrator of the cluster" in text(superuser.get(PAGE))
    for answer, shown in (("yes", "Make read-only"), ("no", "The console refuses all actions")):
        superuser.post(f"{PAGE}switch/", {"acts": answer})
        cluster = Cluster.objects.get()
        assert (cluster.enabled, cluster.options) == (True, windows.options(acts=answer == "yes"))
        assert shown in text(superuser.get(PAGE))
    assert windows.total("logons") == 0


@pytest.mark.slow_variants
@pytest.mark.parametrize(("option", "checked"), [({}, "no"), ({"acts": False}, "no"), ({"acts": True}, "yes")])
def test_a_change_of_the_connection_keeps_the_access(wizard, superuser, windows, option, checked):
    options = {name: value for name, value in windows.options().items() if name != "acts"}
    Cluster.objects.update(options=options | option)
    step = superuser.post(f"{PAGE}change/finish/", follow=True)
    assert f'name="acts" value="{checked}" checked' in step.content.decode()
    wizard.answer("finish", acts=checked)
    assert Cluster.objects.get().options == options | {"acts": checked == "yes"}


@pytest.mark.thorough
def test_a_stored_password_is_refused_once_and_works_when_it_is_entered_again(wizard, superuser, windows):
    right, windows.password = windows.password, "while the account is locked"
    assert "Windows refused the account" in text(superuser.post(f"{PAGE}tests/"))
    assert "The stored password was refused" in text(superuser.post(f"{PAGE}tests/", headers={"HX-Request": "true"}))
    assert "The stored password was refused" in text(superuser.get(PAGE))
    wizard.change("access")
    assert "The stored password was refused" in text(wizard.access(password=""))
    assert windows.total("refused_logons") == 1
    windows.password = f"{right} new"
    assert next_step(wizard.access(session="endpoint")) == "tests"
    assert credentials.decrypt(save(wizard), "password") == windows.password
    assert "All required tests have passed." in text(superuser.post(f"{PAGE}tests/"))


@pytest.mark.slow
def test_full_access_can_be_assumed_without_the_endpoint(superuser, stored):
    Cluster.objects.update(options=stored.options | {"acts": True, "endpoint": ""})
    for choice, button in (("yes", "Detect access again"), ("no", "Assume full access")):
        assert button in text(superuser.post(f"{PAGE}switch/", {"assume_full_access": choice}, follow=True))
    assert credentials.decrypt(stored, "password")


@pytest.mark.slow
def test_a_mistyped_new_password_leaves_the_stored_one_in_use(wizard, stored):
    wizard.change("access")
    wizard.access(password="wrong")
    assert not credentials.first_error(stored)


@pytest.mark.slow
def test_another_account_needs_its_password(wizard, windows):
    wizard.change("access")
    assert "Enter the password again" in text(wizard.access(user=READER, password=""))
    assert windows.total("logons") == 0
    wizard.access(user="contoso/Reader", session="endpoint")
    assert save(wizard).options["user"] == "contoso\\Reader"


@pytest.mark.thorough
def test_a_changed_certificate_is_confirmed(wizard, superuser, windows):
    windows.nodes["N2"].renew_certificate()
    assert "The certificate of N2 has changed" in text(superuser.post(f"{PAGE}tests/"))
    assert "Certificate changed" in text(wizard.change("members"))
    assert next_step(wizard.members()) == next_step(wizard.answer("tests")) == "access"
    assert windows.nodes["N2"].logons == 0
    wizard.access()
    assert save(wizard).options["nodes"]["N2"]["fingerprint"] == windows.nodes["N2"].certificate.fingerprint


@pytest.mark.slow
def test_the_stored_password_does_not_go_to_a_new_address(wizard, windows, stored):
    Cluster.objects.update(options=windows.options(transport="http"))
    wizard.change("members")
    assert next_step(wizard.members(N1="n1.contoso.test")) == "access"
    assert "Enter the password again" in text(wizard.get("access"))
    assert "Enter the password again" in text(wizard.access(password=""))
    assert next_step(wizard.answer("tests")) == next_step(wizard.answer("finish", anyway="on")) == "access"
    assert windows.total("logons") == 0


@pytest.mark.slow
def test_the_stored_password_does_not_follow_a_change_to_http(wizard, windows):
    wizard.change("protocol")
    wizard.answer("protocol", transport="http")
    wizard.members()
    assert next_step(wizard.answer("tests")) == "access"
    wizard.access()
    assert save(wizard).options["nodes"] == windows.options(transport="http")["nodes"]


@pytest.mark.slow
def test_the_stored_password_is_kept_for_the_same_nodes(wizard, windows):
    wizard.change("access")
    assert next_step(wizard.access(session="ordinary", password="")) == "tests"
    cluster = save(wizard)
    assert (cluster.options["endpoint"], credentials.decrypt(cluster, "password")) == ("", windows.password)


@pytest.mark.thorough
def test_a_node_that_joined_later_gets_an_address(wizard, superuser, windows, stored):
    options = windows.options()
    del options["nodes"]["N3"]
    Cluster.objects.update(options=options)
    LedgerWriter(stored).see(*(Node(name[1], name) for name in windows.nodes))
    assert "No address for: N3." in text(superuser.get(PAGE))
    wizard.change("members")
    assert next_step(wizard.members(N3=windows.nodes["N3"].address)) == "members"
    wizard.members()
    wizard.access()
    assert save(wizard).options["nodes"] == windows.options()["nodes"]


@pytest.mark.parametrize(("change", "error"), [({"endpoint": ""}, ""), ({"transport": "http"}, "password-missing")])
def test_the_administration_cannot_send_the_stored_password_elsewhere(superuser, windows, stored, change, error):
    answers = {
        "name": "LAB",
        "backend": "windows",
        "time_zone": "UTC",
        "options": json.dumps(windows.options(**change)),
    }
    grants = {f"grants-{name}_FORMS": 0 for name in ("TOTAL", "INITIAL")}
    assert superuser.post(f"/admin/clusters/cluster/{stored.pk}/change/", answers | grants).status_code == 302
    assert password_error(drafts.of_cluster(Cluster.objects.get())).code == error


@pytest.mark.slow
def test_a_password_that_counts_as_wrong_is_sent_again_only_on_request(wizard, windows, stored):
    for _ in range(2):
        credentials.mark_refused(stored, "password", windows.password)
    wizard.change("access")
    refused = wizard.access(session="endpoint")
    assert "already refused this password" in text(refused)
    assert windows.total("logons") == 0
    assert next_step(wizard.access(session="endpoint", **fields(refused, "again"))) == "tests"
    assert not credentials.first_error(save(wizard))


@pytest.mark.thorough
def test_a_node_that_has_left_is_not_tested_and_the_wizard_drops_its_address(wizard, superuser, windows, stored):
    windows.run("evict N3\nsettle")
    LedgerWriter(stored).see(Node("1", "N1"), Node("2", "N2"))
    page = text(superuser.post(f"{PAGE}tests/"))
    assert ("N3 has left the cluster." in page, "All required tests have passed." in page) == (True, True)
    wizard.change("access")
    wizard.access()
    assert sorted(save(wizard).options["nodes"]) == ["N1", "N2"]


@pytest.mark.parametrize(
    ("status", "addressed", "left"),
    [
        (Status.SUCCEEDED, ["N1", "n3"], ["N1"]),
        (Status.SUCCEEDED, ["N3"], ["N3"]),
        (Status.UNKNOWN, ["N1", "N3"], ["N1", "N3"]),
    ],
)
def test_an_eviction_removes_the_address_unless_it_is_the_last(
    stored, django_capture_on_commit_callbacks, status, addressed, left
):
    Cluster.objects.update(options=stored.options | {"nodes": {name: {"host": name} for name in addressed}})
    command = {"action": EvictNode.name, "command": codec.encode(EvictNode("3")), "subject_name": "N3"}
    Operation.objects.create(cluster=stored, key="evict", seq=1, requested_at=timezone.now(), **command)
    with django_capture_on_commit_callbacks(execute=True):
        end_operations(Operation.objects.all(), status=status)
    assert sorted(Cluster.objects.get().options["nodes"]) == left
