"""What is recorded, and with which person, way and address."""

import json
from dataclasses import replace
from io import StringIO

import pytest
from django.contrib.auth.models import Group, User
from django.core.management import call_command
from django.db import transaction
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.alerts.services import rules
from clustermgr.auditlog.services import checking, sealing
from clustermgr.auditlog.words import EVENTS
from clustermgr.connections.services import registration
from clustermgr.maintenance.domain.validation.registry import TESTS
from clusters.access import permissions, tokens
from clusters.audit import origin
from clusters.audit.recording import record
from clusters.domain.audit.entry import MAX_DETAILS
from clusters.domain.audit.events import AuditEvent, Way
from clusters.domain.commands import StopRole
from clusters.domain.keys import Key
from clusters.ledger import ledger
from clusters.models import AuditEntry, Grant, GroupGrant, Operation
from clusters.operations import services
from tests.auditlog.stored import new_entries
from tests.support.api_client import ApiClient

pytestmark = pytest.mark.django_db


def who(entry):
    return entry.person, entry.way, entry.token, entry.address


def test_sign_in_and_sign_out_name_person_way_and_address():
    User.objects.create_user("anna", password="a long enough password")
    browser = Client(REMOTE_ADDR="192.0.2.9")
    with new_entries() as found:
        browser.post(reverse("login"), {"username": "anna", "password": "a long enough password"})
        browser.post(reverse("logout"))
    assert [entry.event for entry in found] == ["signed-in", "signed-out"]
    assert {who(entry) for entry in found} == {("anna", "page", "", "192.0.2.9")}


def test_the_address_is_the_one_that_the_own_proxy_reports(root, settings):
    settings.PROXIES = 1
    with new_entries() as found:
        root.post(reverse("logout"), headers={"X-Forwarded-For": "10.9.9.9, 198.51.100.4"})
    assert found[0].address == "198.51.100.4"


def test_an_operation_of_a_token_is_recorded_with_its_name_and_its_end(cluster, alice):
    api = ApiClient(User.objects.get(username="alice"))
    with new_entries() as found:
        assert (
            api.post(
                "clusters/ams/actions/live-migrate", {"kind": "vm", "objects": ["dc-01"], "target": "ams-hv04"}
            ).status_code
            == 202
        )
        ledger.reset(cluster.pk)
    requested, ended = found
    assert (requested.event, requested.cluster, requested.subject) == ("operation-requested", "ams", "DC-01")
    assert who(requested) == ("alice", "token", "script", "127.0.0.1")
    assert (ended.event, ended.details["result"], ended.way) == ("operation-ended", "unknown", "schedule")
    assert ended.details["operation"] == requested.details["operation"] == Operation.objects.latest("pk").key


def test_a_step_of_a_run_names_the_person_and_the_token_that_started_it(cluster, alice):
    user = permissions.with_token_name(User.objects.get(username="alice"), "nightly")
    with new_entries() as found:
        services.cancel(services.request(cluster, StopRole("dc-02"), user), user)
    assert [entry.event for entry in found] == ["operation-requested", "cancel-requested"]
    assert who(found[0]) == ("alice", "schedule", "nightly", "")


def test_the_password_of_a_command_is_left_out(cluster, alice):
    row = services.request(cluster, StopRole("dc-02"), User.objects.get(username="alice"))
    vars(row).update(id=None, key="k", token="t", action="new", command={"name": "web", "password_hash": "$6$x"})
    with new_entries() as found:
        row.save()
    assert found[0].details["values"] == ["name: web"]


def test_a_shown_screen_and_a_validation_are_recorded_once(cluster, alice):
    with new_entries() as found:
        services.record(cluster, Key("vm", "dc-02"), "open-screen", User.objects.get(username="alice"))
        alice.post(reverse("validation", args=["ams"]), {"test": next(iter(TESTS))})
        alice.post(reverse("validation-cancel", args=["ams", cluster.validation_runs.get().pk]))
    assert [entry.event for entry in found][:3] == ["screen-shown", "run-started", "run-decided"]


def test_changed_permissions_have_the_values_before_and_after(cluster):
    anna, group = User.objects.create_user("anna"), Group.objects.create(name="ops")
    with new_entries("rights-changed") as found:
        grant = Grant.objects.create(user=anna, cluster=cluster, tier=1)
        grant.save()
        grant.tier = 2
        grant.save()
        grant.delete()
        GroupGrant.objects.create(group=group, tier=2)
    assert [entry.details["change"] for entry in found] == ["added", "changed", "removed", "added"]
    assert (found[1].details["before"], found[1].details["after"]) == (["permission: reader"], ["permission: operator"])
    assert found[3].details["after"] == ["group: ops", "cluster: all", "permission: operator"]


