"""Delete protection refuses every way to delete or remove an object, until an operator switches it off."""

from dataclasses import replace
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.test import Client
from django.utils import timezone

from clusters.access.signin import PROVED_AT
from clusters.domain import codec, protections
from clusters.domain.commands import CLUSTER, RemoveDisk
from clusters.domain.items import Disk, Role
from clusters.domain.keys import Key
from clusters.domain.operations import Status
from clusters.ledger import ledger, snapshots
from clusters.models import ApprovalRule, AuditEntry, Claim, Cluster, Operation
from clusters.operations import approvals, protecting, services
from clusters.presenters.current_state import state_of
from clusters.presenters.details.availability import availability
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from tests.support.menus import whole_menu
from vms.domain.commands import DeleteMachine, RemoveMachine

MACHINE = Key("role", "dev-03")
ON, OFF = (f"/clusters/ams/protections/{switch}/?kind=role&key=dev-03" for switch in ("on", "off"))
DELETE = "/clusters/ams/do/delete-machine?kind=role&key=dev-03"
REASON = "alice has protected DEV-03 from deletion."


@pytest.fixture
def operator(alice):
    return User.objects.get(username="alice")


@pytest.fixture
def root(cluster):
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


def is_protected(cluster, key=MACHINE):
    return protections.find(state_of(cluster), key) is not None


def text(response):
    return unescape(response.content.decode())


def test_a_machine_can_be_deleted_only_after_its_protection_is_off(alice, cluster):
    assert alice.post(ON, {"reason": "test data"}).status_code == 204
    assert REASON in text(send_dialog(alice, DELETE, {"typed": "DEV-03", "token": "one"}))
    assert alice.post(OFF, {"reason": "CHG-1"}).status_code == 204
    assert send_dialog(alice, DELETE, {"typed": "DEV-03", "token": "two"}).status_code == 204
    entries = AuditEntry.objects.filter(event="protection-changed").order_by("pk")
    assert [(entry.person, entry.subject, entry.details["on"], entry.details["reason"]) for entry in entries] == [
        ("alice", "DEV-03", True, "test data"),
        ("alice", "DEV-03", False, "CHG-1"),
    ]


@pytest.mark.slow
def test_menu_dialog_and_details_show_the_protection(alice, bob, cluster):
    mark = availability(state_of(cluster), [MACHINE])
    assert "Protect from deletion…" in whole_menu(alice, "/clusters/ams/menu/role/dev-03")
    alice.post(ON, {"reason": "<b>keep</b>"})
    menu = whole_menu(alice, "/clusters/ams/menu/role/dev-03")
    assert REASON in menu
    assert "Switch off delete protection…" in menu
    assert REASON in text(alice.get(DELETE))
    for page in ("roles/dev-03", "protections/"):
        shown = bob.get(f"/clusters/ams/{page}").content.decode()
        assert "Switched on by alice on <time" in shown
        assert "&lt;b&gt;keep" in shown
    assert "1 object has delete protection." in text(bob.get("/clusters/ams/configuration/"))
    assert availability(state_of(cluster), [MACHINE]) != mark


def test_readers_cannot_switch_it(bob, cluster, operator):
    assert bob.post(ON).status_code == 403
    protecting.switch_on(cluster, MACHINE, operator)
    assert bob.post(OFF).status_code == 403
    assert is_protected(cluster)


@pytest.mark.parametrize(("query", "status"), [("kind=node&key=ams-hv01", 404), ("kind=role&key=none", 409), ("", 404)])
def test_only_existing_roles_disks_and_clusters_can_be_protected(alice, cluster, query, status):
    assert alice.post(f"/clusters/ams/protections/on/?{query}").status_code == status
    assert not state_of(cluster).all(protections.Protection)


def test_switching_off_needs_a_recent_confirmation(alice, cluster, operator):
    operator.set_password("a long password")
    operator.save()
    alice.force_login(operator)
    session = alice.session
    session[PROVED_AT] -= 3600
    session.save()
    alice.post(ON)
    assert 'name="password"' in text(alice.get(OFF))
    assert [alice.post(OFF, {"password": wrong}).status_code for wrong in ("", "wrong")] == [422, 422]
    assert is_protected(cluster)
    assert alice.post(OFF, {"password": "a long password"}).status_code == 204
    assert not is_protected(cluster)


def test_switching_off_waits_for_approval(cluster, operator):
    protecting.switch_on(cluster, MACHINE, operator)
    ApprovalRule.objects.create(cluster=cluster, level="destroys")
    with pytest.raises(approvals.AwaitsApproval):
        protecting.request_switch_off(cluster, MACHINE, operator)
    assert is_protected(cluster)


