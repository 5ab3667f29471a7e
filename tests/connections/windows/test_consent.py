"""Delegation, allowing actions and a second entry of a cluster: the console states the risk first."""

import pytest

from clustermgr.connections.services import drafts
from clustermgr.connections.services.windows.passwords import has_new_receivers
from clusters.models import AuditEntry, Cluster
from tests.connections.windows.wizard import text

pytestmark = pytest.mark.slow

PAGE = "/clusters/lab/connection/"


@pytest.fixture
def turn_on(superuser, windows, stored):
    windows.set(offers_credssp=True)
    Cluster.objects.update(options=windows.options(endpoint=""))
    answers = {"method": "credssp", "password": windows.password, "accepts_risk": "on"}
    return lambda **changes: superuser.post(f"{PAGE}delegation/", answers | changes)


def test_delegation_is_turned_on_and_off_with_entries_in_the_audit_log(superuser, turn_on):
    assert "Delegation Off" in text(superuser.get(PAGE))
    assert "takes control of one node" in text(superuser.get(f"{PAGE}delegation/"))
    assert turn_on().status_code == 302
    assert "Delegation CredSSP" in text(superuser.get(PAGE))
    superuser.post(f"{PAGE}delegation/", {"off": "yes"})
    assert "delegation" not in Cluster.objects.get().options
    entries = [entry for entry in AuditEntry.objects.order_by("pk") if "delegation: " in str(entry.details)]
    assert [entry.details["after"] for entry in entries] == [["delegation: credssp"], ["delegation: off"]]


def test_delegation_needs_consent_and_the_password_which_is_not_tried_again(windows, turn_on):
    for wrong in ({"accepts_risk": ""}, {"password": ""}, {"method": "kerberos"}, {"password": "wrong"}):
        assert turn_on(**wrong).status_code == 422
    refused = windows.total("refused_logons")
    assert "already refused this password" in text(turn_on(password="wrong"))
    assert 1 <= windows.total("refused_logons") == refused <= 2
    assert "delegation" not in Cluster.objects.get().options


def test_a_stored_password_is_not_delegated_after_another_change():
    plain = {"nodes": {"N1": {}}}
    delegated = plain | {"delegation": "credssp"}
    assert has_new_receivers(delegated, plain)
    assert has_new_receivers(delegated, delegated | {"endpoint": "WsfcConsole"})
    assert not has_new_receivers(plain, delegated)


def test_allowing_actions_is_confirmed(superuser, stored):
    assert 'name="acts" value="yes"' not in superuser.get(PAGE).content.decode()
    assert "as good as an administrator" in text(superuser.get(f"{PAGE}allow-actions/"))
    assert Cluster.objects.get().options["acts"] is False


@pytest.mark.parametrize(("options", "remedy"), [
    ({"endpoint": "WsfcConsole"}, "must have a gMSA"),
    ({"endpoint": ""}, "change the delegation"),
    ({"endpoint": "", "transport": "https", "delegation": "credssp"}, ""),
])  # fmt: skip
def test_allowing_actions_names_the_second_hop_unless_it_is_delegated(superuser, stored, options, remedy):
    Cluster.objects.update(options=Cluster.objects.get().options | options)
    page = text(superuser.get(f"{PAGE}allow-actions/"))
    assert page.count("second hop") == (1 if remedy else 0)
    assert remedy in page


@pytest.mark.thorough
def test_a_cluster_that_was_added_already_is_recognized(superuser, wizard, stored):
    wizard.to_tests()
    assert "already in the console" not in text(wizard.get("finish"))
    identity = drafts.current(superuser.session).options["cluster_id"]
    Cluster.objects.update(options=stored.options | {"cluster_id": identity.upper()})
    assert "already in the console as LAB" in wizard.run_tests()
    assert "already in the console as LAB" in text(wizard.get("finish"))
    assert "already in the console" not in text(superuser.get(f"{PAGE}allow-actions/"))