def test_memberships_are_recorded_from_both_sides():
    anna, ops, web = User.objects.create_user("anna"), *(Group.objects.create(name=name) for name in ("ops", "web"))
    with new_entries() as found:
        anna.groups.add(ops)
        anna.groups.add(ops)
        web.user_set.add(anna)
        ops.user_set.clear()
        web.delete()
    lists = [(entry.subject, entry.details["before"], entry.details.get("after")) for entry in found]
    assert lists == [
        ("anna", [], ["ops"]),
        ("anna", ["ops"], ["ops", "web"]),
        ("anna", ["ops", "web"], ["web"]),
        ("web", ["name: web", "member: anna"], None),
    ]


def test_flags_are_rights_and_a_password_is_only_named():
    anna = User.objects.create_user("anna")
    with new_entries() as found, origin.working_as(Way.DIRECTORY):
        anna.is_superuser, anna.is_active = True, False
        anna.save(update_fields=["is_superuser"])
        anna.set_password("a long enough password")
        anna.save(update_fields=["password"])
    assert (found[0].event, found[0].way, found[0].details["after"]) == (
        "rights-changed",
        "directory",
        ["is_superuser: yes"],
    )
    assert found[1].details == {"object": "account", "change": "changed", "replaced": ["password"]}


def test_a_change_in_the_administration_is_recorded_once(root):
    with new_entries() as found:
        root.post(reverse("admin:auth_group_add"), {"name": "ops", "grants-TOTAL_FORMS": 0, "grants-INITIAL_FORMS": 0})
    assert [(entry.event, *who(entry)) for entry in found] == [("rights-changed", "root", "page", "", "192.0.2.7")]


@pytest.mark.parametrize("count", [1, 2])
def test_deletions_in_other_tables_of_the_administration_are_recorded(root, monkeypatch, count):
    ids = [Group.objects.create(name=f"group {place}").pk for place in range(count)]
    monkeypatch.setattr("clusters.audit.deletions.RECORDED", {})
    monkeypatch.setattr("clusters.audit.signals.RECORDED", {})
    with new_entries("administration-changed") as found:
        chosen = {"action": "delete_selected", "_selected_action": ids, "post": "yes"}
        root.post(reverse("admin:auth_group_changelist"), chosen)
    assert sorted(entry.subject for entry in found) == [f"group {place}" for place in range(count)]


def test_createtoken_and_the_end_of_a_token_are_recorded_without_the_secret(cluster):
    printed = StringIO()
    with new_entries() as found, origin.coming_from(origin.Origin(Way.COMMAND, command="createtoken")):
        call_command("createtoken", "backup", program="robot", cluster=["ams"], stdout=printed, verbosity=0)
        tokens.end(User.objects.get(username="robot").api_tokens.get(), timezone.now())
    changes = [(entry.details["object"], entry.details["change"]) for entry in found]
    assert changes == [(name, "added") for name in ("account", "program", "permission", "token")] + [("token", "ended")]
    assert {(entry.way, entry.details["command"]) for entry in found} == {("command", "createtoken")}
    assert printed.getvalue().strip()[-64:] not in json.dumps([entry.details for entry in found])


def test_changed_connections_name_their_options_and_entries_outlive_the_cluster(cluster):
    with new_entries("cluster-changed") as found:
        registration.change(cluster, {**cluster.options, "patch_command": "update --key 123"}, {})
        registration.set_enabled(cluster, False)
        registration.remove(cluster)
    assert found[0].details["replaced"] == ["patch_command"]
    assert "123" not in json.dumps(found[0].details)
    assert [(entry.cluster, entry.details["change"]) for entry in found][1:] == [("ams", "changed"), ("ams", "removed")]


def test_silences_are_recorded_and_unchanged_alert_rules_are_not(cluster):
    setting = next(iter(rules.RulesInEffect().of(None).values()))
    with new_entries("setting-changed") as found:
        for _ in range(2):
            rules.save(None, [replace(setting, enabled=not setting.enabled)])
        cluster.silences.create(begins_at=timezone.now(), ends_at=timezone.now(), reason="rack").delete()
    assert [entry.details["object"] for entry in found] == ["alert rule", "silence", "silence"]


def test_an_event_that_is_rolled_back_has_no_entry():
    with transaction.atomic():
        User.objects.create_user("anna")
        transaction.set_rollback(True)
    assert not AuditEntry.objects.exists()


def test_any_text_can_be_stored_and_sealed():
    text = "a\0b\ud800\n\u202e" + "😀" * 5000
    record(AuditEvent.SETTING_CHANGED, None, text, name=text, names=[text] * 1000)
    sealing.seal_all(timezone.now())
    entry = AuditEntry.objects.get()
    assert entry.subject.startswith("a[U+0000]b[U+D800][U+000A][U+202E]")
    assert len(json.dumps(entry.details)) <= MAX_DETAILS
    assert not checking.check_all().inspection.findings


def test_every_stored_event_has_a_name():
    assert set(AuditEvent) - set(EVENTS) == {AuditEvent.LAST_SEAL}