def test_a_failed_removal_cannot_be_repeated(cluster, operator):
    failed = services.request(cluster, RemoveMachine("dev-03"), operator)
    end(failed, Status.FAILED)
    protecting.switch_on(cluster, MACHINE, operator)
    with pytest.raises(services.Refused, match="is-protected"):
        services.repeat(failed, operator)


def test_adding_a_protected_disk_cannot_be_undone(cluster, operator):
    added = services.request(cluster, RemoveMachine("dev-03"), operator)
    Operation.objects.update(undo=codec.encode(RemoveDisk("csv-01")))
    end(added, Status.SUCCEEDED)
    protecting.switch_on(cluster, Key("disk", "csv-01"), operator)
    with pytest.raises(services.Refused, match="is-protected"):
        services.request_undo(added, operator, "", timezone.now())


def end(operation, status):
    Operation.objects.filter(pk=operation.pk).update(status=status, ended_at=timezone.now())
    Claim.objects.all().delete()
    operation.refresh_from_db()


def test_an_object_that_is_being_deleted_cannot_be_protected(cluster, operator):
    services.request(cluster, DeleteMachine("dev-03"), operator)
    with pytest.raises(services.Refused, match="removal-in-progress"):
        protecting.switch_on(cluster, MACHINE, operator)
    assert not is_protected(cluster)


def test_a_request_that_read_the_state_before_the_protection_is_refused(cluster, operator, monkeypatch):
    before = snapshots.current(cluster.pk)
    protecting.switch_on(cluster, MACHINE, operator)
    monkeypatch.setattr(snapshots, "current", lambda cluster_id: before)
    with pytest.raises(services.Refused, match="is-protected"):
        services.request(cluster, DeleteMachine("dev-03"), operator)
    with pytest.raises(services.Refused, match="cluster-has-protected-objects"):
        services.remove_cluster(cluster)


def test_a_protection_that_is_set_during_an_observation_stays(cluster, operator, monkeypatch):
    compare = ledger.diff

    def compare_and_protect(old, new):
        protecting.switch_on(cluster, MACHINE, operator)
        return compare(old, new)

    monkeypatch.setattr(ledger, "diff", compare_and_protect)
    sample_cluster.store(cluster, instead=(Disk("new", "New"),))
    assert is_protected(cluster)


def test_the_protection_follows_the_id_and_not_the_name(alice, cluster, operator):
    role = state_of(cluster).find(Role, "dev-03")
    protecting.switch_on(cluster, MACHINE, operator)
    sample_cluster.store(cluster, instead=(replace(role, name="RENAMED"),))
    assert "alice has protected RENAMED" in text(alice.get(DELETE))
    sample_cluster.store(cluster, instead=(replace(role, id="new-guid"),), without=("dev-03",))
    assert not is_protected(cluster, Key("role", "new-guid"))
    assert "No longer in the cluster." in text(alice.get("/clusters/ams/protections/"))
    sample_cluster.store(cluster)
    snapshots._snapshots.clear()  # as after a restart
    assert REASON in text(alice.get(DELETE))


def test_the_protection_of_a_missing_object_can_be_switched_off(alice, cluster):
    alice.post(ON)
    sample_cluster.store(cluster, without=("dev-03",))
    assert alice.post(OFF).status_code == 204
    assert not is_protected(cluster)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("key", [CLUSTER, MACHINE])
def test_a_cluster_with_a_protection_stays(root, cluster, operator, key):
    protecting.switch_on(cluster, key, operator)
    removal, in_admin = "/clusters/ams/connection/remove/", f"/admin/clusters/cluster/{cluster.pk}/"
    selected = {"action": "delete_selected", "_selected_action": cluster.pk, "post": "yes"}
    changed = {"name": "hv-ams", "backend": "pacemaker", "options": "{}", "time_zone": "UTC"}
    answers = (
        root.get(removal),
        root.post(removal, {"typed": "hv-ams"}),
        root.post(f"{in_admin}delete/", {"post": "yes"}),
        root.post("/admin/clusters/cluster/", selected),
        root.post(f"{in_admin}change/", changed),
    )
    assert ["Switch off its" in text(answer) for answer in answers] == [True] * 5
    assert "Switch off its" in whole_menu(root, "/clusters/ams/menu/cluster/self")
    with pytest.raises(CommandError, match="was not reset"):
        call_command("resetcluster", "ams", "--world")
    assert MACHINE in state_of(Cluster.objects.get(slug="ams"))
    protecting.switch_off(cluster, key, operator)
    assert root.post(removal, {"typed": "hv-ams"}).status_code == 302
    assert not Cluster.objects.exists()
