"""What the entries of refused changes, runs and exports say, and that one kind of refusal cannot hide another."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import Permission, User
from django.test import Client
from django.utils import timezone

from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clusters.audit import refusals
from clusters.domain.requests.scopes import Scope
from clusters.models import Approval, ApprovalRule, Source
from clusters.presenters.current_state import state_of
from tests.auditlog.stored import new_entries
from tests.support import sample_cluster
from tests.support.api_client import ApiClient
from tests.support.dialog_posts import send_dialog
from vms.domain.items import VirtualDisk, VirtualMachine

PROTECT = "/clusters/ams/protections/on/?kind=role&key=dev-03"
DELETE = "/clusters/ams/do/delete-machine?kind=role"
TYPED = {"key": "dev-03", "typed": "DEV-03", "reason": "old"}


@pytest.fixture
def api(root):
    return ApiClient(User.objects.get(username="root"), Scope.ADMIN)


def test_attempts_on_a_protected_machine_name_the_protection(root, alice, api, cluster):
    machine = state_of(cluster).find(VirtualMachine, "dev-03")
    disks = tuple(VirtualDisk(name, name, "csv-01") for name in ("system", "data"))
    sample_cluster.store(cluster, instead=(replace(machine, disks=disks),))
    ApprovalRule.objects.create(cluster=cluster, level="destroys")
    send_dialog(alice, DELETE, TYPED)
    key = Approval.objects.get().key
    root.post(PROTECT, {"reason": "keep"})
    body = {"objects": ["dev-03"], "confirm": "DEV-03"}
    with new_entries("change-refused") as found:
        send_dialog(root, DELETE, TYPED)
        send_dialog(root, "/clusters/ams/do/remove-machine?kind=role", TYPED)
        api.post("clusters/ams/actions/delete-machine", body)
        Source.objects.update(seen_at=timezone.now())
        api.send("PATCH", "clusters/ams/machines/DEV-03/settings", {"disks": [{"id": "data", "detach": True}]})
        root.post(f"/access/requests/{key}/approve")
        api.post(f"clusters/ams/approvals/{key}/approve")
    assert [(entry.person, "protected" in entry.details["reason"]) for entry in found] == [("root", True)] * 6
    assert all("dev-03" in f"{entry.subject} {entry.details}".lower() for entry in found)


def test_a_check_that_finds_a_refusal_has_no_entry(api, cluster):
    with new_entries() as found:
        api.post("clusters/ams/actions/start-role", {"objects": ["absent"]}, check="yes")
    assert not found


@pytest.mark.slow
def test_a_file_of_settings_from_a_reader_has_an_entry(bob):
    User.objects.filter(username="bob").update(is_staff=True)
    User.objects.get(username="bob").user_permissions.set(Permission.objects.all())
    with new_entries("access-refused") as found:
        fields = {"text": "Name,Notes\nDC-02,new", "agreed": "1", "confirm": "1", "token": "t"}
        bob.post("/admin/vms/virtualmachine/import/", fields)
    assert [(entry.person, entry.details["reason"]) for entry in found] == [("bob", "needs-operator")]


def test_runs_have_their_plan_and_their_result(api, cluster):
    with new_entries() as found:
        api.post("clusters/ams/patching", {"nodes": ["AMS-HV02"], "method": "restart", "at": "2090-01-12T22:00Z"})
        api.post(f"clusters/ams/patching/{PatchingRun.objects.get().pk}/end")
        api.post("clusters/ams/validations", {"tests": ["Nodes"]})
        api.post(f"clusters/ams/validations/{ValidationRun.objects.get().pk}/cancel")
    planned, patched, begun, validated = (one.details for one in found if one.event in ("run-started", "run-ended"))
    assert (planned["nodes"], planned["method"]) == (["AMS-HV02"], "restart")
    assert "begins_at: 2090-01-12T22:00:00.000Z" in planned["values"]
    assert (patched["result"], patched["nodes"]) == ("incomplete", ["AMS-HV02: not patched"])
    assert (validated["result"], validated["values"]) == ("cancelled", [f"not run: {begun['count']}"])


def test_reading_the_log_through_the_api_has_one_entry_for_each_filter(api):
    with new_entries("audit-exported") as found:
        for query in ({}, {"after": "5", "order": "oldest"}, {"person": "anna"}, {}):
            api.get("audit", **query)
    assert [(entry.token, entry.details["values"]) for entry in found] == [("script", []), ("script", ["person: anna"])]


def test_refused_reading_hides_neither_changes_nor_sign_ins(bob, monkeypatch):
    monkeypatch.setattr(refusals, "PER_HOUR", dict.fromkeys(refusals.PER_HOUR, 1))
    for _ in range(2):
        bob.get("/alerts/")
        Client().get("/api/v1/me")
    with new_entries() as found:
        for _ in range(2):
            bob.post("/alerts/rules/")
            Client().post("/accounts/login/", {"username": "nobody", "password": "wrong"})
    assert [entry.event for entry in found] == ["access-refused", "sign-in-refused"]
